# gd2 replaces glusterd on three nodes at once, while bricks keep their processes and ports and writing clients see no error.
# Then gd2 restarts a killed brick, and an option change reaches the clients. Finally, glusterd takes the running bricks over
# again.
. Tests/e2e/nodes.sh
cluster_start 3
# An upgraded cluster keeps its op-version until an operator raises it. In that case, gd2 gives clients different graphs.
glusterds_start 30712
b=/run/bricks
g volume create gv0 replica 3 h1:$b/a h2:$b/a h3:$b/a force && g volume start gv0 || fail gv0
# On a volume without replicas, clients notice every brick restart.
g volume create gv1 h1:$b/b h2:$b/b force && g volume start gv1 || fail gv1
g volume create gv2 disperse 3 redundancy 1 h1:$b/c h2:$b/c h3:$b/c force && g volume start gv2 || fail gv2
g volume create gv3 replica 2 arbiter 1 h1:$b/d h2:$b/d h3:$b/d h1:$b/e h2:$b/e h3:$b/e force && g volume start gv3 || fail gv3
g volume create gv4 h3:$b/f force || fail gv4
# No client uses this volume. With features.trash, a restarted brick never responds to the truncation of a file that it has
# not looked up by name (10.3, trash.c, trash_truncate_stat_cbk).
g volume set gv4 features.trash on || fail "volume set"
# With server quorum, glusterd stops its bricks when it loses its peers.
g volume set gv1 cluster.server-quorum-type server || fail "volume set"
read -rd '' -a options <<'OPTIONS'
performance.cache-size 64MB
performance.io-cache on
performance.write-behind-window-size 2MB
performance.io-thread-count 8
performance.readdir-ahead on
performance.parallel-readdir on
performance.stat-prefetch off
performance.md-cache-timeout 5
cluster.lookup-optimize on
cluster.self-heal-daemon on
cluster.data-self-heal-algorithm full
cluster.quorum-type auto
cluster.eager-lock off
network.ping-timeout 20
network.frame-timeout 900
auth.allow 10.9.0.*,127.0.0.1
server.event-threads 3
client.event-threads 3
storage.owner-uid 0
diagnostics.client-log-level INFO
OPTIONS
g volume set gv0 "${options[@]}" && g volume set gv0 user.owner somebody || fail "volume set gv0"

g volume quota gv3 enable && g volume quota gv3 soft-timeout 2 && g volume quota gv3 limit-usage / 100GB 70 || fail quota

say "clients at work"
cat >"$E2E_DISK/work" <<'W'
cd "$(dirname "$0")" || exit
n=0
until [ -e end ]; do
    n=$((n + 1))
    for v in gv0 gv1 gv2 gv3; do
        f=/run/$v/$1.$((n % 50))
        echo $n >"$f" && [ "$(cat "$f")" = $n ] && ls /run/$v >/dev/null || { echo "$(date +%T) $f: round $n"; exit 1; }
    done
    echo $n >"rounds.$1"
    if [ -n "${SHORT:-}" ]; then sleep 0.5; else sleep 0.05; fi
done
W
for i in 2 3; do
    for v in gv0 gv1 gv2 gv3; do on $i sh -c "mkdir /run/$v && mount -t glusterfs h1:/$v /run/$v" || fail "no mount of $v"; done
done
works=()
for i in 2 3; do on $i bash "$E2E_DISK/work" $i >"$E2E_DISK/work.$i" 2>&1 & works+=($!); done
rounds() { cat "$E2E_DISK/rounds.$1" 2>/dev/null || echo 0; }
goes_on() { # waits for both clients to complete more rounds
    local i before
    for i in 2 3; do
        before=$(rounds $i)
        more() { [ "$(rounds $i)" -gt $((before + 3)) ]; }
        wait_for 60 "rounds of h$i" more || fail "the client of h$i has stopped: $(cat "$E2E_DISK/work.$i")"
    done
}
goes_on
on 2 mkdir -p "/run/gv3/home/ann b" && g volume quota gv3 limit-usage "/home/ann b" 3MB && g volume quota gv3 limit-objects /home 50 || fail limits
on 2 sh -c 'head -c 1M /dev/urandom >"/run/gv3/home/ann b/file"' || fail write
# The root's usage changes all the time.
limits() {
    { "$@" volume quota gv3 list; "$@" volume quota gv3 list-objects
      "$@" --xml volume quota gv3 list "/home/ann b" /home; "$@" volume quota gv3 list /home; } | grep -v '^/ '
}
counted() { g volume quota gv3 list "/home/ann b" | grep -q " 1.0MB "; }
wait_for 30 usage counted || fail "$(limits g)"
limits g >"$E2E_DISK/limits"
bricks() { for i in 1 2 3; do on $i pgrep -xa glusterfsd; done | sort; }
before=$(bricks)

