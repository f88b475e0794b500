# Tests volumes created by size on LVM thin pools and on XFS with project quotas. It covers non-empty disks, growth, a snapshot
# restore, a full pool, a pulled disk and cleanup. Runs on one node with its own kernel (with-lvm).
[ -e /dev/ubda ] || exec Tests/e2e/with-lvm 5G "$0"
PATIENCE=20
. Tests/e2e/node.sh
modprobe loop
mkdir -p /dev/test /run/mnt /data/xfs
for n in 0 1 2 3; do
    losetup -o $(((n + 1) << 30)) --sizelimit 1G /dev/loop$n /dev/ubda && ln -s ../loop$n /dev/test/disk$n || fail "disk $n"
done
mkfs.xfs -q -K -i size=512 /dev/loop2 && mount -o prjquota /dev/loop2 /data/xfs || fail "XFS with project quota"
echo data | dd of=/dev/loop3 status=none
node_start || fail start
must() { cli "$@" || fail "$*"; }
megabytes() { df -m --output=avail /run/mnt | tail -n 1; }
finding() { cli doctor -o json | jq -e ".findings | any(.code == \"$1\")"; }
gone() { umount /run/mnt; must volume stop "$1" --yes; must volume delete "$1" --yes; }

say "disks"
must_not "found xfs" device add h1 /dev/loop2
must_not "busy" device add h1 /dev/loop2 --wipe /dev/loop2
must_not "same disk" device add h1 /dev/loop3 --wipe /dev/loop1
must device add h1 /dev/test/ --yes
must_not "already been added as /dev/test/disk0" device add h1 /dev/loop0 --wipe /dev/loop0
must device add h1 /data/xfs
[ "$(cli device list -o json | jq -c 'map(.provisioner)')" = '["xfs","lvm","lvm"]' ] || fail "$(cli device list)"

for kind in xfs lvm; do
    say "$kind"
    must volume create $kind --size 400M --provisioner $kind
    must volume start $kind
    mount -t glusterfs localhost:/$kind /run/mnt && echo first >/run/mnt/file || fail mount
    [ "$(megabytes)" -ge 400 ] || fail "it has $(megabytes) MiB"
    fallocate -l 450M /run/mnt/large 2>&1 | grep "No space" || fail "it holds more than its size"
    rm -f /run/mnt/large
    [ $kind = xfs ] || must snapshot create s1 lvm
    must volume grow $kind 200M
    [ "$(megabytes)" -ge 600 ] || fail "it has $(megabytes) MiB"
    [ $kind = lvm ] || gone xfs
done
must trash empty --yes
[ -z "$(ls /data/xfs; xfs_quota -x -c 'report -pN' /data/xfs | grep '^#[1-9]')" ] || fail "left on XFS"

say "lvs never exits"
mv /sbin/lvs /sbin/lvs.real && mkfifo /run/never && printf '#!/bin/sh\n: </run/never\nexit 5\n' >/sbin/lvs && chmod +x /sbin/lvs || fail "no fake lvs"
# A restarted gd2-brickd checks the size of each brick again.
node_kill gd2-brickd
stuck() { cli doctor -o json | jq -e '.findings[] | select(.code == "TASK_STUCK") | .why | test("device-mounts.*volume lvm")'; }
wait_for 20 "the finding" stuck || fail "$(cli task list)"
must task run heal
must task run scheduled-snapshots
mv /sbin/lvs.real /sbin/lvs && : >/run/never
wait_for 20 "the task" cli task run device-mounts || fail "$(cli task list)"

say "a restored snapshot grows again, and a clone is removed with its volume"
umount /run/mnt
must volume stop lvm --yes
must snapshot restore s1 --yes
must snapshot clone copy s1
must volume delete copy --yes
must snapshot delete s1 --yes
must volume start lvm
mount -t glusterfs localhost:/lvm /run/mnt || fail mount
grown() { [ "$(megabytes)" -ge 600 ]; }
wait_for 10 "the size" grown || fail "it has $(megabytes) MiB"
gone lvm
must trash restore lvm
must volume start lvm
mount -t glusterfs localhost:/lvm /run/mnt && [ -n "$(ls /run/mnt)" ] || fail "the volume from the trash has no files"
gone lvm
must trash empty --yes
[ "$(lvs --noheadings -o lv_name | xargs)" = "pool pool" ] || fail "left: $(lvs)"

say "a pool that is promised twice fills up"
must device remove h1 /dev/test/disk1 --yes
must device edit h1 /dev/test/disk0 --overcommit 2
must volume create full --size 1500M --provisioner lvm
must volume start full
mount -t glusterfs localhost:/full /run/mnt && echo kept | dd of=/run/mnt/file conv=fsync status=none || fail mount
brick=$(cli device show h1 /dev/test/disk0 -o json | jq -r '.bricks[0].path')
dd if=/dev/zero of="$brick/../filler" bs=1M count=750 conv=fsync status=none || fail fill
wait_for 5 warning finding DEVICE_FILLS || fail "no warning: $(lvs)"
dd if=/dev/zero of=/run/mnt/more bs=1M count=300 conv=fsync 2>&1 | grep "No space" || fail "no ENOSPC: $(lvs)"
grep kept /run/mnt/file || fail "a file is lost"

say "its disk is pulled"
umount /run/mnt
dmsetup ls | awk '/_t(data|meta)/ { print $1 }' | xargs -n 1 dmsetup wipe_table --force --nolockfs --noflush
wipefs -q -a -f /dev/loop0
wait_for 5 finding finding DEVICE_FAILED || fail "$(cli device list)"
must volume stop full --yes
must volume delete full --yes
must device remove h1 /dev/test/disk0 --failed --yes
! grep gd2-bricks /proc/mounts || fail "a mount is left"
