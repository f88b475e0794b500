# Turning multiplexing on and off causes no errors for clients of a replicated and a dispersed volume. A volume without
# redundancy restarts only on request. Bricks that share a process start, stop and apply options independently.
. Tests/e2e/nodes.sh
cluster_start 3
B=/run/bricks
must volume create rep replica 3 h{1,2,3}:$B/rep force
must volume create ec disperse 3 h{1,2,3}:$B/ec force
must volume create plain h1:$B/plain force
for v in rep ec plain; do
    must volume start $v
    on 1 sh -c "mkdir /run/$v && mount -t glusterfs h1:/$v /run/$v" || fail "mount of $v"
done
writers=()
for v in rep ec; do on 1 python3 Tests/e2e/writer.py /run/$v/w /run/enough & writers+=($!); done
pid() { cli_on 1 volume status "$1" -o json | jq -e '.[0] | select(.online) | .pid'; }
processes() { for i in 1 2 3; do on $i pgrep -cx glusterfsd; done | xargs; }
are() { [ "$(processes)" = "$1" ]; }
waiting() { [ "$(cli_on 1 cluster restarts -o json | jq -c 'map(.volume)')" = "$1" ] && are "$2"; }

say "on"
before=$(pid plain)
must volume set all cluster.brick-multiplex on </dev/null 2>&1 | grep "restart-bricks plain" || fail "the volume without copies is not named"
must cluster restarts | grep "^plain  *h1:$B/plain " || fail "the brick is not shown by its node's name"
exits 3 "h1:$B/plain would be restarted" cli_on 1 volume restart-bricks plain --dry-run
exits 6 "does not need a manual restart" cli_on 1 volume restart-bricks rep --yes
wait_for 60 "the first restarts" on 1 grep "restarting brick" "$RUN/gd2-rest.log" || fail "nothing restarts"
on 1 node_kill gd2-rest; on 1 node_kill gd2-brickd
wait_for 90 restarts waiting '["plain"]' "2 1 1" || fail "$(processes) $(cli_on 1 cluster restarts)"
[ "$(pid plain)" = "$before" ] || fail "a volume without copies was restarted unasked"
cli_on 1 doctor | grep "RESTARTS_PENDING.*plain" || fail "the doctor does not name it"
must volume restart-bricks plain --yes
shared=$(pid rep)
[ "$(pid plain)" = "$shared" ] || fail "plain has a process of its own"

say "each brick for itself"
writes() { on 1 sh -c 'echo x >/run/plain/file'; }
is_read_only() { writes 2>&1 | grep Read-only; }
wait_for 30 "a write" writes || fail "plain takes no write"
must volume set plain features.read-only on
wait_for 30 read-only is_read_only || fail "an attached brick does not follow its options"
on 1 node_kill gd2-brickd; on 1 node_kill gd2-pmap
settle
must volume reset plain features.read-only
wait_for 30 "a write" writes || fail "it does not follow after a restart of gd2"
for _ in 1 2 3; do
    must volume stop plain --yes
    on 1 ls -l /proc/$shared/fd | grep "$B/plain" && fail "a stopped brick keeps its disk busy"
    must volume start plain
done
must volume status plain mem
[ "$(pid plain)" = "$shared" ] || fail "the shared process has ended"

say "an option of the whole process does not reach other volumes"
must volume set plain server.root-squash on
must volume set rep cluster.heal-timeout 300
wait_for 30 restarts waiting '["plain"]' "1 1 1" || fail "plain does not wait for a restart"
must volume restart-bricks plain --yes
are "2 1 1" || fail "processes: $(processes)"

say "a shared process that accepts only TLS"
on 1 bash -c ". Tests/e2e/node.sh; . Tests/e2e/pki.sh; authority ours; certificate $E2E_DISK/ssl ours; use_certificate $E2E_DISK/ssl" ||
    fail "no certificate"
must volume create secret h1:$B/secret{1,2} force
must volume set secret server.ssl on client.ssl on
must volume start secret
are "3 1 1" || fail "processes: $(processes)"
must volume stop secret --yes
must volume delete secret --yes

say "off"
must volume set all cluster.brick-multiplex off --yes
wait_for 90 restarts waiting '[]' "3 2 2" || fail "$(processes) $(cli_on 1 cluster restarts)"
on 1 touch /run/enough
for writer in "${writers[@]}"; do wait "$writer" || fail "a client saw an error"; done
on 1 ls /run/gluster | grep shared && fail "files are left"
say "done"
