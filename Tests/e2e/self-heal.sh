# The self-heal daemon heals a brick that was offline during writes, and a crashed brick is restarted. A brick whose
# directory is missing is reported, not restarted in a loop. A new brick of an idle volume heals without waiting 600 s
# for GlusterFS's next crawl.
. Tests/e2e/node.sh
node_start
mkdir -p /run/bricks/b1 /run/bricks/b2 /run/bricks/b3 /run/mnt
cli volume create gv0 replica 3 localhost:/run/bricks/b{1,2,3} force || fail create
cli volume start gv0 || fail start
mount -t glusterfs 127.0.0.1:/gv0 /run/mnt || fail mount
pid_of() { cli volume status gv0 -o json | jq -r ".[] | select(.info.path == \"$1\") | .pid"; }
first=$(pid_of /run/bricks/b1)
node_hold gd2-brickd
kill -9 "$first"
echo healed >/run/mnt/f || fail "write with a brick down"
ln -s f /run/mnt/link && chown -h 1234 /run/mnt/link || fail "link with a brick down"
[ ! -e /run/bricks/b1/f ] || fail "the brick is not down"
node_release gd2-brickd
healed() { [ "$(cat /run/bricks/b1/f)" = healed ]; }
wait_for 60 "heal" healed || { tail -n 20 /var/log/glusterfs/glustershd-gv0.log; fail "not healed"; }
pending() { cli volume heal gv0 info summary -o json | jq '[.[]["total-entries"]] | if min < 0 then -1 else add end'; }
all_healed() { [ "$(pending)" = 0 ]; }
wait_for 60 "nothing pending" after_task heal all_healed || { cli volume heal gv0 info summary; fail "entries stay"; }
equal "the link's owner" 1234 "$(stat -c %u /run/bricks/b1/link)"
say "healed"

say "what waits has a name"
cli volume set gv0 cluster.self-heal-daemon off || fail "daemon off"
mkdir -p /run/mnt/a/b
node_hold gd2-brickd
kill -9 "$(pid_of /run/bricks/b2)"
echo x >/run/mnt/a/b/file && echo x >/run/mnt/a/b/$'two\nlines' && echo more >>/run/mnt/f || fail "write with a brick down"
node_release gd2-brickd
listed() { cli volume heal gv0 info >/run/info; for name in /f /a/b /a/b/file '/a/b/two\nlines'; do [ "$(grep -cxF "$name" /run/info)" = 2 ] || return 1; done; }
wait_for 20 "names" listed || { cat /run/info; fail "heal info lacks names"; }
[ "$(cli volume heal gv0 info -o json | jq '[.[]."file-gfid" | length] | add')" = 8 ] || fail "$(cli volume heal gv0 info -o json)"
cli volume set gv0 cluster.self-heal-daemon on || fail "daemon on"
wait_for 60 "nothing pending" all_healed || { cli volume heal gv0 info; fail "entries stay"; }
cli volume heal gv0 info | grep -A2 "^Brick" | grep -q "^Number of entries: 0" || fail "$(cli volume heal gv0 info)"

