# LVM snapshots taken by glusterd are imported, activated, restored and deleted. Then SNAPSHOTS (50) more must fit in the pool.
[ -e /dev/ubda ] || exec Tests/e2e/with-lvm 3G "$0"
PATIENCE=20
. Tests/e2e/node.sh
vgcreate -q vg /dev/ubda && lvcreate -q --type thin-pool -L 2G -n pool vg && lvcreate -q -V 1G -T vg/pool -n b && mkfs.xfs -q -K /dev/vg/b &&
    mkdir -p /data /run/{mnt,snap} && mount /dev/vg/b /data && ip address add 10.9.0.1/32 dev lo || fail "thin volume"
node_start
node_hold gd2-pmap
rm /run/glusterd.socket
g() { gluster --mode=script "$@" || fail "gluster $*"; }
glusterd -p /run/glusterd.pid || fail glusterd
g volume create gv0 10.9.0.1:/data/brick
g volume set gv0 features.uss enable
g volume start gv0
mount -t glusterfs localhost:/gv0 /run/mnt && echo 1 >/run/mnt/file || fail mount
g snapshot create s1 gv0 no-timestamp description first
g snapshot activate s1
echo 2 >/run/mnt/file
g snapshot create s2 gv0
cli import start || fail import
rm -f /run/glusterd.socket
node_release gd2-pmap
node_ready
cli snapshot list | grep "s1 .* first" && cli snapshot activate s1 && cli snapshot status s1 || fail activate
wait_for 10 .snaps grep -x 1 /run/mnt/.snaps/s1/file || fail "s1 is not in .snaps"
umount /run/mnt
cli volume stop gv0 --yes && cli snapshot restore s1 --yes && cli volume start gv0 && grep -x 1 /data/brick/file || fail restore
for name in $(cli snapshot list -o name); do cli snapshot delete "$name" --yes || fail "delete $name"; done
[ "$(lvs --noheadings -o lv_name | xargs)" = "b pool" ] || fail "copies are left: $(lvs)"
for n in $(seq "${SNAPSHOTS:-50}"); do cli snapshot create "n$n" gv0 >/dev/null || fail "snapshot $n"; done
lvs vg/pool
