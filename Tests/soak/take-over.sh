# Imports a cluster with an old op-version node by node and rolls it back, while daemons are killed during each step.
KILLS=3 OP_VERSION=70200
. Tests/hosts/take-over.sh
