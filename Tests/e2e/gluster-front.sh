# gluster matches glusterd for commands from standard input, volume get, set help, sync and log rotate.
. Tests/e2e/nodes.sh
. Tests/e2e/beside-glusterd
commands=$(cat <<'WORDS'
t() { echo "\$ $*"; gluster --mode=script "$@" 2>&1 </dev/null | sed 's/^Warning: .*/Warning/'; echo "= ${PIPESTATUS[0]}"; }
status() { gluster --mode=script "$@" >/dev/null 2>&1 </dev/null; echo "$* = $?"; }
piped() { printf '%b' "$1" | gluster "${@:2}" 2>/run/err; echo "= $?"; cat /run/err; }
status --wignore volume create gv0 arbiter 1 replica 3 $H:$B/{1,2,3}
t --wignore volume create gv0 rep 3 $H:$B/{1,2,3}
piped 'volume list\n' --xml --mode=script
piped 'volume list\n\nvolume start nope\n'
t volume get all cluster.op-version
t volume get all cluster.localtime-logging
t volume get gv0 cluster.op-version
t volume get gv0 server-quorum-ratio
t volume get gv0 cluster.quorum-type
t volume get gv0 open-behind
t volume get gv0 cluster.min-free-disk
t --xml volume get gv0 performance.cache-siz
t volume set gv0 user.a 1 user.a 2
t volume get gv0 user.a
gluster volume set gv0 cluster.brick-multiplex on 2>&1 | grep -o 'Not a valid option for single volume'
status --xml volume set gv0 user.a
gluster volume set help | grep -A1 -x 'Option: cluster.min-free-disk'
gluster volume set help-xml | grep -o '</description><name>cluster.min-free-disk</name></option>'
for page in '' volume peer snapshot global system 'volume quota' 'volume bitrot'; do status $page help; done
t volume sync localhost
t volume log gv0 rotate
t volume start gv0
is_online() { no_match '<status>0' gluster --xml volume status gv0; }
wait_for 60 bricks is_online || fail "the bricks are not online"
t volume log gv0 rotate $H:$B/nope
t volume log gv0 rotate $H:$B/1
wait_for 60 "a new log" test -e /var/log/glusterfs/bricks/run-bricks-1.log || echo "no new log"
find /var/log/glusterfs/bricks -name '*.log.*' | sed 's/[0-9]*$//'
t --xml volume log gv0 rotate
piped 'volume stop gv0\n'
status volume delete gv0
WORDS
)
both "$commands"
grep -q 'run-bricks-1.log.$' "$E2E_DISK/ours" || fail "the log was not rotated"
diff "$E2E_DISK/theirs" "$E2E_DISK/ours" || fail "the output differs from glusterd's"
say "the output matches glusterd's"
