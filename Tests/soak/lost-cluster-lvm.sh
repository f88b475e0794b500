# Runs Tests/e2e/lost-cluster.sh with an LVM device, a snapshot and a clone, on one node with its own kernel (with-lvm).
[ -e /dev/ubda ] || exec Tests/e2e/with-lvm 4G "$0"
export PATIENCE=20 SHORT=1 DEVICE=/dev/loop0
modprobe loop
mkdir -p /run/bricks
losetup -o 1G --sizelimit 2G /dev/loop0 /dev/ubda && losetup -o 3G /dev/loop1 /dev/ubda && mkfs.xfs -q -K /dev/loop1 &&
    mount /dev/loop1 /run/bricks || exit 1
. Tests/e2e/lost-cluster.sh
