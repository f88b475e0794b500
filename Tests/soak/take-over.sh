# The import of a cluster with an old op-version, node by node and back, with programs killed during each step.
KILLS=3 OP_VERSION=70200
. Tests/hosts/take-over.sh
