# The gd2 image has the programs that gd2 runs. Under podman it serves a volume, and its LVM loads the thin pool module.
# Needs: gd2
. Tests/e2e/node.sh
. Tests/e2e/cases
. Tests/kubernetes/containers
private_cgroups
private_directories /srv /lib/modules
file_system xfs /srv/gd2
file_system xfs /var/lib/containers
ip link add eth0 up type veth peer name peer0 && ip link set peer0 up && ip addr add 10.9.0.1/24 dev eth0 || fail "no network"
printf '[engine]\ncgroup_manager = "cgroupfs"\nevents_logger = "none"\nlock_type = "file"\n' >/run/containers.conf
export CONTAINERS_CONF=/run/containers.conf
podman() { command podman --log-level error --storage-driver overlay --storage-opt "overlay.imagestore=$IMAGES/storage" "$@"; }
inside() { podman exec gd2 "$@"; }
cli() { inside glustercli "$@"; }

# The command of docs/operators/kubernetes.md. The test's cgroups have no controllers, and so no limits.
run_node() {
    podman run -d --name gd2 --privileged --network host -v /dev:/dev -v /srv/gd2:/srv/gd2 \
        -v /var/lib/gd2:/var/lib/gd2 -v /var/lib/glusterd:/var/lib/glusterd -v /lib/modules:/lib/modules:ro \
        --pids-limit 0 --pull never docker.io/library/gd2 || fail "cannot run the image"
    wait_for 60 gd2 curl -sf --noproxy '*' 'http://127.0.0.1:24007/ready?current=true' || fail "$(podman logs gd2 2>&1)"
}
run_node

test_programs() {
    local programs
    # The image does not support ZFS, whose tools must match the host's module, or gateways, which need a running systemd.
    mapfile -t programs < <(grep -rhoE '"/(usr/)?s?bin/[a-z0-9_.-]+"' Sources | tr -d '"' | sort -u |
        grep -vxE '/sbin/zfs|/usr/s?bin/(dbus-daemon|ganesha.nfsd|keepalived|smbd)')
    [ ${#programs[@]} -gt 30 ] || fail "found only ${programs[*]}"
    inside ls -L "${programs[@]}" /usr/bin/rsync /usr/sbin/thin_check >/dev/null || fail "programs are missing"
}

test_replacement() {
    mkdir /srv/gd2/directory
    must device add "$(cli peer list -o name)" /srv/gd2/directory
    must volume create "$V" --size 300M; must volume start "$V"
    inside sh -ec "mount -t glusterfs localhost:/$V /mnt; echo text >/mnt/file; umount /mnt" || fail "cannot write"
    podman stop gd2 && podman rm gd2 || fail "cannot remove the container"
    run_node
    eventually 30 inside mount -t glusterfs "localhost:/$V" /mnt
    eventually 30 prints text inside cat /mnt/file
    inside umount /mnt
}

# Runs in a kernel that has dm_thin_pool as a module, and has not loaded it.
test_thin_pool() {
    cat >"$E2E_DISK/guest" <<EOF
set -e
modprobe -r dm-thin-pool
cd $(podman mount gd2)
for directory in dev proc sys run lib/modules; do mount --mkdir --rbind /\$directory \$directory; done
chroot . sh -ec 'vgcreate test /dev/ubda; lvcreate --type thin-pool --size 100M --name pool test'
grep ^dm_thin_pool /proc/modules
EOF
    Tests/e2e/with-lvm 1G "$E2E_DISK/guest" || fail "the image's LVM cannot create a thin pool"
}

run_cases
