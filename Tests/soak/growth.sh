# A cluster grows from one node to three during continuous changes, and no change is rejected.
GROW_TO=3
. Tests/e2e/growth.sh
