# Profile, top, statedump and status report on the bricks of a two-node replicated volume in gluster's format.
# Advise classifies real workloads, and its commands work as printed.
. Tests/e2e/nodes.sh
cluster_start 2
B=/run/bricks
cli_on 1 volume create gv0 replica 2 h1:$B/a h2:$B/a force --create-brick-dir || fail create
exits 2 "is not started" cli_on 1 volume profile gv0 info
cli_on 1 volume start gv0 || fail start
exits 2 "profiling is not enabled" cli_on 1 volume profile gv0 info
exits 2 "run glustercli volume profile gv0 start" cli_on 1 volume advise gv0
exits 2 "unknown top operation" cli_on 1 volume top gv0 close
cli_on 1 volume profile gv0 start || fail "profile start"
on 1 bash -c 'mkdir -p /run/mnt && mount -t glusterfs h1:/gv0 /run/mnt' || fail mount
on 1 bash -c 'for i in $(seq 10); do head -c 8192 /dev/zero >/run/mnt/f$i; done; for i in $(seq 5); do cat /run/mnt/f1 >/dev/null; done' || fail write
writes() { cli_on 1 volume profile gv0 info-peek -o json >/dev/null 2>&1; cli_on 1 volume profile gv0 info cumulative | awk '$9 == "WRITE" { print $8 }'; }
[ "$(writes | sort -u)" = 10 ] && [ "$(writes | wc -l)" = 2 ] || { cli_on 1 volume profile gv0 info; fail "not ten writes on each brick"; }
cli_on 1 volume profile gv0 info
cli_on 1 volume profile gv0 info incremental | grep -q "^Interval [0-9]* Stats:" || fail "no interval"
cli_on 1 volume top gv0 write list-cnt 3
[ "$(cli_on 1 volume top gv0 write list-cnt 3 -o json | jq -c 'map(.files | length)')" = "[3,3]" ] || fail "not three files of each brick"
cli_on 1 volume top gv0 open brick h2:$B/a | grep -q "Max open fds" || fail "top open"
[ "$(cli_on 1 volume top gv0 open brick h2:$B/a | grep -c ^Brick)" = 1 ] || fail "not one brick"
cli_on 1 volume top gv0 write-perf bs 65536 count 100 brick h1:$B/a list-cnt 0
cli_on 1 volume top gv0 write-perf bs 65536 count 100 brick h1:$B/a list-cnt 0 | grep -q "^Throughput [0-9]" || fail "write-perf"
on 1 bash -c "ls -A $B/a | grep -q stats-perf" && fail "the measurement left its file"
cli_on 1 volume top gv0 clear | grep -c "^Cleared stats for brick" | grep -qx 2 || fail "top clear"
cli_on 1 volume profile gv0 info clear | grep -c "^Cleared stats" | grep -qx 2 || fail "profile clear"
no_match ' WRITE$' cli_on 1 volume profile gv0 info cumulative || fail "the bricks still count from before"

advised() { # JQ-CONDITION
    cli_on 1 volume advise gv0 -o json >/run/advice && jq -e "$1" /run/advice >/dev/null || { cat /run/advice; fail "advice is not $1"; }
}
workload() { # STEP...
    local step
    must volume profile gv0 info clear >/dev/null
    for step in "$@"; do on 1 python3 Tests/bench/workloads.py "$step" /run/mnt >/dev/null || fail "workload $step"; done
}
run_printed() { # HEADING: runs the command below this heading of /run/printed
    local words
    read -ra words < <(grep -A 1 -x "$1" /run/printed | tail -n 1)
    [ "${words[0]:-}" = glustercli ] || fail "no command below $1"
    must "${words[@]:1}"
}
advised '.verdict == "too-little-data" and .command == null'
if ! short; then
    workload large
    advised '.workload == "large-files" and .verdict == "defaults"'
    workload prepare
    workload image
    advised '.workload == "vm-images" and .verdict == "defaults"'
fi
# By default, every lookup of a missing name reaches the bricks, however fast the steps run.
workload create missing missing
advised '.workload == "small-files" and .group == "metadata-cache" and .["missing-bricks"] == []'
must volume advise gv0 >/run/printed
cat /run/printed
run_printed "To apply:"
advised '.verdict == "already-applied" and .["applied-groups"] == ["metadata-cache"]'
run_printed "To undo:"
advised '.verdict == "apply-group"'
# A running brick ignores the removal of this option (GlusterFS server.c, `server_reconfigure`).
must volume set gv0 network.inode-lru-limit 16384

cli_on 1 volume profile gv0 stop || fail "profile stop"
exits 2 "profiling is not enabled" cli_on 1 volume profile gv0 info

# Each process writes its state dump on its own node.
cli_on 1 volume statedump gv0 inode fd -o json >/run/dumps || fail statedump
jq -re '.[] | select(.process == "'$B/a'") | "\(.node) \(.path)"' /run/dumps >/run/files
[ "$(wc -l </run/files)" = 2 ] || { cat /run/dumps; fail "not both bricks wrote their state"; }
while read -r node file; do on ${node#h} grep -q "^DUMP-END-TIME" "$file" </dev/null || fail "$node:$file is no whole dump"; done </run/files
exits 2 "unknown statedump section" cli_on 1 volume statedump gv0 everything

# Status details that the bricks report.
lines() { cli_on 1 volume status gv0 "$1" >/run/part || { cat /run/part; fail "status $1"; }; grep -c -- "$2" /run/part; }
[ "$(lines detail " yes .*rw")" = 2 ] || { cat /run/part; fail "status detail"; }
[ "$(lines sets "^gv0 *1 *2 *2 *1 *yes$")" = 1 ] || { cat /run/part; fail "status sets"; }
[ "$(lines connections " fuse ")" = 2 ] || { cat /run/part; fail "the mount is not connected to both bricks"; }
[ "$(lines client-list "^fuse *1$")" = 1 ] || { cat /run/part; fail "not one mount"; }
[ "$(lines mem "iB  *[0-9.]* [KM]iB$")" = 2 ] || { cat /run/part; fail "status mem"; }
[ "$(lines inode "^h.* [1-9][0-9]* .* 16384 ")" = 2 ] || { cat /run/part; fail "status inode"; }
[ "$(lines callpool "^h")" -ge 2 ] || { cat /run/part; fail "status callpool"; }
[ "$(lines tasks "^no tasks")" = 1 ] || { cat /run/part; fail "status tasks"; }
cli_on 1 volume stop gv0 -y >/dev/null || fail stop
exits 2 "is not started" cli_on 1 volume status gv0 mem
cli_on 1 volume status all mem >/dev/null || fail "a stopped volume is in the way of the others"
on 1 umount /run/mnt

# The profile is partial while a node is down.
must volume start gv0
must volume profile gv0 start
is_whole() { cli_on 1 volume advise gv0 -o json | jq -e '.["missing-bricks"] == []'; }
wait_for 30 "both profiles" is_whole || fail "a brick has no profile"
off 2
is_partial() { cli_on 1 volume advise gv0 | grep -A 1 "missing from 1 brick" | grep -q "h2:$B/a"; }
wait_for 60 "partial profile" is_partial || fail "not partial: $(cli_on 1 volume advise gv0 2>&1)"
boots 2
settle
say "done"
