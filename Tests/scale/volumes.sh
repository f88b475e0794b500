# Latency, memory, idle CPU time and restarts with 100 and with VOLUMES (5000) volumes on one node, and after CHURN (10000) creates and deletes.
# CHURN=0 skips that last part.
. Tests/e2e/node.sh
# As in production, the bricks have their own file system. Otherwise creating their directories delays the store's writes.
truncate -s 40G "$E2E_DISK/disk" && mkfs.xfs -q "$E2E_DISK/disk" && mount -o loop "$E2E_DISK/disk" /run/bricks || fail "no disk"
node_start
python3 -B Tests/scale/volumes.py "${VOLUMES:-5000}" "${CHURN:-10000}" || fail "see above"
