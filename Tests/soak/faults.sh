# Injects random faults (SEED) into HOSTS systemd hosts for FAULT_SECONDS, during changes and file I/O. Afterwards, every
# acknowledged change must exist exactly once, and nothing else may exist (faults.py). At most one host is down at a time,
# or two in a cluster of five.
. Tests/hosts/library
[ -n "${SEED:-}" ] || SEED=$RANDOM
export SEED HOSTS=${HOSTS:-3} FAULT_SECONDS=${FAULT_SECONDS:-900}
echo "SEED=$SEED HOSTS=$HOSTS FAULT_SECONDS=$FAULT_SECONDS"
REPLACE_AFTER=20 cluster_start "$HOSTS"
for i in $(seq 2 "$HOSTS"); do cluster_join "h$i"; done
cluster_wait h1 "$([ "$HOSTS" -ge 5 ] && echo 5 || echo 3)" 120
# The clients run on an extra host that gets no faults.
boot start $((HOSTS + 1)) >/dev/null || fail "the client's host does not boot"
python3 Tests/soak/faults.py "h$((HOSTS + 1))" || fail "faults: SEED=$SEED HOSTS=$HOSTS FAULT_SECONDS=$FAULT_SECONDS"
