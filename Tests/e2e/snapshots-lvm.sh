# Snapshots on LVM thin volumes are taken and restored while a client is mounted, rolled back when one brick fails, and
# rejected when the pool is nearly full. Runs on one node with its own kernel (with-lvm).
# Runs alone, because other scripts can starve the guest until its requests time out.
[ -e /dev/ubda ] || exec Tests/e2e/with-lvm 3G "$0"
PATIENCE=20
. Tests/e2e/node.sh
{
    vgcreate -q vg /dev/ubda && lvcreate -q --type thin-pool -L 800M -n pool vg
    for i in 1 2 3; do
        lvcreate -q -V 1G -T vg/pool -n b$i && mkfs.xfs -q -K -i size=512 /dev/vg/b$i && mkdir -p /data/b$i &&
            mount -o noatime /dev/vg/b$i /data/b$i || fail "thin volume $i"
    done
} 2>&1 | grep -v WARNING
node_start || fail start
# The whole guest pauses while it reads from the host. On a busy machine, a lease can expire during the pause.
change() { retry cli "$@"; }
change volume create gv0 replica 3 h1:/data/b{1,2,3}/brick --create-brick-dir force || fail create
change volume start gv0 || fail "volume start"
mkdir /run/mnt && mount -t glusterfs localhost:/gv0 /run/mnt || fail mount
copies() { lvs --noheadings -o lv_name vg | grep -c gd2-; }
snapshot_exits() { # STATUS PATTERN ARGS...
    local status=$1 words=$2 said; shift 2
    local got attempt
    for attempt in 1 2 3; do
        said=$(cli snapshot "$@" 2>&1); got=$?
        grep -q "try again" <<<"$said" && ! grep -q -- "$words" <<<"$said" || break
        say "attempt $attempt: $said"
    done
    [ $got = "$status" ] && grep -q -- "$words" <<<"$said" || fail "snapshot $*: $got: $said"
    say "refused: $said"
}

say "take and restore"
for n in 1 2; do
    echo "$n" >/run/mnt/file && change snapshot create s$n gv0 || fail "snapshot $n"
done
echo 3 >/run/mnt/file
[ "$(copies)" = 6 ] || fail "$(lvs)"
cli snapshot info s1 | grep -F "/dev/vg/gd2-" || fail info
change volume stop gv0 --yes || fail stop
# A process in a brick's directory prevents the unmount, so the other bricks are rolled back.
(cd /data/b2/brick && exec tail -f /dev/null) & visitor=$!
snapshot_exits 7 "b2.*busy" restore s1 --yes
kill $visitor; wait $visitor 2>/dev/null
for i in 1 2 3; do [ "$(cat /data/b$i/brick/file)" = 3 ] || fail "brick $i has other files"; done
for n in 1 2; do
    change snapshot restore s$n --yes || fail "restore $n"
    change volume start gv0 || fail "start after restore"
    # Linux 6.1 keeps the pages of a file whose time changed, but not its size.
    restored() { dd if=/run/mnt/file iflag=nocache count=0; [ "$(timeout 20 cat /run/mnt/file)" = $n ]; }
    wait_for 10 "file of s$n" restored || fail "s$n: $(cat /run/mnt/file /data/b?/brick/file)"
    change volume stop gv0 --yes || fail stop
done
[ "$(copies)" = 6 ] || fail "left over: $(lvs)"
[ "$(grep -c "/data/b. xfs rw,noatime" /proc/mounts)" = 3 ] || fail "mounts: $(grep data /proc/mounts)"

end_if_short
say "a clone, whose disks are mounted again after a reboot"
change snapshot clone copy s1 && change volume start copy || fail clone
mkdir /run/copy && mount -t glusterfs localhost:/copy /run/copy && [ "$(cat /run/copy/file)" = 1 ] || fail "the clone's file"
umount /run/copy && change volume stop copy --yes || fail "stop the clone"
clones=$(grep -o "/srv/gd2-clones/vg/[^ ]*" /proc/mounts)
[ "$(wc -l <<<"$clones")" = 3 ] && umount $clones || fail "mounts: $(cat /proc/mounts)"
mounted() { [ "$(grep -c /srv/gd2-clones/ /proc/mounts)" = 3 ]; }
wait_for 20 "the clone's disks" mounted || fail "they are not mounted"
change volume start copy && mount -t glusterfs localhost:/copy /run/copy && [ "$(cat /run/copy/file)" = 1 ] || fail "start the clone again"
umount /run/copy && change volume stop copy --yes && change volume delete copy --yes || fail "delete the clone"
for folder in $clones; do umount "$folder" && lvremove -q --yes "vg/${folder##*/}" || fail "remove $folder"; done

say "a brick that shares its thin volume"
change volume create other h1:/data/b1/other --create-brick-dir force || fail other
snapshot_exits 2 "shares the thin volume vg/b1" create s3 gv0
change volume delete other --yes || fail "delete other"

say "a pool that fills"
used() { lvs --noheadings -o data_percent vg/pool | tr -dc 0-9. | cut -d. -f1; }
fill() { while [ "$(used)" -lt "$1" ]; do head -c 20M /dev/urandom >>/data/b3/rest && sync -f /data/b3 || fail "fill"; done; }
fill 81
warned() { cli doctor -o json | jq -e '.findings | any(.code == "THIN_POOL_FILLS" and .name == "gv0")'; }
wait_for 5 warning warned || fail "no warning at $(used) %"
fill 95
snapshot_exits 6 "pool vg/pool on h1 is 9.% full" create s3 gv0

say delete
for n in 1 2; do change snapshot delete s$n --yes || fail "delete $n"; done
[ "$(copies)" = 0 ] || fail "$(lvs)"
say "done"
