# Three hosts with bricks on LVM move from glusterd to gd2 with a snapshot and quota. The bricks keep running, enforce the
# limit and apply features.read-only at once. Then glusterd's snapshot is restored.
# Runs alone: each host has its own kernel.
export PATIENCE=20
. Tests/e2e/nodes.sh
. Tests/e2e/lvm-nodes
cluster_start 3
for i in 1 2 3; do
    on $i bash -c 'vgcreate -q vg /dev/ubda && lvcreate -q --type thin-pool -L 1500M -n pool vg && lvcreate -q -V 500M -T vg/pool -n b &&
        mkfs.xfs -q -K /dev/vg/b && mkdir -p /data && mount /dev/vg/b /data' || fail "thin volume on h$i"
done

say "$(glusterd --version | head -n 1)"
glusterds_start "$(op_version)"
g volume create gv0 replica 3 h{1,2,3}:/data/brick && g volume start gv0 || fail gv0
on 2 sh -c 'mount -t glusterfs h1:/gv0 /run/mnt && mkdir /run/mnt/home && echo before >/run/mnt/file' || fail mount
g volume quota gv0 enable && g volume quota gv0 soft-timeout 0 && g volume quota gv0 hard-timeout 0 &&
    g volume quota gv0 limit-usage /home 2MB || fail quota
g snapshot create s1 gv0 no-timestamp || fail snapshot
on 2 sh -c 'echo after >/run/mnt/file' || fail write
bricks() { for i in 1 2 3; do on $i pgrep -x glusterfsd; done; }
before=$(bricks)

say "take-over"
settle
cli_on 1 import check | grep "^0 errors" || fail "$(cli_on 1 import check)"
# Under systemd, the import itself would start gd2-pmap.
converted() { [ "$(cli_on 1 import status -o json | jq 'all(.converted)')" = true ]; }
{
    wait_for 60 import converted || fail "the nodes are not converted"
    for i in 1 2 3; do on $i bash -c '. Tests/e2e/node.sh; rm -f /run/glusterd.socket; node_release gd2-pmap'; done
} &
retry cli_on 1 import start --all || fail import
must snapshot list | grep -w s1 || fail "s1 was not imported"
has_limit() { cli_on 1 volume quota gv0 list -o name | grep -x /home; }
wait_for 10 limit has_limit || fail "the limit was not imported"
is_full() { on 2 sh -c 'head -c 1M /dev/urandom >>/run/mnt/home/more' 2>&1 | grep "Disk quota exceeded"; }
wait_for 10 "the limit" is_full || fail "the limit does not hold: $(cli_on 1 volume quota gv0 list)"

say "read-only"
warnings=$(cli_on 1 volume set gv0 features.read-only on 2>&1 >/dev/null) && [ -z "$warnings" ] || fail "volume set: $warnings"
on 2 mkdir /run/mnt/late 2>&1 | grep "Read-only file system" || fail "the volume is not read-only"
[ "$(bricks)" = "$before" ] || fail "a brick has restarted"

say "restore"
on 2 umount /run/mnt
retry cli_on 1 volume stop gv0 --yes && retry cli_on 1 snapshot restore s1 --yes && retry cli_on 1 volume start gv0 || fail restore
for i in 1 2 3; do on $i grep -x before /data/brick/file || fail "the brick on h$i was not restored"; done
say "done"
