# The careless operator runs 150 commands on volumes with devices, while automatic repair replaces their bricks.
REPAIR=1 COMMANDS=${COMMANDS:-150} ONLY_VOLUMES="sized sized-ec single"
. Tests/e2e/careless.sh
