# Options set with `volume set all` take effect: op-version, the daemon log level, and server quorum where enabled.
. Tests/e2e/nodes.sh
cluster_start 3
for v in guarded free; do
    must volume create $v replica 3 h{1,2,3}:/run/bricks/$v force
    must volume start $v
done

say "op-version"
highest=$(op_version)
must volume get all cluster.max-op-version | grep "$highest" || fail "max-op-version"
has_clients() { cli_on 1 cluster op-version | grep "^client .* free  *$highest"; }
wait_for 30 clients has_clients || fail "$(cli_on 1 cluster op-version)"
must_not "node h2 supports only $highest.*client 10.9.0.. of volume free" volume set all cluster.op-version $((highest + 10000))
must volume set all cluster.op-version 30800
must_not "requires op-version 31100" volume set free performance.nl-cache on
must volume set all cluster.op-version 100000
must volume set free performance.nl-cache on

say "log level"
debugs() { cli_on 1 volume heal free; on 2 grep " D \[" /var/log/glusterfs/glustershd-free.log; }
debugs && fail "it logs at DEBUG already"
must volume set all cluster.daemon-log-level DEBUG
wait_for 30 "debug messages" debugs || fail "a running daemon keeps its log level"
must volume reset all cluster.daemon-log-level

say "server quorum"
must volume set guarded cluster.server-quorum-type server
must volume set all cluster.server-quorum-action stop-bricks
# Once h3 has applied this change, it has also applied the previous ones.
must volume start guarded force
runs() { on "$1" pgrep -f "^[^ ]*glusterfsd .*brick-name /run/bricks/$2 "; }
stopped() { ! runs 3 guarded; }
before=$(runs 3 free; runs 1 guarded)
cut 3
wait_for 60 "the brick's end" stopped || fail "the brick runs without a quorum"
mend 3
wait_for 60 "the brick" runs 3 guarded || fail "the brick does not come back"
[ "$(runs 3 free; runs 1 guarded)" = "$before" ] || fail "other bricks were stopped"
say "done"
