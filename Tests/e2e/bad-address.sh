# An invalid address of one node is rejected in its settings, and harms no other node once it is stored.
# That includes etcd's member list and its write-ahead log.
. Tests/e2e/nodes.sh
for address in 10.9.0.3:24007 10.9.0.3/24; do
    out=$("$BIN/gd2-store" --check-config --set "address=$address" 2>&1)
    [ $? = 78 ] && [[ $out == *"without a port or prefix length"* ]] || fail "address $address: $out"
done
cluster_start 3
must_not 'invalid address' peer edit h3 --address 10.9.0.3 --address '`h3`'

state=/var/lib/gd2/store
etcd() { # NODE ARGS...: etcdctl on the node's own etcd
    on "$1" env ETCDCTL_API=3 etcdctl --endpoints=https://127.0.0.1:2379 --cacert=$state/pki/client-ca.pem \
        --cert=$state/pki/client.pem --key=$state/pki/client.key "${@:2}"
}
logged() { on "$1" grep -q "$3" "/run/gd2-node/$2.log"; }
reported() { cli_on 1 doctor -o json | jq -e 'any(.findings[]; .code == "RECORD_INVALID")' | grep true; }
peer=$(on 3 jq -r .peer $state/identity.json)
key=/gluster/$(on 3 jq -r .cluster $state/identity.json)/peers/$peer
record() { etcd 1 get "$key" --print-value-only; }

say "an invalid peer record is reported, and its valid addresses are used"
good=$(record) || fail "cannot read the record of h3"
bad=$(jq -c '.addresses |= ["10.9.0.3:24007", "10.9.0.3/24", "10.9.0.300"] + . | .nodePort = 70000' <<<"$good")
etcd 1 put "$key" "$bad" >/dev/null || fail "cannot write the record of h3"
for i in 1 2; do
    wait_for 20 warning logged $i gd2-store 'invalid values in peer record' || fail "h$i logs no warning"
done
wait_for 20 finding reported || fail "doctor has no finding: $(cli_on 1 doctor)"
# h2 starts from its cached view, which has the record.
on 2 node_kill gd2-store
sees_all_peers() { cli_on "$1" peer list -o json | jq -e 'map(select(.online)) | length == 3' | grep true; }
for i in 1 2; do wait_for 60 peers sees_all_peers $i || fail "h$i: $(cli_on $i peer list)"; done

say "h3 corrects its record when it restarts"
on 3 node_kill gd2-store
corrected() { [ "$(record)" = "$good" ]; }
wait_for 60 record corrected || fail "the record is still $(record)"
settle

say "an invalid member URL is repaired"
members() { etcd "$1" member list | awk -F ', ' '{ print $1, $3, $4 }'; }
before=$(members 1)
etcd 1 put "${key%/peers/*}/test" kept >/dev/null || fail "cannot write"
# etcdctl rejects the URLs on which etcd panics. This one is invalid only for gd2, and takes the same path.
etcd 1 member update "$(awk -v name="$peer" '$2 == name { print $1 }' <<<"$before")" \
    --peer-urls=https://10.9.0.300:2380 || fail "cannot update the member"
restored() { [ "$(members "$1")" = "$before" ]; }
# h2 must have the entry in its log before it restarts.
etcd 2 put "${key%/peers/*}/test2" later >/dev/null || fail "cannot write on h2"
on 2 node_kill gd2-etcd
wait_for 30 repair logged 2 gd2-etcd 'replaced invalid member URL' || fail "h2 did not repair its log"
for i in 1 2 3; do wait_for 60 members restored $i || fail "members on h$i: $(members $i)"; done
settle
kept() { [ "$(etcd 2 get "${key%/peers/*}/test" --print-value-only)" = kept ]; }
wait_for 20 value kept || fail "a write was lost"
for i in 1 2 3; do ! logged $i gd2-store 'Fatal error' || fail "gd2-store crashed on h$i"; done
say "done"
