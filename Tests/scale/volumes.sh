# Latency, memory and restarts with 100 and with VOLUMES (5000) volumes on one node, and after CHURN (10000) creates and deletes.
. Tests/e2e/node.sh
node_start
python3 -B Tests/scale/volumes.py "${VOLUMES:-5000}" "${CHURN:-10000}" || fail "see above"
