# A cluster grows to five hosts and shrinks back to one, while members fail and return. Changes succeed
# as long as a majority of voters is up, and the voter set converges to the expected size.
. Tests/hosts/library
[ -n "${SEED:-}" ] || SEED=$RANDOM
RANDOM=$SEED
echo "SEED=$SEED"
REPLACE_AFTER=10 cluster_start 5
on h1 mkdir -p /data/b
on h1 glustercli volume create w h1:/data/b force >/dev/null || fail create

changes() { on "$1" glustercli volume set w performance.cache-size $((RANDOM % 900 + 10))MB; }
can_change() { wait_for 30 changes "$1" || fail "$1 cannot change anything: $2"; }
# Briefly fails a host other than h1, and checks that changes still succeed.
dies() { # N: picks one of h2 to hN
    local host=h$((RANDOM % ($1 - 1) + 2)) ways=(kill cut etcd) way
    way=${ways[RANDOM % 3]}
    events=$((events + 1))
    say "event $events: $way $host"
    case $way in kill) boot kill $host;; cut) boot cut $host;; etcd) on $host systemctl kill -s KILL gd2-etcd;; esac
    can_change h1 "$way $host"
    case $way in kill) boot start 5 >/dev/null || fail "boot of $host";; cut) boot heal $host;; esac
}
comes() { events=$((events + 1)); say "event $events: join $1"; cluster_join "$1"; }
events=0
cluster_wait h1 1
comes h2; cluster_wait h1 1; can_change h2 "two nodes"
comes h3; cluster_wait h1 3; for _ in 1 2; do dies 3; cluster_wait h1 3 90; done
comes h4; cluster_wait h1 3; for _ in 1 2; do dies 4; cluster_wait h1 3 90; done
comes h5; cluster_wait h1 5 90
for _ in 1 2 3 4 5 6; do dies 5; cluster_wait h1 5 120; done
say "a voter is gone for good: another takes its place"
# A removal is rejected until a recently killed voter is back, because it would reduce the number of live voters.
# Once started, a removal continues even if its client gets an error.
out() { on h1 glustercli peer list -o json | jq -e --arg name "$1" 'all(.[]; .name != $name)'; }
leaves() { { out "$1" || LIMIT_ON=70 on h1 glustercli peer remove "$1" --yes; } && events=$((events + 1)) && say "event $events: $1 has left"; }
wait_for 60 leaves h5 || fail "h5 does not leave"
cluster_wait h1 3 90
other() { gone=$(on h1 glustercli cluster members -o json | jq -r '[.members[].name | select(. != "h1")][0] // empty') && [ -n "$gone" ]; }
wait_for 20 other || fail "h1 sees no other member"
boot kill "$gone"
events=$((events + 1))
say "event $events: $gone dies for good"
replaced() { on h1 glustercli cluster members -o json | jq -e --arg gone "$gone" "($VOTES | length) == 3 and (.members | all(.name != \$gone) and all(.healthy))"; }
wait_for 120 replaced || fail "$gone is not replaced"
boot start 5 >/dev/null
events=$((events + 1))
say "event $events: $gone is back"
wait_for 60 leaves "$gone" || fail "$gone does not leave"
cluster_wait h1 3 90
for host in h4 h3 h2; do
    out $host >/dev/null && continue
    wait_for 90 leaves $host || fail "$host does not leave"
    can_change h1 "without $host"
done
alone() { [ "$(on h1 glustercli peer list -o name)" = h1 ]; }
wait_for 20 alone || fail "h1 is not alone"
cluster_wait h1 1
[ $events -ge 20 ] || fail "only $events events"
say "done: $events events"
