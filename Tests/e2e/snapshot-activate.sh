# An active snapshot can be mounted read-only and appears in .snaps, even after restarts. Limits are enforced, and nothing leaks.
. Tests/e2e/nodes.sh
nodes_start 1
B=/run/btrfs
on 1 bash -c "truncate -s 1G /run/bricks/image && mkfs.btrfs -q /run/bricks/image && mkdir $B /run/snap && mount -o loop /run/bricks/image $B" || fail btrfs
must volume create gv0 replica 2 h1:$B/{a,b} --create-brick-dir force
must volume set gv0 features.uss enable features.shard on features.shard-block-size 4MB
must volume start gv0
on 1 mount -t glusterfs h1:/gv0 /run/mnt || fail mount
take() { on 1 sh -c "mkdir -p /run/mnt/d && echo $1 >/run/mnt/d/file" && must snapshot create "$1" gv0; }
shown() { [ "$(on 1 timeout 20 sh -c 'cat /run/mnt/d/.snaps/*/file' | xargs)" = "$*" ]; }
on 1 truncate -s 20M /run/mnt/{sparse,thin} || fail "cannot create sparse files"
take s1
take s2
must snapshot activate s1
must_not "already activated" snapshot activate s1
must_not "already deactivated" snapshot deactivate s2
[ "$(cli_on 1 volume list -o name)" = gv0 ] || fail "a snapshot is listed as a volume"
[ "$(cli_on 1 snapshot status s1 -o json | jq -c '[.snapbrickstatus[].brick.online]')" = "[true,true]" ] || fail "$(cli_on 1 snapshot status s1)"
on 1 sh -c 'mount -t glusterfs h1:/snaps/s1/gv0 /run/snap && grep -x s1 /run/snap/d/file' || fail "s1 is not served"
refused Read-only on 1 touch /run/snap/new
on 1 cmp -n 20M /run/snap/sparse /dev/zero || fail "a hole is unreadable"
on 1 umount /run/snap
wait_for 30 .snaps shown s1 || fail "s1 is not in .snaps: $(on 1 tail -n 20 /var/log/glusterfs/snapd-gv0.log)"

on 1 cmp -n 20M /run/mnt/.snaps/s1/thin /dev/zero || fail "a hole is unreadable in .snaps"

say "restarts"
snapd=$(on 1 pgrep -f 'gd2-snap[d]')
on 1 node_kill gd2-brickd
on 1 node_kill gd2-pmap
settle
on 1 node_ready || fail "no restart"
must snapshot activate s2
wait_for 30 .snaps shown s1 s2 || fail "s2 is not in .snaps"
on 1 kill -9 "$snapd" || fail "snapd has not outlived gd2-brickd"
must snapshot deactivate s1
wait_for 30 .snaps shown s2 || fail "no .snaps after snapd was killed"

say "limits"
must_not "1 to 256" snapshot config snap-max-hard-limit 300
must_not "set per volume" snapshot config gv0 auto-delete enable
must snapshot config gv0 snap-max-hard-limit 2
must_not "reached its limit" snapshot create s3 gv0
warned() { cli_on 1 doctor | grep SNAPSHOTS_MANY; }
wait_for 20 "the warning" warned || fail "no warning beyond the soft limit"
must snapshot config auto-delete Enable activate-on-create on snap-max-soft-limit 100%
take s3
take s4
wait_for 30 .snaps shown s3 s4 || fail "$(cli_on 1 snapshot list)"
for name in s3 s4; do must snapshot delete $name --yes; done
wait_for 20 "the copies' end" on 1 test ! -e $B/.gd2-snapshots || fail "copies are left: $(on 1 ls $B/.gd2-snapshots)"
on 1 umount /run/mnt
must volume stop gv0 --yes
on 1 umount $B
say "done"
