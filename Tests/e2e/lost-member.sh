# When one of three voters loses its data directory, the leader replaces its member. Its etcd must not restart empty
# as a member that has already voted. Bricks keep running.
. Tests/e2e/nodes.sh
cluster_start 3
cli_on 1 volume create gv0 replica 3 h{1,2,3}:/run/bricks/a force --create-brick-dir || fail create
cli_on 1 volume start gv0 || fail start
before=$(on 2 brick_pids)
has_run() { on 2 jq -e '.hasRun' /var/lib/gd2/store/member.json; }
wait_for 20 "its mark" has_run || fail "h2 does not note that its member has run"
old=$(on 2 jq -r .member /var/lib/gd2/store/member.json)

say "its data is lost"
on 2 node_hold gd2-etcd
on 2 bash -c 'rm -rf /var/lib/gd2/store/etcd*/member'
on 2 node_release gd2-etcd
etcd_is_held() { on 2 grep -q "cannot start etcd: its data is missing" /run/gd2-node/gd2-etcd.log; }
wait_for 20 refusal etcd_is_held || fail "h2 does not say that its data is lost"
retry cli_on 1 volume set gv0 performance.cache-size 64MB || fail "the others do not go on"
voters() { [ "$(cli_on 1 cluster status -o json | jq '.quorum.voters | length')" = 3 ]; }
other() { local now; now=$(on 2 jq -er .member /var/lib/gd2/store/member.json) && [ "$now" != "$old" ] && voters; }
wait_for 150 "another member" other || { cli_on 1 cluster members; on 2 tail -n 5 /run/gd2-node/gd2-store.log; fail "h2 has no other member"; }
well() { cli_on 2 cluster members | grep -q 'h2 .* voter *yes'; }
wait_for 60 "its health" well || { cli_on 2 cluster members; fail "h2 is not well"; }
value() { [ "$(cli_on 2 volume get gv0 performance.cache-size -o json | jq -r '.[0].value')" = 64MB ]; }
wait_for 20 "the others' change" value || fail "h2 does not have what was changed meanwhile"
[ "$(on 2 brick_pids)" = "$before" ] || fail "the bricks of h2 are others now"
say "done"
