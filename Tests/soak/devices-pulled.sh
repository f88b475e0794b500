# A disk fails while a client writes and verifies, and one command rebuilds its brick on another disk. Then a node is drained.
. Tests/e2e/nodes.sh
. Tests/e2e/pools
cluster_start 3
for i in 1 2 3; do btrfs_pool $i /run/a; must device add h$i /run/a; done
must volume create gv0 --size 400M replica 3
must volume start gv0
on 1 mount -t glusterfs h1:/gv0 /run/mnt || fail mount
on 1 python3 Tests/e2e/writer.py /run/mnt/files /run/enough & writer=$!
wait_for 30 files on 2 bash -c 'ls /run/a/brick-*/files/*' || fail "the client writes nothing"

say "the disk of h2 is pulled"
# A loop device that is in use cannot be detached, but it can be truncated to zero size.
on 2 bash -c 'disk=$(findmnt -no SOURCE /run/a) && truncate -s 0 /run/bricks/a.disk && losetup -c $disk' || fail pull
found() { cli_on 1 doctor -o json | jq -e '.findings | any(.code == "DEVICE_FAILED")'; }
wait_for 60 finding found || fail "$(cli_on 1 doctor)"
btrfs_pool 2 /run/b
must device replace h2 /run/a /run/b --failed --yes
must wait volume gv0 --for healed --timeout 300
on 1 touch /run/enough
wait $writer || fail "the client saw an error"
must wait volume gv0 --for healed --timeout 300
sums() { on "$1" bash -c "cd $2/brick-*/files && sha256sum *"; }
alike "$(sums 1 /run/a)" "$(sums 2 /run/b)" || fail "the new brick differs"
on 1 umount /run/mnt

say "h1 is drained"
must volume stop gv0 --yes
must volume delete gv0 --yes
must volume create gv1 --size 400M replica 2 --limit-peers h1,h2 --yes
must volume start gv1
on 3 bash -c 'mount -t glusterfs h3:/gv1 /run/mnt && echo kept >/run/mnt/file' || fail "mount gv1"
must device drain h1 --yes
wait_for 60 heal on 3 bash -c 'grep kept /run/a/brick-*/file' || fail "the file has not moved"
must trash empty --yes
[ -z "$(leftovers 1)" ] || fail "left on h1: $(leftovers 1)"
on 3 umount /run/mnt
