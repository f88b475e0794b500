# The careless operator runs 500 commands.
COMMANDS=${COMMANDS:-500}
. Tests/e2e/careless.sh
