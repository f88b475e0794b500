# In a two-node cluster, reads and bricks keep working while the voter is unreachable, and the other node can recover the store.
. Tests/e2e/nodes.sh
nodes_start 2
line=$(cli_on 2 peer pair) || fail "peer pair"
cli_on 1 ${line#glustercli } || fail "peer add"
two() { [ "$(cli_on "$1" cluster members -o json | jq '.members | map(select(.healthy)) | length')" = 2 ]; }
wait_for 30 two two 1 || { cli_on 1 cluster members; fail "h2 is no member"; }
settle
on 2 python3 - <Tests/e2e/nodelay.py || fail "a connection that was queued during a start delays its responses"
watchers() {
    on 1 curl -s --cacert /var/lib/gd2/store/pki/client-ca.pem --cert /var/lib/gd2/store/pki/client.pem \
        --key /var/lib/gd2/store/pki/client.key https://127.0.0.1:2379/metrics |
        awk '$1 == "etcd_debugging_mvcc_watcher_total" {print $2}'
}
# The four daemons of each node share one watch on the store. Tests/soak/watches.sh tests late and slow watchers.
one_each() { [ "$(watchers)" = 2 ]; }
wait_for 40 "one watch a node" one_each || fail "$(watchers) watches at the voter for two nodes"
# The second brick uses a host name that is in no peer record, so it must be resolved.
must volume create gv0 replica 2 h1:/run/bricks/a H2.example.net:/run/bricks/a force --create-brick-dir --mode=script
cli_on 1 volume start gv0 || fail start
cli_on 1 cluster members
cli_on 2 cluster status

say "the voter is away"
cut 1
lost() { cli_on 2 volume list 2>&1 | grep -q "^warning: the store (etcd) has been unreachable"; }
wait_for 30 lost lost || fail "h2 does not say that its view is old"
cli_on 2 volume status gv0
cli_on 2 cluster status
cli_on 2 volume set gv0 user.a 2 2>"$E2E_DISK/err"; [ $? = 7 ] || fail "a change without the voter"
says() { ! cli_on 2 volume set gv0 user.a 2 2>"$E2E_DISK/err" && grep "the only etcd voter, h1, is unreachable" "$E2E_DISK/err"; }
wait_for 20 reason says || fail "no reason: $(cat "$E2E_DISK/err")"
[ "$(on 2 bash -c '. Tests/e2e/node.sh; brick_pids | wc -l')" -ge 1 ] || fail "h2's brick has ended"

say "recovery"
cli_on 2 cluster recover --dry-run; [ $? = 3 ] || fail "dry run of a recovery"
cli_on 2 cluster recover </dev/null 2>"$E2E_DISK/err"; [ $? = 2 ] || fail "recovered without being asked to"
cat "$E2E_DISK/err"
grep -q "would not resume" "$E2E_DISK/err" && [ "$(wc -l <"$E2E_DISK/err")" = 6 ] || fail "expected the plan, four notes and the prompt"
cli_on 2 cluster recover --yes || fail recover
settle 2
cli_on 2 volume set gv0 user.a 3 || { cli_on 2 cluster status; fail "no change after the recovery"; }
[ "$(cli_on 2 cluster status -o json | jq .epoch)" = 2 ] || fail "the epoch is not another: $(cli_on 2 cluster status)"
cli_on 2 cluster status
cli_on 2 cluster members
say "done"