say "replace-brick on an idle volume"
wait_for 30 "the client" connected_to_all /run/mnt || fail "the client does not reconnect"
for d in 1 2 3; do mkdir -p /run/mnt/d$d/e; for f in $(seq 30); do echo "$d $f" >/run/mnt/d$d/e/f$f; done; done
touch -d @1000000000 /run/mnt /run/mnt/d1 /run/mnt/d1/e/f1 || fail touch
umount /run/mnt
mkdir /run/bricks/b4
cli volume replace-brick gv0 localhost:/run/bricks/b3 localhost:/run/bricks/b4 force --yes || fail replace-brick
sums() { (cd "$1" && find . -path ./.glusterfs -prune -o -type f -print0 | sort -z | xargs -0 -r sha256sum); }
filled() { alike "$(sums /run/bricks/b1)" "$(sums /run/bricks/b4)"; }
wait_for 150 "the new brick" after_task heal filled || { cli volume heal gv0 info summary; tail -n 20 /var/log/glusterfs/glustershd-gv0.log; fail "the new brick is not filled"; }
wait_for 60 "nothing pending" all_healed || { cli volume heal gv0 info summary; fail "entries stay"; }
# A heal restores times, but must not give the root random ones (packaging/heal-guard).
# With GlusterFS 10, the uninitialized memory often has the right times, so also check for the library.
grep -q libgd2-heal "/proc/$(pgrep -nf 'process-name gd2-shd')/maps" || fail "the self-heal daemon has no guard"
mtime() { echo $((16#$(getfattr --absolute-names --only-values -n trusted.glusterfs.mdata "$1" | xxd -p -s 25 -l 8))); }
for path in /run/bricks/b{1,2,4}/{,d1,d1/e/f1}; do equal "the mtime of $path" 1000000000 "$(mtime "$path")"; done
equal "the mtime of the healed file on disk" 1000000000 "$(stat -c %Y /run/bricks/b4/d1/e/f1)"
exits 6 "b3 .*\(is not empty\|contains files\)" cli volume replace-brick gv0 localhost:/run/bricks/b4 localhost:/run/bricks/b3 force --yes
mount -t glusterfs 127.0.0.1:/gv0 /run/mnt || fail mount

kill -9 "$(pid_of /run/bricks/b2)"
wait_for 20 "restart" online gv0 || { cli volume status gv0; tail -n 30 "$RUN/gd2-brickd.log"; tail -n 15 /var/log/glusterfs/bricks/run-bricks-b2.log; fail "a crashed brick was not started again"; }
mv /run/bricks/b4 /run/bricks/gone
kill -9 "$(pid_of /run/bricks/b4)"
reported() { cli volume status gv0 | grep -q '/run/bricks/b4 .*no .*check that its disk is mounted'; }
wait_for 20 "report" reported || { cli volume status gv0; fail "a missing directory is not reported"; }
mv /run/bricks/gone /run/bricks/b4
cli volume start gv0 force || fail "start force"
wait_for 20 "all bricks" online gv0 || fail "start force did not bring the brick back"
umount /run/mnt

say "a brick restarts with interrupted writes, and a client has not reconnected to it"
B=/run/bricks/c
cli volume create gv1 replica 3 localhost:"$B"{1,2,3} force --create-brick-dir || fail create
cli volume start gv1 || fail start
mount -t glusterfs 127.0.0.1:/gv1 /run/mnt && head -c 128M /dev/urandom >/run/mnt/busy && echo old >/run/mnt/idle && umount /run/mnt || fail write
is_clean() { ! compgen -G "$B?/.glusterfs/indices/*dirty/????????-*"; }
wait_for 60 "the end of the writes" is_clean || fail "files stay dirty"
# Leaves the state of a brick that died before the client's delayed post-op.
mark_dirty() { # BRICK FILE
    local id
    id=$(getfattr --absolute-names --only-values -n trusted.gfid "$1/$2" | xxd -p | sed -E 's/(.{8})(.{4})(.{4})(.{4})/\1-\2-\3-\4-/')
    setfattr -n trusted.afr.dirty -v 0x000000010000000000000000 "$1/$2" && : >"$1/.glusterfs/indices/dirty/$id" || fail "cannot mark $2"
}
dirty_mark() { getfattr --absolute-names --only-values -n trusted.afr.dirty "$1" | xxd -p; }
crash() { # BRICK...
    local brick pids
    pids=$(cli volume status gv1 -o json | jq '.[] | select(.info.path | IN($ARGS.positional[])) | .pid' --args "$@") || fail status
    node_hold gd2-brickd
    kill -9 $pids
    for brick in "$@"; do mark_dirty "$brick" busy; mark_dirty "$brick" idle; done
}
connections() { grep -c 'Connected.*gv1-client-2' /var/log/glusterfs/glustershd-gv1.log; }
reconnected() { [ "$(connections)" -gt "$1" ]; }
write_as_third_returns() { # TEXT COMMAND...
    local before copy
    glusterfs -s 127.0.0.1 --volfile-id=gv1 --xlator-option=gv1-client-2.remote-port=1 /run/mnt && test -e /run/mnt/busy || fail mount
    before=$(connections)
    "${@:2}"
    wait_for 30 "the self-heal daemon" reconnected "$before" || fail "the self-heal daemon does not reconnect"
    node_hold gd2-brickd
    echo "$1" | dd of=/run/mnt/busy bs=1M seek=127 conv=notrunc,fsync status=none && umount /run/mnt || fail write
    node_release gd2-brickd
    wait_for 60 "all bricks" online gv1 || fail "the brick is not adopted"
    cli wait volume gv1 --for healed --timeout $((60 * PATIENCE)) || fail "not healed"
    for copy in "$B"{1,2,3}; do
        equal "the write on $copy" "$(echo "$1" | xxd -p)" "$(xxd -p -s $((127 << 20)) -l $((${#1} + 1)) "$copy/busy")"
        equal "the idle file's mark" 000000000000000000000000 "$(dirty_mark "$copy/idle")"
    done
    wait_for 20 "an empty index" is_clean || fail "a healed file stays in the index"
}
crash "${B}3"
write_as_third_returns first node_release gd2-brickd
if ! short; then
    say "the third brick returns long after a power failure"
    control=$(pid_of /run/bricks/b1)
    crash "$B"{1,2,3}
    # This brick restarts together with the others, but its set is complete. Its heal shows that the delay has passed.
    kill -9 "$control"
    mark_dirty /run/bricks/b1 f
    mv "${B}3" "$B.away"
    node_release gd2-brickd
    two_online() { cli volume status gv1 -o json | jq -e '[.[] | select(.online)] | length == 2'; }
    wait_for 30 "two bricks" two_online || fail "the bricks do not start"
    control_healed() { [ "$(dirty_mark /run/bricks/b1/f)" = 000000000000000000000000 ]; }
    wait_for 60 "the complete set" control_healed || fail "an interrupted write is not healed"
    mkdir /run/called && ln -s "$BIN/glustercli" /run/called/gluster
    /run/called/gluster volume heal gv1 info | grep -x "Number of entries: 2" || fail "heal info hides the held writes"
    third_returns() { mv "$B.away" "${B}3" && cli volume start gv1 force || fail "start force"; }
    write_as_third_returns second third_returns
fi

say "a brick restarts while a client keeps writing a file"
# Without an accusation, the client would read old data from the brick.
cli volume create gv2 replica 3 localhost:/run/bricks/d{1,2,3} force --create-brick-dir || fail create
cli volume set gv2 features.shard on features.shard-block-size 4MB && cli volume start gv2 || fail start
mount -t glusterfs 127.0.0.1:/gv2 /run/mnt && head -c 5M /dev/zero >/run/mnt/sharded && : >/run/mnt/plain || fail write
# Overwriting these files changes neither their size nor their mtime.
truncate -s 8 /run/mnt/future{0..7} && touch -m -d tomorrow /run/mnt/future{0..7} || fail touch
cli volume set gv2 cluster.self-heal-daemon off || fail "daemon off"
python3 - <<'PY' &
import os
import time

files = {os.open("/run/mnt/plain", os.O_WRONLY | os.O_SYNC): 0, os.open("/run/mnt/sharded", os.O_WRONLY | os.O_SYNC): 4 << 20}
files |= {os.open(f"/run/mnt/future{number}", os.O_WRONLY | os.O_SYNC): 0 for number in range(8)}
while not os.path.exists("/run/enough"):
    for file, offset in files.items():
        os.pwrite(file, os.urandom(8), offset)
    time.sleep(0.05)
PY
writer=$!
busy=(plain future{0..7} "$(cd /run/bricks/d2 && echo .shard/*.1)")
is_written() { for name in "${busy[@]}"; do [ "$(dirty_mark "/run/bricks/d1/$name")" = 000000010000000000000000 ] || return; done; }
wait_for 20 "the writes" is_written || fail "the files are not being written"
pid=$(cli volume status gv2 -o json | jq '.[0].pid') || fail status
node_hold gd2-brickd
kill -9 "$pid"
is_behind() { for name in "${busy[@]}"; do [ "$(cksum <"/run/bricks/d1/$name")" != "$(cksum <"/run/bricks/d2/$name")" ] || return; done; }
wait_for 20 "missed writes" is_behind || fail "the client does not go on"
node_release gd2-brickd
has_started() { pgrep -f -- '--brick-name /run/bricks/d1 '; }
wait_for 20 "the brick" has_started || fail "the brick does not start"
for name in "${busy[@]}"; do
    getfattr -n trusted.afr.gv2-client-0 -e hex "/run/bricks/d2/$name" | grep -E '=0x0{0,7}[1-9a-f]' || fail "the brick returns unaccused on $name"
done
touch /run/enough
wait $writer && umount /run/mnt || fail "the writer has failed"
node_stop
say "done"
