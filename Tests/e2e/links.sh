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
# By default, a receive buffer can grow to hold everything that the load has in flight.
on 3 sysctl -qw net.ipv4.tcp_rmem='4096 131072 262144' || fail "cannot limit the receive buffers"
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
has_unsent_data() { ip netns exec far ss -Htin 'dst 10.9.0.3' | grep 'backoff:.* notsent:'; }
# A client that first needs a lock from the paused brick sends no data (cluster.eager-lock), so the pause may need repeating.
pause_during_write() {
    kill -STOP "${bricks[@]}" || fail "cannot stop the brick"
    PATIENCE=1 wait_for 3 "unsent data" has_unsent_data || { kill -CONT "${bricks[@]}"; false; }
}
wait_for 60 "a full socket" pause_during_write || fail "the socket did not fill"
wait_for 60 "a zero window" unacknowledged || fail "the window did not stay closed; closed connections: $(closures)"
kill -CONT "${bricks[@]}"
loads_finish
no_errors a-replica-links.far.own

say "the client loses its network"
load a-disperse-links.far commit cable
loads_ready
ip link set far down
# The load may be waiting for the reply to a request that has its ACK.
stat -f "$W/a-disperse-links.far" >/dev/null & request=$!
wait_for 60 "retransmissions" unacknowledged || fail "the client sent nothing"
ip link set far up
wait $request || fail "the request failed"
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
