# Compares the latency of changes on a node with 100 volumes and a node with VOLUMES (5000). The nodes alternate, so drift in
# the machine's speed does not affect the ratio.
. Tests/e2e/nodes.sh
nodes_start 2
for i in 1 2; do
    on $i bash -c 'truncate -s 40G "$0" && mkfs.xfs -q "$0" && mount -o loop "$0" /run/bricks' "$E2E_DISK/h$i/disk" || fail "no disk"
done
python3 -B Tests/scale/side-by-side.py "${VOLUMES:-5000}" "/proc/${NODES[1]}/root" "/proc/${NODES[2]}/root" || fail "see above"
