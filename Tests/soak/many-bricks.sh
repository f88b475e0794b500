# VOLUMES (1000) replicated volumes run multiplexed on one node, appear in the heal summary, and recover after their processes
# are killed.
. Tests/e2e/node.sh
count=${VOLUMES:-1000}
node_start
cli volume set all cluster.brick-multiplex on || fail multiplex
post() { curl -sSf -o /dev/null --unix-socket /run/gd2/rest.sock "http://x/v1/volumes$1" -d "$2" || fail "$*"; }
for i in $(seq "$count"); do
    # Disable the self-heal daemon, which would be a separate process for each volume.
    post "" '{"name": "v'$i'", "force": true, "options": {"cluster.self-heal-daemon": "off"}, "subvols": [{"type": "replicate", "replica": 2,
        "bricks": [{"peerid": "localhost", "path": "/run/bricks/a'$i'"}, {"peerid": "localhost", "path": "/run/bricks/b'$i'"}]}]}'
    post "/v$i/start" {}
done
all_online() { [ "$(cli volume heal all info summary | grep -c ' 2 of 2  *0$')" = "$count" ]; }
began=$(milliseconds)
all_online || fail "$(cli volume heal all info summary | grep -v ' 2 of 2 ' | head)"
say "the summary of $count volumes took $(($(milliseconds) - began)) ms; $(pgrep -cx glusterfsd) processes"
began=$(milliseconds)
kill -9 $(brick_pids)
missed() { ! all_online; }
wait_for 30 "the loss" missed || fail "killed bricks are online"
wait_for 300 "the bricks" all_online || fail "not all bricks are back"
say "all are back after $(($(milliseconds) - began)) ms, in $(pgrep -cx glusterfsd) processes"
