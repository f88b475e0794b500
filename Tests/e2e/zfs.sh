# Snapshots, clones and devices on ZFS, with zfs-fuse. A restore keeps later snapshots, and a clone outlives its snapshot and volume.
command -v zfs-fuse >/dev/null || { echo "zfs-fuse is not installed"; exit 77; }
. Tests/e2e/node.sh
. Tests/e2e/cases
mount -t tmpfs zfs /var/lib/zfs && mount -t tmpfs zfs /srv && mkdir -p /run/zfs /run/lock/zfs || fail "cannot prepare zfs-fuse"
zfs-fuse --no-daemon --no-kstat-mount --enable-xattr >/run/zfs/log 2>&1 &
wait_for 10 zfs-fuse zpool list || fail "$(cat /run/zfs/log)"
# These mounts use up the minor device numbers that `zfs list PATH` can match.
for i in $(seq 256); do mount --mkdir -t tmpfs filler "/run/filler/$i" || fail "cannot mount a tmpfs"; done
node_start

pool() { truncate -s 2G "$B/disk" && zpool create -m "$B/pool" "$V" "$B/disk" || fail "cannot create pool $V"; }
datasets() { zfs list -H -r -t all -o name "$V" | xargs; }
has_only() { equal datasets "$*" "$(datasets)"; }
restore() { umount "$M"; must volume stop "$V" --yes; must snapshot restore "$1" --yes; start; }
has() { # DIRECTORY...
    local directory
    equal directories "$*" "$(cd "$M" && echo *)"
    for directory in "$@"; do intact "$M/$directory"; done
}
two_snapshots() { start; write a; must snapshot create "$V-a" "$V"; write b; must snapshot create "$V-b" "$V"; write c; }
delete() { ! mountpoint -q "$M" || umount "$M"; must volume stop "$1" --yes; must volume delete "$1" --yes; }

test_restore() {
    pool; zfs create -o compression=on -o mountpoint="$B/own" "$V/one"; zfs create "$V/two"
    create replica 2 "$H/own/brick" "$H/pool/two/brick"; two_snapshots
    restore "$V-a"; has a
    restore "$V-b"; has a b
    restore "$V-a"; has a
    equal compression on "$(zfs get -H -o value compression "$V/one")"
    omits missing cli snapshot list "$V"
    omits missing cli snapshot status "$V-b"
    must snapshot delete "$V-a" --yes; must snapshot delete "$V-b" --yes
    eventually 30 has_only "$V" "$V/one" "$V/two"
    has a
}

test_activation() {
    pool; zfs create "$V/one"; create "$H/pool/one/brick"; two_snapshots
    must snapshot activate "$V-a"
    umount "$M"; mount -t glusterfs "127.0.0.1:/snaps/$V-a/$V" "$M" || fail "cannot mount the snapshot"
    has a; umount "$M"
    must snapshot deactivate "$V-a"
    eventually 30 omits " $V/gd2-" datasets
    zfs destroy "$(zfs list -H -r -t snapshot -o name "$V" | head -n 1)"
    prints "is missing" cli snapshot status "$V-a"
    exits 1 SNAPSHOT_INCOMPLETE cli doctor
    refused "$V-a" cli snapshot clone never "$V-a"
}

test_unfit_datasets() {
    pool; zfs create "$V/shared"; zfs create -p "$V/parent/child"
    create "$H"/pool/{brick,shared/a,shared/b,parent/brick}
    for cause in "is the root of its pool" "also holds" "has child datasets"; do refused "$cause" cli snapshot create "$V-a" "$V"; done
    has_only "$V" "$V/parent" "$V/parent/child" "$V/shared"
}

test_device() {
    local node clone; node=$(cli peer list -o name)
    pool; zfs create "$V/other"; mkdir "$B/pool/directory"
    refused "not the mount point" cli device add "$node" "$B/pool/directory" --provisioner zfs
    must device add "$node" "$B/pool" --tags device
    prints zfs cli device list
    refused "same ZFS pool" cli device add "$node" "$B/pool/other"
    size() { equal size "$1" "$(df --output=size -BM "$M" | tail -n 1 | xargs)"; }
    create_sized; two_snapshots; size 314M
    must volume grow "$V" 100M; eventually 20 size 416M
    restore "$V-a"; has a; size 416M
    must snapshot clone copy "$V-b"
    must snapshot delete "$V-a" --yes; must snapshot delete "$V-b" --yes
    delete "$V"; must trash restore "$V"; start; has a
    # Unlike OpenZFS, zfs-fuse cannot rename a dataset while one of its clones is mounted.
    clone=$(zfs list -H -r -o name,mountpoint "$V" | awk '/zfs-clones/ { print $1 }')
    zfs set canmount=noauto "$clone"; zfs unmount "$clone"; delete "$V"; must trash empty --yes; zfs set canmount=on "$clone"
    is_mounted() { equal "mounted" yes "$(zfs get -H -o value mounted "$clone")"; }
    eventually 60 is_mounted
    V=copy start; has a b
    delete copy; must trash empty --yes
    eventually 30 has_only "$V" "$V/other"
    must device remove "$node" "$B/pool" --yes
}

run_cases
