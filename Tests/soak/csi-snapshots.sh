# Replays the calls of GlusterD2's CSI driver on LVM thin pools: a claim, its snapshot, and a claim from that snapshot.
# Runs on one node with its own kernel (with-lvm).
[ -e /dev/ubda ] || exec Tests/e2e/with-lvm 3G "$0"
PATIENCE=20
. Tests/e2e/node.sh
modprobe loop
mkdir -p /run/mnt
losetup -o $((1 << 30)) /dev/loop0 /dev/ubda || fail disk
node_start || fail start
cli device add h1 /dev/loop0 || fail "device add"
csi() { python3 -B Tests/e2e/csi.py 127.0.0.1 "$@" || fail "$*"; }

csi create pvc-1 400000000 lvm 1
mount -t glusterfs localhost:pvc-1 /run/mnt && echo first >/run/mnt/file || fail mount
csi snapshot snapshot-1 pvc-1
echo second >/run/mnt/file && umount /run/mnt || fail write
csi create pvc-2 400000000 lvm 1 snapshot-1
mount -t glusterfs localhost:pvc-2 /run/mnt && grep first /run/mnt/file && umount /run/mnt || fail "the clone"
# Simulate an interrupted deletion.
cli snapshot deactivate snapshot-1 --yes || fail deactivate
csi unsnapshot snapshot-1
csi delete pvc-1
csi delete pvc-2
cli trash empty --yes || fail "trash empty"
[ "$(lvs --noheadings -o lv_name | xargs)" = pool ] || fail "left: $(lvs)"
