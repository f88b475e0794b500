# Two nodes, one with 100 and one with VOLUMES (5000) volumes, take the same changes in turn. So a machine whose speed drifts
# does not change their ratio.
. Tests/e2e/nodes.sh
nodes_start 2
for i in 1 2; do
    on $i bash -c 'truncate -s 40G "$0" && mkfs.xfs -q "$0" && mount -o loop "$0" /run/bricks' "$E2E_DISK/h$i/disk" || fail "no disk"
done
python3 -B Tests/scale/side-by-side.py "${VOLUMES:-5000}" "/proc/${NODES[1]}/root" "/proc/${NODES[2]}/root" || fail "see above"
