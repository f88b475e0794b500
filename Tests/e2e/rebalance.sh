# After add-brick, a rebalance migrates files while a client reads and writes, and loses or duplicates none. It survives
# a kill of its process and of gd2-brickd, and a completed rebalance is not repeated after a restart.
. Tests/e2e/node.sh
node_start
B=/run/bricks
mkdir -p $B/{1,2,3,4,5} /run/mnt
cli volume create gv0 localhost:$B/{1,2} force && cli volume start gv0 || fail "no volume"
mount -t glusterfs 127.0.0.1:/gv0 /run/mnt || fail mount
# The number of files.
N=$(short && echo 320 || echo 800)
for d in $(seq $((N / 40))); do mkdir /run/mnt/d$d; for f in $(seq 40); do head -c $((RANDOM + 1)) /dev/urandom >/run/mnt/d$d/f$f; done; done
sums() { (cd /run/mnt && find . -type f ! -name now -print0 | sort -z | xargs -0 sha256sum); }
before=$(sums)
same() { diff <(echo "$before") <(sums | "${@:2}") || fail "files differ $1"; }
[ "$(wc -l <<<"$before")" = "$N" ] || fail "not all files are there"
exits 5 "has not been rebalanced" cli volume rebalance gv0 status
exits 2 "unknown rebalance action" cli volume rebalance gv0 begin
state() { [ "$(cli volume rebalance gv0 status -o json | jq -r .state)" = "$1" ]; }
completes() { wait_for 90 "the rebalance" state completed || { cli volume rebalance gv0 status; tail -n 30 /var/log/glusterfs/rebalance-gv0.log; fail "the rebalance does not end: $1"; }; }
ended() {
    completes "$1"
    [ "$(cli volume rebalance gv0 status -o json | jq -r '."nodes-status"[0].lookedup')" -ge "$N" ] || fail "the rebalance skipped files: $1"
}
process() { pgrep -f -- '[-]-volfile-id rebalance/gv0 '; }
gone() { ! process; }
files() { find "$B/$1" -name 'f*' -path "*/d*/*" -not -path '*/.glusterfs/*' -size +0 | wc -l; }

say "new bricks get their share"
# A GlusterFS client may briefly miss a file that is being migrated. Any other error, or a lost file, fails the test.
works() {
    local said; said=$("$@" 2>&1 >/dev/null) && return
    grep -q "No such file" <<<"$said" && wait_for 10 "$*" "$@" >/dev/null 2>&1 || echo "$said" >>/run/failed
}
write() { date +%N >/run/mnt/now; }
while [ ! -e /run/stop ]; do
    works write; works cat /run/mnt/now; works sha256sum /run/mnt/d2/f1
    # GlusterFS may list a file twice or not at all while it is being migrated.
    ls /run/mnt/d1 2>>/run/failed >/dev/null
    ! short || sleep 0.1
done & writer=$!
cli volume add-brick gv0 localhost:$B/3 force || fail add-brick
cli volume rebalance gv0 start --dry-run | grep "would be rebalanced" || fail "dry run"
cli volume rebalance gv0 start || fail start
ended "the first"
cli volume rebalance gv0 status
[ "$(files 3)" -gt $((N / 8)) ] || fail "only $(files 3) files are on the new brick"
same "after the first" cat
wait_for 20 "its end" gone || fail "its process still runs"

say "it is stopped; then its process and gd2-brickd are killed"
cli volume add-brick gv0 localhost:$B/4 force || fail add-brick
cli volume set gv0 cluster.rebal-throttle $(($(getconf _NPROCESSORS_ONLN) + 1)) 2>&1 | grep "the number of CPU cores on" ||
    fail "more threads than cores are accepted"
cli volume set gv0 cluster.rebal-throttle lazy || fail throttle
fourth=$(cli volume status gv0 -o json | jq -r ".[] | select(.info.path == \"$B/4\").pid")
cli volume rebalance gv0 start || fail "second start"
# Freeze the new brick, so that the rebalance cannot finish before it is stopped.
some() { [ "$(files 4)" -gt 8 ]; }
wait_for 30 "moved files" some && kill -STOP "$fourth" || fail "no file reaches the new brick"
moving() { [ "$(cli volume rebalance gv0 status -o json | jq -r '."nodes-status"[0]."rebalanced-files"')" -gt 0 ]; }
wait_for 30 "a moved file" moving || fail "no file moves"
exits 6 "already being rebalanced" cli volume rebalance gv0 start
cli volume rebalance gv0 stop && kill -CONT "$fourth" && state stopped && wait_for 20 "its end" gone || { cli volume rebalance gv0 status; fail stop; }
moving || fail "what it did before the stop is forgotten"
cli volume rebalance gv0 start || fail "start after a stop"
cli volume add-brick gv0 localhost:$B/5 force || fail "add-brick during a rebalance"
kill_process() { local pid; pid=$(process) && kill -9 $pid; }
wait_for 60 "the rebalance process" kill_process || fail "the rebalance process does not start"
node_kill gd2-brickd
ended "after kills"
[ "$(files 4)" -gt $((N / 10)) ] || { cli volume rebalance gv0 status; fail "only $(files 4) files are on the fourth brick"; }
[ "$(files 5)" -gt $((N * 3 / 40)) ] || fail "only $(files 5) files are on the brick that was added meanwhile"
# GlusterFS lists a file twice if it is killed between the last two steps of its move: the copy has its final mode, and the
# source is not yet a link (dht_migrate_file in dht-rebalance.c). Both have the same content.
same "after kills" uniq
node_kill gd2-brickd
wait_for 20 "gd2-brickd" state completed || fail "gd2-brickd has forgotten it"
node_kill gd2-rest
settle
cli volume rebalance gv0 wait | grep "is rebalanced" || fail "its job does not end: $(cli job list)"
gone || fail "it is done again"

say "a layout alone"
cli volume rebalance gv0 fix-layout start && completes "fix-layout" || fail fix-layout
exits 6 "is not being rebalanced" cli volume rebalance gv0 stop
has_event() { cli events -o name | grep -x "$1"; }
for name in volume.rebalance.started volume.rebalance.stopped volume_rebalance_complete; do
    wait_for 20 $name has_event $name || fail "no event $name"
done
touch /run/stop; wait $writer
[ ! -s /run/failed ] || { sort /run/failed | uniq -c; fail "the client had an error"; }
umount /run/mnt
say "done"
