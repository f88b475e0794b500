# The calls of GlusterD2's CSI drivers create, mount and delete volumes and block volumes without leftovers.
. Tests/e2e/nodes.sh
. Tests/e2e/pools
cluster_start 3
for i in 1 2 3; do must device add h$i /run/bricks; done
csi() { on 1 python3 -B Tests/e2e/csi.py h2 "$@"; }

say "a claim whose size is not in whole MiB"
source=$(csi create pvc-1 400000001 loop 3) || fail create
on 1 bash -c "mount -t glusterfs $source /run/mnt && echo x >/run/mnt/file" || fail "mount $source"

say "an image beside a user's files"
must_not "already has a file named file" block create file --size 10M --type raw --hosting-volume pvc-1
must_not "not enough space in volume" block create large --size 450M --hosting-volume pvc-1
must block create small --size 20M --type EXT4 --hosting-volume pvc-1
[ "$(on 1 blkid -o value -s TYPE /run/mnt/small) $(on 1 ls -A /run/mnt | xargs)" = "ext4 file small" ] || fail "$(on 1 ls -lA /run/mnt)"
must block delete small --yes
[ "$(on 1 ls -A /run/mnt)" = file ] || fail "the image is left"
on 1 umount /run/mnt
# Simulate an interrupted deletion.
must volume stop pvc-1 --yes
csi delete pvc-1 || fail delete

say "a claim with a thin arbiter elsewhere"
csi create pvc-4 400000000 loop 2 10.9.0.7:/arbiter || fail "thin arbiter"
cli_on 1 volume info pvc-4 | grep 10.9.0.7:/arbiter || fail "$(cli_on 1 volume info pvc-4)"
csi delete pvc-4 || fail delete

say "two block volumes at once share a hosting volume"
csi block pvc-2 320000000 3 900000000 >"$E2E_DISK/other" & other=$!
source=$(csi block pvc-3 320000000 3 900000000) && wait $other || fail block
[ "$source" = "$(cat "$E2E_DISK/other")" ] || fail "$(cli_on 1 block list)"
must block list
for i in 1 2; do
    on $i bash -c "mount -t glusterfs $source /run/mnt && mkdir /run/disk && mount -t xfs /run/mnt/pvc-3 /run/disk &&
        echo h$i >>/run/disk/file && cat /run/disk/file && umount /run/disk && umount -l /run/mnt" >"$E2E_DISK/read" || fail "mount on h$i"
done
[ "$(xargs <"$E2E_DISK/read")" = "h1 h2" ] || fail "the second node has not the first one's file"
csi unblock pvc-2 || fail "delete pvc-2"
must volume stop "${source#*:}" --yes
must_not "hosts block volumes" volume delete "${source#*:}" --yes
must volume start "${source#*:}"
csi unblock pvc-3 || fail "delete pvc-3"
[ "$(cli_on 1 volume list -o json | jq length)" = 0 ] || fail "$(cli_on 1 volume list)"
must trash empty --yes
for i in 1 2 3; do [ -z "$(leftovers $i)" ] || fail "left on h$i: $(leftovers $i)"; done
