# After all three hosts lose power, every brick comes back and each host automatically mounts the volumes in its /etc/fstab.
# This includes bricks on disks that are mounted after gd2-brickd starts. ROUNDS (3) sets the number of power failures.
. Tests/hosts/library
cluster_start 3
for i in 2 3; do cluster_join h$i; done
settle
# Debian enables remote-fs.target by default, but the test hosts start with no units enabled.
for i in 1 2 3; do on h$i mkdir -p /data/gv0; on h$i systemctl enable -q remote-fs.target; done
# Simulates a late disk, such as iSCSI: with nofail, nothing waits for it. The service stops after the disk is unmounted, and
# records whether the unmount succeeded.
late='[Unit]
After=gd2-brickd.service
RequiresMountsFor=/data
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/true
ExecStop=/bin/sh -c "if findmnt /disk; then echo busy; else echo unmounted; fi >/data/shutdown"'
disk='/data/disk /disk xfs loop,nofail,x-systemd.requires=late.service 0 0'
for i in 1 2 3; do
    on h$i sh -c "echo '$late' >/etc/systemd/system/late.service; echo '$disk' >>/etc/fstab; mkdir -p /disk /mnt/gv0 /mnt/gv1
        truncate -s 320M /data/disk && mkfs.xfs -q /data/disk && systemctl daemon-reload && systemctl start disk.mount" || fail "disk of h$i"
done
on h1 glustercli volume create gv0 replica 3 h{1,2,3}:/data/gv0 force || fail create
on h1 glustercli volume create gv1 replica 3 h{1,2,3}:/disk/gv1 --create-brick-dir || fail "create gv1"
[ -z "${MULTIPLEX:-}" ] || on h1 glustercli volume set all cluster.brick-multiplex on || fail multiplex
for v in gv0 gv1; do
    on h1 glustercli volume start $v || fail "start $v"
    for i in 1 2 3; do
        on h$i sh -c "echo 'localhost:/$v /mnt/$v glusterfs defaults,_netdev 0 0' >>/etc/fstab; systemctl daemon-reload; mount /mnt/$v" || fail "mount on h$i"
    done
done
both_online() { for v in gv0 gv1; do on h1 glustercli volume status $v -o json | jq -e 'map(select(.online)) | length >= 3' || return; done; }
mounted() { for v in gv0 gv1; do on "$1" sh -c "findmnt -t fuse.glusterfs /mnt/$v && grep -x 'round $2' /mnt/$v/file" || return; done; }
for round in $(seq "${ROUNDS:-$(short && echo 1 || echo 3)}"); do
    on h1 sh -c "for v in gv0 gv1; do echo 'round $round' >/mnt/\$v/file && sync /mnt/\$v/file || exit; done" || fail "write in round $round"
    boot kill h1 h2 h3
    boot start 3 || fail boot
    for i in 1 2 3; do
        wait_for 60 mounted h$i $round || { on h$i journalctl --no-pager -b -u 'mnt-*' -u disk.mount -u gd2-pmap -u gd2-brickd | tail -n 30; on h$i tail -n 30 /var/log/glusterfs/mnt-gv1.log; fail "no mount on h$i in round $round"; }
    done
    wait_for 60 both_online || fail "not all bricks are back in round $round"
    say "round $round: all mounted"
done
say "an orderly shutdown"
# Package upgrades reload systemd, and bricks must still stop before their disks are unmounted.
on h1 systemctl daemon-reload
rm -f "$LABDIR/h1/data/shutdown"
boot stop h1
grep -x unmounted "$LABDIR/h1/data/shutdown" || fail "the brick's disk is not unmounted: $(cat "$LABDIR/h1/data/shutdown")"
say "done"
