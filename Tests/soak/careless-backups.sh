# The careless operator runs 300 commands on backups and claims.
PART=backups COMMANDS=${COMMANDS:-300}
. Tests/e2e/careless.sh
