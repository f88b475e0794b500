# GlusterFS's own CLI gets read-only responses from gd2-pmap, as far as remote-queries allows.
. Tests/e2e/node.sh
node_start
cli volume create gv0 replica 3 127.0.0.1:/run/bricks/b{1,2,3} force --create-brick-dir || fail create
cli volume start gv0 || fail start
cli volume set gv0 auth.allow '127.*' || fail set

stock() { timeout 20 /usr/sbin/gluster --mode=script "$@" 2>&1; }
# gd2-pmap trusts root on its own node, so these calls come from another user.
remote() {
    timeout 20 setpriv --reuid 65534 --regid 65534 --clear-groups \
        /usr/sbin/gluster --mode=script --log-file=/dev/null --remote-host=127.0.0.1 "$@" 2>&1
}

say "by default, only a named volume"
prints 'Number of Bricks: 1 x 3 = 3' remote volume info gv0
prints '<name>127.0.0.1:/run/bricks/b2</name>' remote volume info gv0 --xml
no_match auth.allow remote volume info gv0 || fail "the access list is disclosed"
refused 'Volume nope does not exist' remote volume info nope
refused remote-queries remote volume list
# With --xml, the stock CLI prints no reason.
not remote volume info --xml || fail "a refused listing succeeds"

say "root on the node can read everything, but change nothing"
prints 'auth.allow: 127' stock volume info
refused 'read-only queries' stock volume stop gv0

say "remote-queries = all"
node_hold gd2-pmap
echo 'remote-queries = "all"' >/etc/gd2/gd2-pmap.toml
node_release gd2-pmap
lists_processes() { [ "$(remote volume status | grep -cE '^(Brick|Self-heal).* Y ')" = 4 ]; }
wait_for 30 "three bricks and a self-heal daemon" lists_processes || fail "not online: $(remote volume status)"
prints '^gv0$' remote volume list
prints '<count>1</count>' remote volume info --xml
prints '<nodeCount>1</nodeCount>' remote volume status gv0 127.0.0.1:/run/bricks/b1 --xml
prints 'no active volume tasks' remote volume status gv0 tasks
refused 'detailed status is not supported' remote volume status gv0 detail
prints 'Number of Peers: 0' remote peer status
prints 'localhost.*Connected' remote pool list
prints '^UUID: ' remote system:: uuid get
prints '^/var/lib/glusterd$' remote system:: getwd

say "without gd2-brickd, the last report is not shown"
node_hold gd2-brickd
unknown() { grep -q 'no reachable node' <<<"$(remote volume status gv0)"; }
wait_for 20 "an unknown status" unknown || fail "still shown: $(remote volume status gv0)"
node_release gd2-brickd
node_stop
say "done"