say "take-over"
# Under systemd, the import itself would start gd2-pmap.
converted() { [ "$(cli_on 1 import status -o json | jq 'all(.converted)')" = true ]; }
{
    wait_for 120 import converted || fail "the nodes are not converted"
    for i in 1 2 3; do on $i bash -c '. Tests/e2e/node.sh; rm -f /run/glusterd.socket; node_release gd2-pmap'; done
} &
[ "$(cli_on 1 import check -o json | jq -r '.findings[].code')" = SERVER_QUORUM ] || fail "$(cli_on 1 import check)"
exits 3 would cli_on 1 import start --all --dry-run
on 1 bash -c '"$BIN/glustercli" import start --all &
    while kill -0 $! && pgrep -x glusterd; do sleep 0.05; done >/dev/null; kill -9 $!'
cli_on 1 import start --all || fail "the second import start: $(cli_on 1 import check)"
for i in 1 2 3; do on $i pgrep -x glusterd && fail "glusterd runs on h$i"; done
goes_on
[ "$(bricks)" = "$before" ] || fail "other bricks: $(diff <(echo "$before") <(bricks))"
daemons() { for i in 1 2 3; do [ "$(on $i pgrep -xa glusterfs | grep -c -- "--process-name gd2-shd")" = 3 ] || return 1; done; }
wait_for 60 "self-heal daemons" daemons || fail "a volume has no self-heal daemon: $(on 1 pgrep -xa glusterfs)"
wait_for 60 "a healthy cluster" cli_on 1 doctor || fail "$(cli_on 1 doctor)"

say "quota"
ln -s "$BIN/glustercli" "$E2E_DISK/gluster"
ours() { on 1 "$E2E_DISK/gluster" --mode=script "$@"; }
same_limits() { limits ours | diff "$E2E_DISK/limits" -; }
wait_for 30 "the same limits" same_limits || fail "$(same_limits)"
cli_on 1 volume quota gv3 list
full() { on 2 sh -c 'head -c 1M /dev/urandom >>"/run/gv3/home/ann b/more"' 2>&1 | grep -q "Disk quota exceeded"; }
wait_for 60 "the limit" full || fail "the limit does not hold: $(cli_on 1 volume quota gv3 list)"
[ "$(cli_on 1 volume quota gv3 status -o json | jq '.complete and .enabled')" = true ] || fail "$(cli_on 1 volume quota gv3 status)"

say "gd2 at work"
# A brick that glusterd started is queried through its own socket.
[ "$(cli_on 1 volume status gv0 clients -o json | jq 'length > 0')" = true ] || fail "no brick tells of its clients"
cli_on 1 volume set gv0 performance.cache-size 65MB || fail set
has_new() { on 2 grep -qw "cache-size.*65MB" /var/log/glusterfs/run-gv0.log; }
wait_for 30 "the new volfile" has_new || fail "the client is not told of a change"
brick() { on 1 pgrep -xa glusterfsd | grep -- "--brick-name $b/a "; }
on 1 bash -c '. Tests/e2e/node.sh; node_kill gd2-brickd; kill -9 '"$(brick | sed 's/ .*//')" || fail "no brick to kill"
again() { brick | grep -- "-S /run/gluster/gd2-" && online gv0; }
wait_for 60 "the brick that was killed" again || fail "not started again: $(cli_on 1 volume status gv0)"
goes_on

touch "$E2E_DISK/end"
for work in "${works[@]}"; do wait "$work" || fail "a client got an error: $(cat "$E2E_DISK"/work.?)"; done

say "bricks that glusterd started apply options"
is_confirmed() { no_warning cli_on 1 volume set "$1" features.read-only on; }
for v in gv1 gv3; do
    # gv3 has quota, which changes the graph of its bricks.
    [ $v = gv1 ] || ! short || break
    wait_for 30 confirmation is_confirmed $v || fail "$(cli_on 1 doctor)"
    ! on 2 mkdir /run/$v/late || fail "read-only volume $v accepted a write"
done

end_if_short
say "back to glusterd"
for i in 1 2 3; do
    on $i bash -c '. Tests/e2e/node.sh; for name in gd2-rest gd2-pmap gd2-brickd gd2-store gd2-etcd; do touch "$RUN/$name.hold"; node_hold $name; done
        pkill -f -- "-S /run/gluster/gd[2]-"; rm -f /run/glusterd.socket; glusterd -p /run/glusterd.pid' || fail "no glusterd on h$i"
done
wait_for 60 friends friends || fail "$(g pool list)"
# A glusterd that starts before its peers may not start offline bricks.
wait_for 60 "the start of gv0" g volume start gv0 force || fail "$(g volume start gv0 force 2>&1)"
returned() { [ "$(bricks | grep -v -- "-S /run/gluster/gd2-" | grep -c -- "--brick-name $b/a ")" = 3 ]; }
wait_for 60 "glusterd's bricks" returned || fail "$(g pool list; bricks)"
# With server quorum, the first glusterd to start stops its bricks until its peers are up.
kept() { grep -- "--brick-name $b/c "; }
[ "$(bricks | kept)" = "$(echo "$before" | kept)" ] || fail "other bricks: $(diff <(echo "$before" | kept) <(bricks | kept))"
on 2 sh -c 'echo back >/run/gv2/back' && on 3 grep back /run/gv2/back || fail "the clients have lost gv2"
say "done"
