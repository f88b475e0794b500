# Three nodes join by pairing code and by token, report each other's state, share a volume, and survive a network partition.
. Tests/e2e/nodes.sh
nodes_start 3

say "joining"
line=$(cli_on 2 peer pair) || fail "peer pair"
say "$line"
cli_on 1 ${line#glustercli } --zone z2 --metadata owner=ann || fail "peer add"
# A single-node store restarts to add its second member.
two() { [ "$(cli_on 1 cluster members -o json | jq '.members | map(select(.healthy)) | length')" = 2 ]; }
wait_for 30 two two || { cli_on 1 cluster members; fail "h2 is no member"; }
joined() { line=$(cli_on 1 peer token create) && cli_on 3 ${line#glustercli }; }
wait_for 30 join joined || { joined; fail "peer join"; }
three() { local i; for i in 1 2 3; do [ "$(cli_on $i peer list -o json | jq 'map(select(.online)) | length')" = 3 ] || return 1; done; }
wait_for 30 peers three || { for i in 1 2 3; do cli_on $i peer status; cli_on $i cluster status; done; fail "not all see three peers"; }
voters() { [ "$(cli_on 1 cluster status -o json | jq '.quorum.voters | length')" = 3 ]; }
wait_for 60 voters voters || { cli_on 1 cluster members; cli_on 1 cluster status; fail "not three voters"; }
cli_on 2 peer status
cli_on 3 cluster status
cli_on 1 cluster members
members() { cli_on "$1" cluster members -o json | jq -c '[.plan, .["voters-wanted"], (.members | map([.name, .id, .role, .healthy, .version, .["database-bytes"] > 0, .["raft-index"] > 0]))]'; }
agree() {
    local i first; first=$(members 1)
    for i in 1 2 3; do [ "$(members $i)" = "$first" ] && cli_on $i cluster members -o json | jq -e '.missing == null and .plan != "" and all(.members[]; .version != "" and .["database-bytes"] > 0)' || return 1; done
}
wait_for 30 agree agree || { for i in 1 2 3; do cli_on $i cluster members; done; fail "the nodes say different things of the store's members"; }
cli_on 3 cluster members
[ "$(cli_on 3 peer list --key owner --value ann -o name)" = h2 ] || fail "metadata of h2"
[ "$(cli_on 1 peer show h2 -o json | jq -r .zone)" = z2 ] || fail "zone of h2"
cli_on 1 peer edit h2 --remove-metadata owner --zone z9 >/dev/null || fail "peer edit"
no_output cli_on 1 peer list --key owner -o name || fail "metadata of h2 stays"

say "another name and other addresses of a peer that runs"
cli_on 1 peer edit h3 --address 10.9.0.99 2>"$E2E_DISK/error"; status=$?
[ $status = 6 ] && grep -q "h3 would become unreachable with the new addresses (10.9.0.99:24008: request timed out)" "$E2E_DISK/error" || fail "h3 is sent where it does not answer ($status): $(cat "$E2E_DISK/error")"
cli_on 3 peer edit h3 --address 10.9.0.99 2>"$E2E_DISK/error"; [ $? = 6 ] || fail "h3 sends itself where it does not answer: $(cat "$E2E_DISK/error")"
id=$(cli_on 1 peer show h3 -o json | jq -r .id)
cli_on 2 peer edit h3 --name store3 --address 10.9.0.99 --address 10.9.0.3 >/dev/null || fail "two addresses, of which one leads to h3"
renamed() { cli_on "$1" peer show store3 -o json | jq -e --arg id "$id" '.id == $id and .online and .reachable and .["peer-addresses"] == ["10.9.0.99:24008", "10.9.0.3:24008"]'; }
wait_for 20 renamed renamed 1 || { cli_on 1 peer status; fail "h3 is not reached as store3"; }
wait_for 20 renamed renamed 3 || { cli_on 3 peer status; fail "h3 does not know that it is store3"; }
cli_on 3 peer edit store3 --name h3 --address 10.9.0.3 --address h3 >/dev/null || fail "the old name and address"
wait_for 30 peers three || { cli_on 1 peer status; fail "h3 is not reached as before"; }

say "a volume across the nodes"
looks() {
    cli_on 1 volume create gv0 h2:/run/bricks/none --dry-run 2>"$E2E_DISK/error"; status=$?
    [ $status = 2 ] && grep -q "brick h[0-9]:/run/bricks/none does not exist" "$E2E_DISK/error"
}
wait_for 20 look looks || fail "a dry run does not look at h2's disk ($status): $(cat "$E2E_DISK/error")"
on 2 node_hold gd2-brickd
cli_on 1 volume create gv0 h2:/run/bricks/none force --dry-run >"$E2E_DISK/out" 2>&1; status=$?
[ $status = 3 ] && grep -q "the directories on h2 were not checked" "$E2E_DISK/out" || fail "a dry run does not say what it could not check ($status): $(cat "$E2E_DISK/out")"
on 2 node_release gd2-brickd
wait_for 30 look looks || fail "gd2-brickd of h2 does not come back ($status): $(cat "$E2E_DISK/error")"
cli_on 1 volume create gv0 replica 3 h1:/run/bricks/a h2:/run/bricks/a h3:/run/bricks/a force --create-brick-dir || fail create
wait_for 20 h2 cli_on 2 volume info gv0 || fail "h2 does not know what h1 made"
cli_on 2 volume start gv0 || fail start
shown() {
    got=$(cli_on "$1" volume status gv0 -o json | jq -c 'map([.online, .stale, .size.capacity > 0])')
    [ "$got" = "[[true,null,true],[true,null,true],[true,null,true]]" ]
}
for i in 1 2 3; do wait_for 20 bricks shown $i || fail "bricks as h$i shows them: $got"; done
cli_on 1 peer remove h3 --yes 2>"$E2E_DISK/error"; status=$?
[ $status = 4 ] && grep -q "hosts bricks for volume gv0" "$E2E_DISK/error" || fail "h3 is removed with its brick: $(cat "$E2E_DISK/error")"

say "h3 is cut off"
cut 3
said_on() { cli_on "$@" >"$E2E_DISK/out" 2>"$E2E_DISK/err"; }
exits_in_time() { # MS STATUS NODE ARGS...: the command exits with a status that matches STATUS
    local ms=$1 want=$2 i=$3 end=$((SECONDS + 10 * PATIENCE)); shift 3
    while :; do
        timed "$ms" said_on "$i" "$@"
        say "h$i: $* ($status): $(cat "$E2E_DISK/err")"
        # shellcheck disable=SC2053 # STATUS is a pattern.
        [[ $status != $want ]] || return 0
        # A busy node may report a timeout.
        [ $status = 7 ] && [ $SECONDS -lt $end ] || fail "h$i: $* ended with $status"
    done
}
lost() { cli_on 1 peer list -o json | jq -e 'any(.name == "h3" and (.online | not))'; }
exits_in_time 1500 "?" 1 volume status gv0
wait_for 30 lost lost || fail "h1 does not see that h3 is away: $(cli_on 1 peer status)"
for i in 1 3; do
    for what in "peer status" "cluster status" "volume list" "volume info gv0" "volume status gv0" "volume get gv0 all" "cluster members"; do
        [ "$what" = "cluster members" ] && want="?" || want=0
        exits_in_time 1500 "$want" $i $what
    done
done
lacks() { cli_on "$1" cluster members -o json | jq -e "$2"; }
wait_for 20 members lacks 3 '.missing | any(startswith("plan: cannot list the planned voter changes, because there is no reachable etcd leader")) and any(test("^etcd version and database size of h1: (node is unreachable|request timed out)"))' ||
    { cli_on 3 cluster members; fail "h3 does not say what it does not know of the members"; }
wait_for 20 members lacks 1 '.plan != "" and .missing == ["etcd version and database size of h3: node is unreachable"]' || { cli_on 1 cluster members; fail "h1 lacks more than h3's part"; }
warned() { cli_on 1 volume status gv0 2>&1 >/dev/null | grep -qE "^warning: h3 (is|has been) unreachable"; }
wait_for 10 warning warned || fail "the missing node is not named"
unknown() {
    cli_on 1 volume status gv0 2>/dev/null | grep -qE '^gv0 +h3:/run/bricks/a +\? +\? +\? .*last reported as online; h3 has been unreachable for [0-9]+ s'
}
wait_for 10 status unknown || { cli_on 1 volume status gv0; fail "the brick of h3 is taken for known"; }
marked() { cli_on 1 volume status gv0 -o json 2>/dev/null | jq -e 'map(.stale) == [null, null, true]'; }
wait_for 10 status marked || fail "the stale brick is not marked"
exits_in_time 1500 7 1 volume create gv1 h3:/run/bricks/b force --dry-run
grep -q "h3 .*is unreachable" "$E2E_DISK/err" || fail "a dry run takes h3 for there"
exits_in_time 3000 0 1 volume set gv0 user.x 1
# Commands must not wait for h3. Otherwise each would take 20 s (convergence-seconds).
for what in "stop gv0 --yes" "start gv0"; do
    # An earlier attempt that took too long may already have stopped or started the volume.
    exits_in_time 15000 "[06]" 1 volume $what
    grep -q "^warning: h3 is unreachable and will apply the change later" "$E2E_DISK/err" || fail "$what with h3 away"
done
exits_in_time 3000 7 3 volume set gv0 user.x 2
grep -qF "1 of 3 etcd voters is reachable (quorum is 2; unreachable: h1, h2)" "$E2E_DISK/err" || fail "h3 alone makes a change, or does not say why not"
cli_on 3 cluster status
cli_on 3 cluster status -o json 2>/dev/null | jq -e '.degraded and (.writable | not)' >/dev/null || fail "h3 thinks that it may be changed"
cli_on 3 volume list 2>&1 >/dev/null | grep -q "^warning: the store (etcd) has been unreachable" || fail "h3 does not say that its view is old"
mend 3
wait_for 60 peers three || { cli_on 1 peer status; fail "h3 does not come back"; }
same() { alike "$(cli_on 3 volume get gv0 user.x 2>&1)" "$(cli_on 1 volume get gv0 user.x)"; }
wait_for 30 same same || fail "h3 does not follow"
healthy() { [ "$(cli_on 1 cluster status -o json | jq .degraded)" = false ]; }
wait_for 60 healthy healthy || { cli_on 1 cluster status; fail "the cluster stays degraded"; }

say "removing"
cli_on 1 volume stop gv0 --yes && cli_on 1 volume delete gv0 --yes || fail "delete"
cli_on 1 peer remove h3 --dry-run; [ $? = 3 ] || fail "dry run of a removal"
# An open watch that uses h3's certificate must be closed when h3 is removed, without h3's cooperation.
by_certificate() { # ETCDCTL-ARGUMENTS...
    on 3 env ETCDCTL_API=3 etcdctl --endpoints https://10.9.0.1:24008 --cacert /run/copied/node-ca.pem --cert /run/copied/node.pem \
        --key /run/copied/node.key --command-timeout 3s "$@"
}
cluster=$(on 3 jq -r .cluster /var/lib/gd2/store/identity.json)
on 3 cp -r "/var/lib/gd2/store/pki/$cluster" /run/copied || fail "no copy of the certificates"
# Watch from the first revision, because the watch may not be established before the next change.
by_certificate watch --rev 1 --prefix "/gluster/$cluster/volumes/" >"$E2E_DISK/watched" 2>&1 &
watching=$!
made() { cli_on 1 volume info "$1" || cli_on 1 volume create "$1" h1:/run/bricks/"$1" force --create-brick-dir; }
made seen || fail "create"
watched() { grep -q "\"name\":\"$1\"" "$E2E_DISK/watched"; }
wait_for 30 "the watch" watched seen || { cat "$E2E_DISK/watched"; fail "a peer's certificate watches nothing"; }
cli_on 1 peer remove h3 --yes || fail "peer remove"
# Only one of the three voters remains.
wait_for 30 create made unseen || { made unseen; fail "create"; }
seen() { cli_on 2 volume info unseen; }
wait_for 30 "h2 to follow" seen || fail "h2 does not follow"
reads() { by_certificate get --prefix "/gluster/$cluster/volumes/" >"$E2E_DISK/error" 2>&1; }
reads && fail "the certificate of a removed peer reads: $(cat "$E2E_DISK/error")"
told() { ! reads && grep -q "was removed from this cluster" "$E2E_DISK/error"; }
wait_for 20 reason told || fail "no reason: $(cat "$E2E_DISK/error")"
watched unseen && fail "the watch of a removed peer goes on"
kill "$watching" 2>/dev/null
[ "$(cli_on 1 peer list -o name | sort | xargs)" = "h1 h2" ] || fail "h3 is still a peer"
say "done"
