# When invoked as gluster, glustercli prints the same output as glusterd's CLI, except for IDs, ports and PIDs.
# The same commands run in the same order on a gd2 node and on a glusterd node.
. Tests/e2e/nodes.sh
. Tests/e2e/beside-glusterd
# t: text output; x: XML output; sorted: ignores the order of options; fields: ignores which file operations occurred.
commands=$(cat <<'WORDS'
t volume list
x volume list
t volume info
x volume info
t volume info nope
x volume info nope
t volume status nope
x volume status nope
t volume create gv0 replica 3 $H:$B/1 $H:$B/2 $H:$B/3 force
t volume create gv0 replica 3 $H:$B/1 $H:$B/2 $H:$B/3 force
x volume create gv1 $H:$B/4 force
x volume create gv1 $H:$B/4 force
t volume stop gv0
t volume start gv0
t volume start gv0
x volume start gv1
x volume start gv1
t volume start nope
await_bricks gv0
await_bricks gv1
t vol list
x volume list
sorted volume info
sorted --xml volume info
x volume status gv0
t volume status gv0
x volume status all tasks
x volume status gv0 $H:$B/2
x volume status gv0 shd
t volume status gv0 $H:/nope
tags volume status gv0 clients
tags volume top gv0 open
x volume heal gv0 info split-brain
t volume set gv0 network.remote-dio enable
t volume get gv0 network.remote-dio
sorted --xml volume info gv0
t snapshot config
x snapshot config
t snapshot config gv0 snap-max-hard-limit 10
t snapshot config auto-delete enable
sorted volume info gv0
t snapshot config auto-delete disable
t volume geo-replication status
t system:: uuid get
state
t get-state
t get-state glusterd odir /nope
t volume set gv0 cluster.quorum-type auto
x volume set gv0 cluster.quorum-type auto
t volume get gv0 cluster.quorum-type
x volume get gv0 cluster.quorum-type
t volume reset gv0 cluster.quorum-type
x volume reset gv0
t volume heal gv0
t volume heal gv0 full
t volume heal gv0 info
x volume heal gv0 info
t volume heal gv0 info summary
x volume heal gv0 info summary
t volume heal gv0 granular-entry-heal disable
t volume heal gv0 granular-entry-heal enable
t volume profile gv0 start
fields volume profile gv0 info
x volume profile gv0 stop
t volume add-brick gv1 $H:$B/5 force
x volume add-brick gv1 $H:$B/6 force
await_bricks gv1
t volume rebalance gv1 start
completed volume rebalance gv1 status
t volume rebalance gv1 status
state ^Volume2
x volume rebalance gv1 status
t volume status gv1 tasks
t volume remove-brick gv1 $H:$B/6 start
completed volume remove-brick gv1 $H:$B/6 status
t volume remove-brick gv1 $H:$B/6 status
x volume remove-brick gv1 $H:$B/6 status
x volume status gv1
t volume status gv1
t volume remove-brick gv1 $H:$B/6 commit
x volume replace-brick gv0 $H:$B/2 $H:$B/8 commit force
await_bricks gv0
t peer status
x peer status
t pool list
x pool list
t peer probe $H
x peer probe $H
t peer detach nohost
t volume barrier gv1 enable
t volume barrier gv1 disable
t volume statedump gv1
t volume delete gv1
t volume stop gv0
x volume stop gv0
x volume stop gv1
x volume delete gv1
t volume delete gv0
t volume delete gv0
t volume start
WORDS
)

player='
run() { gluster --mode=script "$@" >/run/out 2>/run/err </dev/null; local status=$?; cat /run/out /run/err; echo "= $status"; }
t() { echo "\$ $*"; run "$@"; }
x() { t --xml "$@"; }
fields() { x "$@" | grep -v "fop\|<name>\|hits>\|Latency>" | sed "s/<duration>[0-9]*/<duration>/" | sort -u; }
tags() { x "$@" | grep -o "<[a-zA-Z]*" | grep -vx "<client\|<bytes.*\|<opVersion" | sort -u; }
sorted() { t "$@" | sort; }
state() { t get-state odir /run/ file state; sort /run/state | grep "${1:-.}" | grep -v "^Base port\|^auto-delete"; }
is_online() { no_match "<status>0" gluster --xml volume status "$1"; }
await_bricks() { wait_for 60 "$1" is_online "$1" || fail "not online: $1"; }
is_completed() { run --xml "$@" | grep "<statusStr>completed"; }
completed() { wait_for 60 "$1" is_completed "$@" || fail "not completed: $*"; }
'
# Masks the values that differ between runs.
same() {
    sed -E -e 's/[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/ID/g' -e 's/>[4-6][0-9]{4}</>PORT</g' -e 's/<pid>[0-9]+/<pid>PID/' \
        -e 's/^((Brick|Self-heal).*) [4-6]?[0-9]{4,5} (.*Y) *[0-9]+ *$/\1 PORT \3 PID/' -e 's/ Y +[0-9]+ *$/ Y PID/' \
        -e 's/[0-9]+\.00</TIME</' -e 's/0:00:[0-9]+$/TIME/' -e 's/ +$//' -e 's/_[0-9]{8}_[0-9]{6}$/_TIME/' \
        -e 's/port: [4-6][0-9]{4}$/port: PORT/' -e 's/(space[a-z]+): [1-9][0-9]+Bytes/\1: SIZE/'
}
with_defaults
both "$player$commands"
[ "$(grep -c '^= ' "$E2E_DISK/theirs")" -gt 50 ] || { tail "$E2E_DISK/theirs"; fail "glusterd did not answer"; }
diff <(same <"$E2E_DISK/theirs") <(same <"$E2E_DISK/ours") || fail "it differs from glusterd"
say "$(grep -c '^= ' "$E2E_DISK/ours") answers are the same"
