# Drains and removes bricks of each layout while a client reads and writes, without errors or lost or duplicated files.
# Also covers reducing the replica count, and invalid requests.
. Tests/e2e/node.sh
node_start
B=/run/bricks
mkdir -p /run/mnt
bricks() { # NAME FROM TO
    local i
    for i in $(seq "$2" "$3"); do mkdir -p "$B/$1-$i"; printf 'localhost:%s/%s-%s ' "$B" "$1" "$i"; done
}
sums() { (cd /run/mnt && find . -type f ! -name 'now*' -print0 | sort -z | xargs -0 sha256sum); }
state() { [ "$(cli volume remove-brick "$1" status -o json | jq -r .state)" = "$2" ]; }
emptied() { wait_for 90 "the removal" state "$1" completed || { cli volume remove-brick "$1" status; fail "$1: the bricks are not emptied"; }; }
shrinks() { # NAME BRICKS-PER-SET ARGS...: removes the middle one of three sets
    local name=$1 size=$2 before writer; shift 2
    say "$name: $*"
    cli volume create "$name" "$@" $(bricks "$name" 1 $((3 * size))) force && cli volume start "$name" || fail "$name: create"
    mount -t glusterfs "127.0.0.1:/$name" /run/mnt || fail "$name: mount"
    for d in 1 2 3 4; do mkdir /run/mnt/d$d; for f in $(seq "$(short && echo 8 || echo 30)"); do head -c $((RANDOM + 1)) /dev/urandom >/run/mnt/d$d/f$f || fail write; done; done
    ln /run/mnt/d1/f1 /run/mnt/d2/hard; ln -s f1 /run/mnt/d1/soft
    before=$(sums)
    rm -f /run/stop /run/failed
    while [ ! -e /run/stop ]; do
        n=$((RANDOM % 50)); { echo $n >/run/mnt/now$n && [ "$(cat /run/mnt/now$n)" = $n ] && sha256sum /run/mnt/d2/f1 && mkdir /run/mnt/d4/sub && rmdir /run/mnt/d4/sub; } >/dev/null 2>>/run/failed
        ! short || sleep 0.1
    done & writer=$!
    local middle; middle=$(bricks "$name" $((size + 1)) $((2 * size)))
    exits 6 "have not been migrated; migrate them first" cli volume remove-brick "$name" $middle commit --yes
    cli volume remove-brick "$name" $middle start || fail "$name: start"
    emptied "$name"
    exits 6 "commit or stop it first" cli volume remove-brick "$name" $(bricks "$name" 1 "$size") start --yes
    cli volume remove-brick "$name" $middle commit || fail "$name: commit"
    [ "$(cli volume status "$name" -o json | jq 'map(select(.online)) | length')" = $((2 * size)) ] || fail "$name: not all bricks are online"
    exits 5 "are being removed" cli volume remove-brick "$name" status --yes
    touch /run/stop; wait "$writer"
    [ ! -s /run/failed ] || { sort /run/failed | uniq -c | sort -rn | head; fail "$name: the client had an error"; }
    [ "$(sums)" = "$before" ] && [ "$(readlink /run/mnt/d1/soft)" = f1 ] || { diff <(sums) <(echo "$before"); fail "$name: files differ"; }
    umount /run/mnt
    mount -t glusterfs "127.0.0.1:/$name" /run/mnt || fail "$name: second mount"
    [ "$(sums)" = "$before" ] || fail "$name: files differ after a new mount"
    [ "$(ls /run/mnt/now* | wc -l)" = "$(ls /run/mnt/now* | sort -u | wc -l)" ] || fail "$name: a file is there twice"
    umount /run/mnt
    [ -z "$(getfattr -d -m trusted.glusterfs.volume-id $B/"$name"-$((size + 1)) 2>/dev/null)" ] || fail "$name: a removed brick keeps its mark"
}
shrinks dist 1
shrinks rep 3 replica 3
short || shrinks disp 3 disperse 3 redundancy 1

say "a file that came late is seen, and moves too"
cli volume remove-brick dist $(bricks dist 3 3) start && emptied dist || fail "start again"
mount -t glusterfs 127.0.0.1:/dist /run/mnt || fail mount
late=$B/dist-3/d1/late id=$(cat /proc/sys/kernel/random/uuid)
handles=$B/dist-3/.glusterfs/${id:0:2}/${id:2:2}
echo late >"$late" && setfattr -n trusted.gfid -v "0x${id//-/}" "$late" && mkdir -p "$handles" && ln "$late" "$handles/$id" || fail late
exits 6 "still contain files, such as .*:/d1/late" cli volume remove-brick dist $(bricks dist 3 3) commit --yes
cli volume remove-brick dist $(bricks dist 3 3) start --dry-run | grep "would be migrated to other bricks" || fail "dry run"
cli volume remove-brick dist $(bricks dist 3 3) start && emptied dist || fail "third start"
[ "$(cat /run/mnt/d1/late)" = late ] && [ ! -e "$late" ] || fail "the late file did not move"
cli volume add-brick dist $(bricks dist 4 4) force 2>&1 | grep "commit or stop the removal first" || fail "add-brick meanwhile"
exits 6 "dist-3 is being removed; commit or stop" cli volume remove-brick dist $(bricks dist 1 1) force --yes
cli volume remove-brick dist stop || fail stop
exits 5 "are being removed" cli volume remove-brick dist stop --yes
exits 6 "have not been migrated" cli volume remove-brick dist $(bricks dist 3 3) commit --yes
cli volume add-brick dist $(bricks dist 4 4) force || fail "add-brick after a stop"
said=$(cli volume remove-brick dist $(bricks dist 3 4) force 2>&1 <<<n)
grep -q "nothing was changed" <<<"$said" || fail "force without confirmation: $said"
cli volume remove-brick dist $(bricks dist 3 4) force --yes || fail force
umount /run/mnt

say "fewer copies"
mount -t glusterfs 127.0.0.1:/rep /run/mnt || fail mount
before=$(sums)
exits 2 'use "commit" instead of "start"' cli volume remove-brick rep replica 2 $(bricks rep 1 1) $(bricks rep 7 7) start --yes
cli volume remove-brick rep replica 2 $(bricks rep 1 1) $(bricks rep 7 7) force --dry-run | grep "would be removed from volume" || fail "dry run"
cli volume remove-brick rep replica 2 $(bricks rep 1 1) $(bricks rep 7 7) commit || fail "replica 2"
echo two >/run/mnt/two && [ "$(sums | grep -v /two)" = "$before" ] || fail "files differ with two copies"
cli volume reset-brick rep $(bricks rep 8 8) start || fail "the other copy does not stop"
exits 6 "cannot remove" cli volume remove-brick rep replica 1 $(bricks rep 2 2) $(bricks rep 9 9) commit
cli volume reset-brick rep $(bricks rep 8 8) stop || fail "the other copy does not come back"
healed() { cli volume remove-brick rep replica 1 $(bricks rep 2 2) $(bricks rep 9 9) commit; }
wait_for 60 "one copy" healed || fail "$(healed 2>&1)"
cli volume info rep | grep -q "^Type: Distribute$" || fail "$(cli volume info rep)"
no_match "client-io-threads\|granular" cli volume info rep || fail "options of copies stay"
[ "$(cat /run/mnt/two)" = two ] && [ "$(sums | grep -v /two)" = "$before" ] || fail "files differ with one copy"
umount /run/mnt
say "done"
