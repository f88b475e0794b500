# gd2-links disconnects a dead node and frees its locks. It leaves paused bricks, a client without a network and a
# volume without copies alone.
. Tests/bench/failover/library
closures() { cat "$W"/links-*.log | grep 'closed a connection'; }
no_errors() { # LOAD
    local failures
    read -r _ failures _ <"$W/$1.result" || fail "no result for $1"
    equal "errors of $1" 0 "$failures"
}
unacknowledged() { # True once one of the client's connections has had no ACK for 5 s.
    ip netns exec far ss -Htin 'dport != 24007' | grep -E 'backoff:.* lastack:([5-9][0-9]{3}|[0-9]{5})'
}

PROFILES=links
# The timeouts outlast every wait below, so only gd2-links can end a stall.
NEW_OPTIONS="client.tcp-user-timeout 900 server.tcp-user-timeout 900 network.ping-timeout 900"
begin
place far 101
for name in a-replica-links a-disperse-links; do
    volume $name; attach $name far; attach $name h3
    load $name.h3 hold-idle held
done
must volume create plain h{1,2,3}:/run/bricks/plain force >/dev/null
must volume start plain >/dev/null
attach plain far
wait_for 60 gd2-links watched far plain || fail "the volume without copies is not watched"
loads_ready
LOADS=()

say "paused bricks with full sockets"
load a-replica-links.far stream own
loads_ready
mapfile -t bricks < <(brick_pid a-replica-links.2)
kill -STOP "${bricks[@]}" || fail "cannot stop the brick"
wait_for 60 "a zero window" unacknowledged || fail "the window did not close"
kill -CONT "${bricks[@]}"
loads_finish
no_errors a-replica-links.far.own

say "the client loses its network"
load a-disperse-links.far commit cable
loads_ready
ip link set far down
wait_for 60 "retransmissions" unacknowledged || fail "the client sent nothing"
ip link set far up
loads_finish
no_errors a-disperse-links.far.cable
equal "closed connections" "" "$(closures)"

say "a node dies with locks"
for name in "${VOLUMES[@]}"; do load "$name.far" take held; done
loads_ready
cut 3
for name in "${VOLUMES[@]}"; do
    touch "$W/$name.far.held".{go,stop}
    wait_for 20 "the lock" test -s "$W/$name.far.held.result" || fail "$name still waits: $(tail "$W"/links-*.log)"
    no_errors "$name.far.held"
done
equal "closed connections of the volume without copies" "" "$(closures | grep plain)"
equal "connections that h3 closed" "" "$(grep 'closed a connection' "$W/links-h3.log")"
mend 3
