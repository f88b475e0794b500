# One of three nodes starts overdue scrubs, and a rebalance job moves to the node that the planner chooses.
. Tests/e2e/nodes.sh
cluster_start 3
must volume create gv0 replica 3 h{1,2,3}:/run/bricks/a h{1,2,3}:/run/bricks/b force
must volume start gv0
owner() { cli_on 1 cluster roles -o json | jq -r --arg role "$1" '.roles[] | select(.role == $role).node'; }
owns() { [ "$(owner "$1")" = "$2" ]; }
spare() { must cluster roles --exclude "$1" >/dev/null; }

say "scrubs that restarts have put off for a month"
must volume bitrot gv0 enable
spare h1; spare h2
wait_for 20 "the role" owns scrubs h3 || fail "$(cli_on 1 cluster roles)"
scrubbed() { [ "$(cli_on 1 volume bitrot gv0 scrub status -o json | jq '[.nodes[] | select(."last-scrub-complete-time" != "")] | length')" = "$1" ]; }
answer() { [ "$(cli_on 1 volume bitrot gv0 scrub status -o json | jq '.nodes | length')" = 3 ]; }
wait_for 30 scrubbers answer || fail "not all scrubbers answer"
store() { on 1 env ETCDCTL_API=3 etcdctl --endpoints=unix:///run/gd2/store.sock "$@"; }
ledger() { store get --prefix --keys-only "/gluster/$(on 1 jq -r .cluster /var/lib/gd2/store/identity.json)/" | grep '/bitrot/.*scrubs$'; }
# gd2-rest checks for overdue scrubs every five minutes, and shortly after it starts.
on 3 node_kill gd2-rest
wait_for 30 "the record" ledger || fail "nobody notes the scrubs"
scrubbed 0 || fail "a scrub began early"
key=$(ledger)
store put "$key" "$(store get --print-value-only "$key" | jq -c '.nodes[].sinceMs -= 30 * 86400000')" || fail "the record is not changed"
on 3 node_kill gd2-rest
wait_for 40 "a scrub" scrubbed 1 || fail "$(cli_on 1 volume bitrot gv0 scrub status)"
must volume bitrot gv0 disable

say "a rebalance that h1 starts is led by h3, and then by h2"
# The rebalance cannot finish while gd2-brickd on h1 is down.
on 1 node_hold gd2-brickd
cli_on 1 volume rebalance gv0 start
leads() { owns rebalance "$1" && cli_on 1 job list -o json | jq -e --arg node "$1" 'any(.operation == "rebalance" and .peer == $node)'; }
wait_for 30 "the lead" leads h3 || fail "$(cli_on 1 cluster roles; cli_on 1 job list -o json)"
must cluster roles
must cluster roles --include h2 >/dev/null; spare h3
wait_for 30 "the next lead" leads h2 || fail "$(cli_on 1 cluster roles; cli_on 1 job list -o json)"
on 1 node_release gd2-brickd
settle
must volume rebalance gv0 wait
wait_for 10 "its end" owns rebalance "" || fail "the role outlives the rebalance"
say "done"
