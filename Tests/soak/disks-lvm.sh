# An LVM device comes back under another name, while a new disk takes its old name. Then its data area fails, which lvs does
# not report. Runs on one node with its own kernel (with-lvm).
[ -e /dev/ubda ] || exec Tests/e2e/with-lvm 3G "$0"
PATIENCE=20
. Tests/e2e/node.sh
modprobe loop
must() { cli "$@" || fail "$*"; }
attach() { losetup -o $(($1 << 30)) --sizelimit 1G "$2" /dev/ubda || fail "disk $1"; } # DISK NAME
attach 1 /dev/loop0
node_start || fail start
must device add h1 /dev/loop0
must volume create gv0 --size 300M
group=$(pvs --noheadings -o vg_name /dev/loop0 | xargs)

say "the names change"
node_hold gd2-brickd
umount /srv/gd2-bricks/*/* && vgchange -an "$group" && losetup -d /dev/loop0 || fail detach
attach 1 /dev/loop1
attach 2 /dev/loop0
mkdir -p /dev/disk/by-id && ln -s ../../loop0 /dev/disk/by-id/new
node_release gd2-brickd
node_ready
wait_for 10 "the mount" grep gd2-bricks /proc/mounts || fail "the brick is not mounted"
must volume start gv0
prints "loop1 .*added as device /dev/loop0" cli device scan
prints "by-id/new .*free" cli device scan
must_not "already exists" device add h1 /dev/loop0
must_not "already been added" device add h1 /dev/loop1 --wipe /dev/loop1
exits 3 "would be formatted" cli device add h1 /dev/disk/by-id/new --dry-run
equal "signatures on the new disk" "" "$(wipefs /dev/loop0)"

say "writes fail"
dmsetup wipe_table --force --nolockfs --noflush "${group//-/--}-pool_tdata" || fail pull
found() { cli doctor -o json | jq -e 'any(.findings[]; .code == "DEVICE_FAILED" and (.why | test("test write")))'; }
wait_for 3 finding found || fail "$(cli device list)"
losetup -d /dev/loop0
must_not "device replace h1 /dev/loop0 NEW-DISK" device replace h1 /dev/loop0 --yes
