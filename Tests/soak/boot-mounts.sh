# Twenty power failures of all hosts at once, with multiplexed bricks.
ROUNDS=${ROUNDS:-20} MULTIPLEX=1
. Tests/hosts/boot-mounts.sh
