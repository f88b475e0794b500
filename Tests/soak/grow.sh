# A volume grows from 1x3 to 2x3 on three hosts, with a full rebalance, and then its first set is removed. A host loses power
# during each operation. A client writes and reads throughout, and no file is lost or duplicated.
. Tests/hosts/library
cluster_start 3
for i in 2 3; do cluster_join h$i; done
settle
for i in 1 2 3; do on h$i mkdir -p /data/a /data/b; done
on h1 glustercli volume create gv0 replica 3 h{1,2,3}:/data/a force || fail create
on h1 glustercli volume set gv0 network.ping-timeout 5 || fail "ping-timeout"
on h1 glustercli volume start gv0 || fail start
on h1 sh -c 'mkdir -p /mnt/gv0 && mount -t glusterfs localhost:/gv0 /mnt/gv0' || fail mount
on h1 bash -c 'for d in $(seq 30); do mkdir /mnt/gv0/d$d; for f in $(seq 50); do head -c $((RANDOM * 2 + 1)) /dev/urandom >/mnt/gv0/d$d/f$f || exit; done; done' || fail write
sums() { on h1 bash -c "cd /mnt/gv0 && find . -type f ! -name now -print0 | sort -z | xargs -0 sha256sum"; }
before=$(sums)
[ "$(wc -l <<<"$before")" = 1500 ] || fail "not all files are there"
on h1 bash -c 'while [ ! -e /data/stop ]; do { date +%N >/mnt/gv0/now && cat /mnt/gv0/now && sha256sum /mnt/gv0/d2/f1; } >/dev/null 2>>/data/failed; done' &
writer=$!
on h1 glustercli volume add-brick gv0 h{1,2,3}:/data/b force || fail add-brick
on h1 glustercli volume set gv0 cluster.rebal-throttle lazy || fail throttle
on h1 glustercli volume rebalance gv0 start || fail rebalance
begun() { [ "$(on h1 glustercli volume rebalance gv0 status -o json | jq '[."nodes-status"[]."rebalanced-files" | tonumber] | add')" -gt 20 ]; }
wait_for 60 begun || { on h1 glustercli volume rebalance gv0 status; fail "no file moves"; }
boot kill h2
say "h2 has no power"
on h1 glustercli volume rebalance gv0 status
boot start 3 || fail boot
settle
completed() { [ "$(on h1 glustercli volume rebalance gv0 status -o json | jq -r .state)" = completed ]; }
wait_for 300 completed || { on h1 glustercli volume rebalance gv0 status; fail "the rebalance does not end"; }
on h1 glustercli volume rebalance gv0 status
count=$(find "$LABDIR/h1/data/b" -path '*/.glusterfs' -prune -o -name 'f*' -size +0 -print | wc -l)
[ "$count" -gt 500 ] || fail "only $count files are on the new bricks"
say "$count of 1500 files are on the new bricks; the old ones go"
on h1 glustercli volume remove-brick gv0 h{1,2,3}:/data/a start || fail "remove-brick start"
leaving() { [ "$(on h1 glustercli volume remove-brick gv0 status -o json | jq '[."nodes-status"[]."rebalanced-files" | tonumber] | add')" -gt 20 ]; }
wait_for 60 leaving || { on h1 glustercli volume remove-brick gv0 status; fail "no file leaves"; }
boot kill h3
say "h3 has no power"
boot start 3 || fail boot
settle
emptied() { [ "$(on h1 glustercli volume remove-brick gv0 status -o json | jq -r .state)" = completed ]; }
wait_for 300 emptied || { on h1 glustercli volume remove-brick gv0 status; fail "the bricks are not emptied"; }
on h1 glustercli volume remove-brick gv0 status
on h1 glustercli volume remove-brick gv0 h{1,2,3}:/data/a commit || fail commit
on h1 touch /data/stop; wait $writer
[ ! -s "$LABDIR/h1/data/failed" ] || { sort "$LABDIR/h1/data/failed" | uniq -c; fail "the client had an error"; }
[ "$(sums)" = "$before" ] || fail "files differ"
say "done"
