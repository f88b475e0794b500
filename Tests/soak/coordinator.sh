# The coordinator of a create or delete dies at each of gd2-rest's fail points, and stays down.
EVERY_POINT=1
. Tests/hosts/coordinator.sh
