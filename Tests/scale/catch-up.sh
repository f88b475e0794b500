# In a cluster of 120 nodes, a real node without an etcd member catches up correctly after it was cut off: from a merged
# update, from etcd's history, or by a reload. Also covers a starved voter, frozen nodes and a restore.
# ONLY=REGEX selects cases.
export PEERS=120 RATE=5 RUNS=0 CASES=leader VOTERS=3
. Tests/scale/nodes.sh
prefix=${alive%alive/} pki=/var/lib/gd2/store/pki

etcd() { on "$1" etcdctl --endpoints=https://127.0.0.1:2379 --cacert=$pki/client-ca.pem --cert=$pki/client.pem --key=$pki/client.key "${@:2}"; }
rest() { on "$1" curl -s --max-time 20 --unix-socket /run/gd2/rest.sock "http://x/v1$2" "${@:3}"; }
post() { rest "$1" "$2" -H 'Content-Type: application/json' -d "$3" -o "$folder/body" -D "$folder/head" -w '%{http_code}' "${@:4}"; }
signal() { on "$1" bash -c 'kill "-$0" "$(cat "/run/gd2-node/$1.pid")"' "$2" "$3"; }
id_of() { rest 1 /peers | jq -er --arg name "$1" '.[] | select(.name == $name).id'; }
marks() { etcd "$1" get --prefix "$alive" --print-value-only; }
marked() { marks "$1" | grep -q '"overloaded":true'; }
reloads() { on 4 grep -c 'loaded all keys' /run/gd2-node/gd2-rest.log; }
stale() { on 4 curl -sf --max-time 2 --unix-socket /run/gd2/pmap-metrics.sock http://x/statedump | awk '$1 == "freshness" && $2 != "current" { s = 1 } END { exit !s }'; }
gone() { no_output etcd "$1" get "$alive$h4"; }
h4=$(id_of h4) || fail "h4 has no ID"

view() { # NODE: v0 to v3 change all the time
    rest "$1" /volumes | jq -eS 'map(select(.name | test("^v[0-3]$") | not) | {name, id, state, options, metadata, subvols}) | sort_by(.name)'
}
agrees() { alike "$(view 1)" "$(view 4)"; }
cut_and_change() { # TAG VOLUME_ON_H4
    local v
    at_exit 'mend 4'
    for v in gone again; do must volume create "$1$v" "h1:/run/bricks/$1$v" force; done
    settle 4
    cut 4
    for v in new brief; do must volume create "$1$v" "h1:/run/bricks/$1$v" force; done
    for v in gone again brief; do must volume delete "$1$v" --yes; done
    must volume create "$1again" "h1:/run/bricks/$1again2" force
    on 1 python3 -B -c 'import sys; sys.path.insert(0, "Tests/scale")
from api import API
api = API()
for n in range(130): api.call("POST", f"/volumes/{sys.argv[1]}/options", {"options": {"user.n": str(n)}})' "$1new" || fail "130 changes"
    must volume set "$1new" performance.cache-size 65MB
    must volume start "$1new"
    wait_for 45 stale stale && wait_for 30 gone gone 1 || fail "h4 is still current or alive"
    equal "a change of $2" 2 "$(($(post 1 "/volumes/$2/options" '{"options":{"user.missed":"while-away"}}') / 100))"
} >/dev/null
returns() { # TAG VOLUME_ON_H4
    local from=$SECONDS writes
    mend 4; settle 4
    writes=$(etcd 1 get "$alive$h4" -w json | jq '.kvs[0].version // 0')
    echo "  h4 is current after $((SECONDS - from)) s, and its key was written $writes times"
    [ "$writes" -le 2 ] || fail "h4 wrote to etcd while it waited for its feed"
    wait_for 5 views agrees || fail "the views differ: $(diff <(view 1) <(view 4) | head -n 20)"
    on 4 python3 Tests/e2e/getspec.py "$1new" | grep -q 65MB || fail "h4 does not serve the new volfile"
    wait_for 10 file on 4 grep -q while-away "/var/lib/glusterd/vols/$2/info" || fail "the hooks' file is outdated"
    on 4 test ! -d "/run/bricks/$2/.glusterfs" || wait_for 10 label on 4 grep -q while-away "/run/bricks/$2/.glusterfs/gd2-volume.json" || fail "the label is outdated"
    events() { rest "$1" /events | jq -r --arg tag "\"$2(new|gone|again|brief)" '.[] | select(.data | tojson | test($tag)).id'; }
    same_events() { alike "$(events 1 "$1")" "$(events 4 "$1")"; }
    wait_for 5 events same_events "$1" || fail "events differ: $(events 1 "$1" | wc -l) on h1, $(events 4 "$1" | wc -l) on h4"
    must volume stop "$1new" --yes >/dev/null
}
# Empties the voters' windows, which would otherwise serve compacted history.
restart_stores() {
    local i pid
    for i in 1 2 3; do
        pid=$(on $i cat /run/gd2-node/gd2-store.pid)
        signal $i TERM gd2-store
        wait_for 30 exit on $i test ! -e "/proc/$pid" || fail "gd2-store on h$i does not stop"
        settle $i
    done
}
throttle() { # NODE PROGRAM: each pause is shorter than the 2 s after which a voter tries another route
    touch "$folder/throttle"
    on "$1" bash -c 'pid=$(cat "/run/gd2-node/$0.pid")
        while [ -e "$1" ]; do kill -STOP "$pid"; sleep 1.7; kill -CONT "$pid"; sleep 0.1; done' "$2" "$folder/throttle" &
    throttler=$!
    at_exit 'release; mend 4'
}
release() { rm -f "$folder/throttle"; wait "$throttler" 2>/dev/null; }

case_merged() {
    local before; before=$(reloads)
    cut_and_change m f0; returns m f0
    equal reloads "$before" "$(reloads)"
}

case_history() {
    local before; before=$(reloads)
    cut_and_change x f1; restart_stores; returns x f1
    equal reloads "$before" "$(reloads)"
}

case_reload() {
    local before; before=$(reloads)
    cut_and_change r f2
    etcd 1 compact "$(etcd 1 get "${prefix}cluster/epoch" -w json | jq .header.revision)" || fail compact
    restart_stores; returns r f2
    [ "$(reloads)" -gt "$before" ] || fail "h4 did not reload"
}

case_stale_before_dead() {
    local from dead='' knows=''
    at_exit 'mend 4'
    from=$(milliseconds); cut 4
    both() {
        [ -n "$knows" ] || ! stale || knows=$(($(milliseconds) - from))
        [ -n "$dead" ] || ! gone 1 || dead=$(($(milliseconds) - from))
        [ -n "$knows" ] && [ -n "$dead" ]
    }
    wait_for 45 both both || fail "stale after ${knows:-never}, dead after ${dead:-never}"
    echo "  h4's key is gone after $dead ms, and its gd2-pmap is stale after $knows ms"
    [ "$knows" -le "$dead" ] || fail "a node without a check-in serves its view as current"
}

# gd2-store runs 6 % of the time, as under a CPU quota.
case_starved_store() {
    note_check_ins
    throttle 3 gd2-store
    wait_for 20 mark marked 1 || fail "a starved gd2-store is not marked"
    release
    stayed_online "$total"
}

case_parallel_sets() {
    local i setters=()
    for i in $(seq 24); do cli_on 4 volume set f7 "user.p$i" 1 >/dev/null & setters+=($!); done
    for i in "${setters[@]}"; do wait "$i" || fail "a concurrent set failed"; done
    settle 1
    equal options 24 "$(rest 1 /volumes/f7 | jq '.options | keys | map(select(startswith("user.p"))) | length')"
}

# h4 restarts first, so that its connections to the frozen nodes hang in their handshakes.
case_frozen_descriptors() {
    local before
    descriptors() { on 4 bash -c 'set -- /proc/"$(cat /run/gd2-node/gd2-store.pid)"/fd/*; echo $#'; }
    sockets() { on 4 ss -Htn state established state close-wait dst 10.106.0.0/16; }
    on 4 node_hold gd2-store; on 4 node_release gd2-store; settle 4
    at_exit 'kill -CONT "${pids[6]}"'
    kill -STOP "${pids[6]}"
    cli_on 4 doctor >/dev/null
    before=$(sockets | wc -l)
    echo "  after doctor: $(descriptors) descriptors, $before sockets to $(size 6) frozen nodes"
    [ "$before" -gt 0 ] || fail "h4 did not dial them"
    wait_for 70 sockets no_output sockets || fail "connections to frozen nodes stay open"
    echo "  at the end: $(descriptors) descriptors, $(sockets | wc -l) sockets"
}

# Must be the last case, because simulated nodes do not follow a restore.
case_restore() {
    local i snapshot
    must cluster snapshot save
    snapshot=$(cli_on 1 cluster snapshot list -o name | head -n 1)
    must volume set f8 user.discarded yes
    settle 4
    for i in 1 2 3; do on $i node_hold gd2-etcd; done
    wait_for 60 restore cli_on 1 cluster snapshot restore "$snapshot" --yes || fail "the restore is refused"
    for i in 1 2 3; do on $i node_release gd2-etcd; done
    reloaded() { view 4 >"$folder/view" && ! grep -q user.discarded "$folder/view" && agrees; }
    wait_for 120 reload reloaded || fail "h4 has not loaded the restored store"
    wait_for 60 change cli_on 4 volume set f8 user.restored yes || fail "h4 accepts no changes"
}

for name in merged stale_before_dead reload starved_store parallel_sets frozen_descriptors history restore; do
    [[ $name =~ ${ONLY:-.} ]] || continue
    wait_for 60 nodes peers_online "$total" && wait_for 20 marks no_match overloaded marks 1 || fail "no recovery before $name"
    settle 1 4
    say "$name"
    isolated "case_$name" </dev/null || fail "$name"
done
