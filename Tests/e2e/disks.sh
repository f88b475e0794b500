# A disk that fails while it is mounted is reported, and a full one is not. Swapped disks get no bricks.
. Tests/e2e/node.sh
node_start || fail start
must() { cli "$@" || fail "$*"; }
holds() { cli "${@:2}" -o json | jq -e "$1"; } # FILTER ARGS...
shows() { wait_for 30 "$1" holds "$@" || fail "$(cli "${@:2}")"; }
node=$(cli peer list -o json | jq -r '.[0].name')
for disk in a b; do
    truncate -s 600M /run/bricks/$disk.img && mkfs.xfs -q /run/bricks/$disk.img && mkdir /run/$disk &&
        mount -o loop /run/bricks/$disk.img /run/$disk || fail "no disk $disk"
    must device add "$node" /run/$disk --tags $disk
done
# mkfs.btrfs fails once an image on a dead disk is mounted.
for image in /run/bricks/{outer,inner,spare}.img; do truncate -s 300M "$image" && mkfs.btrfs -q "$image" >/dev/null || fail "$image"; done

say "scan"
truncate -s 600M /run/bricks/new.img && new=$(losetup -f --show /run/bricks/new.img) || fail "no new disk"
# The kernel detaches the disk when the script closes it.
exec {held}<"$new"; losetup -d "$new"
shows "any(.[0].disks[]; .path == \"$new\" and .free and .size == 600 * 1048576)" device scan
echo data | dd of="$new" conv=fsync status=none
prints "$new .*contains unrecognized data" cli device scan "$node"
exec {held}<&-

say "a disk in the place of another, a read-only disk and a full disk"
mount --bind /run/a /run/b
shows '.problem | test("disk of device /run/a")' device show "$node" /run/b
must_not "in its place" volume create wrong --size 300M --tags b
wait_for 10 umount umount /run/b && wait_for 10 remount mount -o remount,ro /run/b || fail remount
shows '.problem | test("read-only")' device show "$node" /run/b
mount -o remount,rw /run/b && fallocate -l $(($(stat -f -c '%a * %S' /run/b) - (1 << 20))) /run/b/ballast || fail fill
cat /dev/zero >/run/b/rest 2>/dev/null
shows '.problem == null and ."full-percent" >= 99' device show "$node" /run/b
rm /run/b/ballast

say "dead disks"
must volume create sized --size 300M --tags a
must volume create manual "$node:/run/b/brick" force
for volume in sized manual; do must volume start $volume; done
both='["DEVICE_FAILED", "DISK_FAILED"] - [.findings[].code] == []'
if ! short; then
    # Thaw before any failure, because processes that wait for a frozen file system cannot be killed.
    for disk in a b; do fsfreeze -f /run/$disk; done
    end=$((SECONDS + 60))
    until holds "$both" doctor >/dev/null || [ $SECONDS -ge $end ]; do sleep 2; done
    found=$(cli doctor)
    refusal=$(cli device replace "$node" /run/b --yes 2>&1)
    for disk in a b; do fsfreeze -u /run/$disk; done
    [ "$(grep -c 'disk hang' <<<"$found")" = 2 ] || fail "hung disks were not reported within a minute: $found"
    grep 'disk hang' <<<"$refusal" || fail "a hung disk was accepted: $refusal"
    shows 'all(.findings[]; .code | test("(DEVICE|DISK)_FAILED") | not)' doctor
fi
for disk in a b; do xfs_io -x -c shutdown /run/$disk || fail shutdown; done
shows "$both" doctor
cli doctor
must task run disk-probe
shows '[.[] | select(.name == "disk.failed").data.path] | unique == ["/run/a", "/run/b"]' events list
must_not "unmount the failed disk" device replace "$node" /run/a --dry-run

say "an unmounted disk without a serial number, inside another disk"
btrfs_disk() { mount -m -o loop "/run/bricks/$1.img" "$2"; }
btrfs_disk outer /run/c && btrfs_disk inner /run/c/d || fail "no disks"
must volume create inner "$node:/run/c/d/brick" force
must volume start inner
must snapshot create before inner
must task run disk-probe
pid=$(pgrep -f -- '[-]-brick-name /run/c/d/') && kill -STOP "$pid" && umount -l /run/c/d && kill -9 "$pid" || fail pull
shows "any(.findings[]; .code == \"DISK_FAILED\" and (.why | test(\"/run/c/d .*not mounted\")))" doctor
must device replace "$node" /run/c --discard-data --dry-run
btrfs_disk spare /run/c/d || fail "no new disk"
exits 3 "snapshot before .* unreadable" cli device replace "$node" /run/c/d --dry-run
exits 6 "still missing 1 brick" cli device replace "$node" /run/c/d --yes
node_stop
