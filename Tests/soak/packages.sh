# Times `apt install` to a mounted volume on minimal Debian hosts, then upgrades packages on the three hosts in turn. gd2 is
# upgraded first, then etcd and GlusterFS, as unattended upgrades would do. A client on each host writes and reads throughout
# and sees no error, and no unit fails.
# DEBIAN=directory reuses a root that debootstrap created.
. Tests/hosts/library
LIMIT_ON=300
nothing_failed() { local all; all=$(on "$1" systemctl --failed --no-legend) && [ -z "$all" ] || fail "$1 after $2: failed units: $all"; }
well() { on "$1" glustercli status; }

COMPRESSION=none packaging/make-deb "$BIN" "$LABDIR/packages" 1.0 || fail "the package is not built"
first=$(echo "$LABDIR/packages/gd2_"*.deb)
dpkg-deb -R "$first" "$LABDIR/tree" && sed -i 's/1\.0/1.1/' "$LABDIR/tree/DEBIAN/control" && dpkg-deb -Znone -b "$LABDIR/tree" "$LABDIR/packages/next.deb" || fail "no next package"
rm -rf "$LABDIR/tree"

export LABROOT=${DEBIAN:-$LABDIR/debian}
if [ ! -e "$LABROOT/etc/debian_version" ]; then
    command -v debootstrap >/dev/null || apt-get install -y debootstrap || fail "no debootstrap"
    debootstrap --variant=minbase --include=systemd,dbus "$(. /etc/os-release; echo "$VERSION_CODENAME")" "$LABROOT" || fail debootstrap
fi
# The hosts cannot reach a mirror, so download gd2's dependencies into apt's cache first.
cp "$first" "$LABROOT/tmp/gd2.deb"
chroot "$LABROOT" apt-get install -qqdy --no-install-recommends /tmp/gd2.deb curl etcd-client || fail "the dependencies are not fetched"
rm "$LABROOT/tmp/gd2.deb"
touch "$LABDIR/bare"
boot start 3 || fail boot
for i in 1 2 3; do
    on h$i sh -c 'command -v glusterfs etcd' && fail "h$i has more than Debian"
    cp "$first" "$LABDIR/packages/next.deb" "$LABDIR/h$i/data/"
done

began=$(date +%s%N)
took() { say "$(($(date +%s%N) / 1000000 - began / 1000000)) ms: $*"; }
on h1 sh -c 'apt-get install -qqy --no-install-recommends /data/gd2_*.deb && systemctl enable --now gd2.target' || fail installation
took "installed and started"
wait_for 30 well h1 || fail "not well: $(well h1)"
on h1 sh -c 'mkdir /data/one /mnt/one && glustercli volume create one localhost:/data/one --allow-root-dir &&
    glustercli volume start one && mount -t glusterfs localhost:/one /mnt/one && echo x >/mnt/one/file' || fail "a first volume"
took "a volume is mounted and written"
nothing_failed h1 installation

for i in 2 3; do
    on h$i sh -c 'apt-get install -qqy --no-install-recommends /data/gd2_*.deb && systemctl enable --now gd2.target' || fail "installation on h$i"
    cluster_join h$i
done
on h2 test -x /usr/bin/pkill || fail "the package does not install pkill, which a geo-replication failover runs"
# `settle` needs these programs. The other two hosts keep only the package's dependencies.
on h1 apt-get install -qqy --no-install-recommends curl etcd-client || fail "installation of curl and etcdctl"
cluster_wait h1 3
for i in 1 2 3; do on h$i mkdir -p /data/gv0 /mnt/gv0; done
on h1 glustercli volume create gv0 replica 3 h1:/data/gv0 h2:/data/gv0 h3:/data/gv0 --allow-root-dir || fail create
on h1 glustercli volume start gv0 || fail start
writers=()
for i in 1 2 3; do
    on h$i mount -t glusterfs h$i:/gv0 /mnt/gv0 || fail "mount on h$i"
    boot exec h$i sh -c 'n=0; while [ ! -e /data/enough ]; do
        n=$((n + 1)); f=/mnt/gv0/$(hostname)-$((n % 9)); echo $n >$f && [ "$(cat $f)" = $n ] || echo "$(date +%T) $f"
    done >/data/errors 2>&1; echo $n >/data/cycles' & writers+=($!)
done
unharmed() {
    local i
    for i in 1 2 3; do
        wait_for 60 well h$i || fail "not well after $1: $(well h$i)"
        nothing_failed h$i "$1"
        on h$i test -s /data/errors && fail "the client on h$i saw $1: $(on h$i head -n 3 /data/errors)"
    done
    say "$1"
}
for i in 1 2 3; do
    on h$i apt-get install -qqy /data/next.deb || fail "upgrade of h$i"
    unharmed "upgrade of h$i"
done
for i in 1 2 3; do
    # Reinstalling the same version runs the same maintainer scripts as an upgrade.
    on h$i apt-get install -qqy --reinstall etcd-server glusterfs-server glusterfs-client glusterfs-common || fail "etcd and GlusterFS on h$i"
    unharmed "upgrade of etcd and GlusterFS on h$i"
done
for i in 1 2 3; do touch "$LABDIR/h$i/data/enough"; done
wait "${writers[@]}"
for i in 1 2 3; do
    cycles=$(cat "$LABDIR/h$i/data/cycles") && [ "$cycles" -gt 100 ] || fail "h$i wrote little: $cycles"
    on h$i umount /mnt/gv0
done
on h1 umount /mnt/one
say "done"
