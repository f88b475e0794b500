# Tests the LVM and XFS drivers with a missing disk in another group, a decimal-comma locale, a missing snapshot copy, and
# project quota sizes. Runs with its own kernel (with-lvm). CASES selects some of the cases.
[ -e /dev/ubda ] || exec Tests/e2e/with-lvm 5G "$0"
PATIENCE=20
. Tests/e2e/node.sh
modprobe loop
mkdir -p /run/mnt /data/{xfs,b0,b1}
for n in 0 1 2 3; do losetup -o $(((n + 1) << 30)) --sizelimit 1G /dev/loop$n /dev/ubda || fail "disk $n"; done
vgcreate -q my-vg /dev/loop0 && lvcreate -q --type thin-pool -L 200M -n pool my-vg || fail "no pool"
for i in 0 1; do
    lvcreate -qq -V 400M -T my-vg/pool -n b$i && mkfs.xfs -q -K /dev/my-vg/b$i && mount /dev/my-vg/b$i /data/b$i || fail "thin volume $i"
done
node_start
must() { cli "$@" || fail "$*"; }
mounted() { mount -t glusterfs "localhost:/$1" /run/mnt && (cd /run/mnt && eval "$2"); local status=$?; umount /run/mnt; return $status; }
must volume create gv0 replica 2 h1:/data/b{0,1}/brick force
must volume start gv0
mounted gv0 'echo old >file' || fail write

case_xfs() {
    mkfs.xfs -q -K /dev/loop1 && mount -o prjquota /dev/loop1 /data/xfs || fail "no XFS"
    must device add h1 /data/xfs
    must volume create p --size 800M --distribute 2 force
    must volume start p
    size=$(mounted p 'df -m --output=size . | tail -n 1')
    must volume stop p --yes
    [ "$size" -eq 832 ] || fail "df shows $size MiB"
}

case_copy() {
    must snapshot create s1 gv0
    mounted gv0 'echo newer | tee file late' || fail write
    lvremove -q --yes "$(cli snapshot info s1 | grep -o '/dev/.*-0$')" || fail "no copy"
    must snapshot activate s1
    mounted snaps/s1/gv0 'grep old file' || fail "the active snapshot has other files"
    must snapshot deactivate s1
    cli snapshot list 2>&1 | grep "b0/brick is missing" || fail "no warning"
    must volume stop gv0 --yes
    must snapshot restore s1 --yes
    must volume start gv0
    mounted gv0 'grep old file && [ ! -e late ]' || fail "the volume has other files"
    wait_for 10 heal grep old /data/b0/brick/file || fail "b0 does not heal"
    [ "$(echo /data/b0/*/*)" = /data/b0/brick/file ] || fail "left on b0: $(ls -R /data/b0)"
}

case_group() {
    vgcreate -q broken /dev/loop{2,3} && wipefs -qaf /dev/loop3 || fail "no second group"
    at_exit 'wipefs -qaf /dev/loop2'
    lvs 2>&1 | grep "missing PV" || fail "LVM does not warn"
    must snapshot create s2 gv0
}

case_metric() {
    has_metric() { curl -sf --unix-socket /run/gd2/rest.sock http://localhost/metrics | grep '^gd2_thin_pool_used_percent.*"my-vg/pool".* [1-9]'; }
    wait_for 2 metric has_metric || fail "no metric for the pool"
}

# The wrapper sets LANG as systemd does for units. The guest's changes to /usr are discarded.
case_locale() {
    localedef -i de_DE -f ISO-8859-1 de_DE && rm /sbin/lvs || fail "no locale"
    printf '#!/bin/sh\nLANG=de_DE exec /sbin/lvm lvs "$@"\n' >/sbin/lvs && chmod +x /sbin/lvs
    used() { env -i /sbin/lvs --noheadings -o data_percent my-vg/pool | tr -d ' '; }
    used | grep , || fail "lvs prints no decimal comma"
    while [ "$(used | cut -d, -f1)" -lt 95 ]; do head -c 4M /dev/zero >>/data/b1/filler && sync -f /data/b1 || fail fill; done
    cli snapshot create s3 gv0 2>&1 | grep "9.% full" || fail "a snapshot was not refused at $(used) %"
}

failed=
for name in ${CASES:-xfs copy group metric locale}; do
    say "case $name"
    isolated "case_$name" || failed+=" $name"
done
[ -z "$failed" ] || fail "cases:$failed"
