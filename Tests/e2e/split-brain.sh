# Files that clients change on both sides of a network partition are listed as split brain, and heal from the chosen replica.
# The cluster has three nodes, and the replica 2 volume is on two of them.
. Tests/e2e/nodes.sh
export REST_FLAGS="--set convergence-seconds=40"
cluster_start 3

B=/run/bricks
heal() { cli_on 3 volume heal gv0 "$@"; }

cli_on 3 volume create gv0 replica 2 h1:$B/a h2:$B/a force --create-brick-dir || fail create
exits 6 "is not started" heal info split-brain
for option in "network.ping-timeout 2" "cluster.quorum-type none" "performance.write-behind off" "cluster.self-heal-daemon off"; do
    cli_on 3 volume set gv0 $option || fail "set $option"
done
cli_on 3 volume start gv0 || fail start
for i in 1 2; do on $i bash -c "mkdir -p /run/mnt; mount -t glusterfs h$i:/gv0 /run/mnt" || fail "mount on h$i"; done
on 1 bash -c 'cd /run/mnt && mkdir d merged && for f in time size mode "two words" d/e; do echo old >"$f"; done' || fail write

say "clients change files apart"
cut 2
for i in 1 2; do
    on $i bash -c "cd /run/mnt && ls >/dev/null && for f in time size 'two words' d/e; do echo of h$i >>\"\$f\"; done && chmod 60$i mode && echo h$i >d/same && touch merged/h$i" ||
        fail "h$i cannot write"
done
on 1 bash -c 'echo more >>/run/mnt/size'
on 2 touch -d 2040-01-01 /run/mnt/time
mend 2
listed() { heal info split-brain 2>/dev/null | grep -c '^/' | grep -qx 14; }
wait_for 60 "split brains" listed || { heal info split-brain; heal info; fail "not all are listed"; }
heal info >/run/info 2>/run/notes
cat /run/info /run/notes
grep -qx "/two words - Is in split-brain" /run/info || fail "info does not tell it"
grep -q "mode: the file's owner, mode or attributes changed on each replica .*to choose which copy to keep" /run/notes || fail "no reason"
grep -q "conflicting files at /d/same" /run/notes || fail "no reason for the folder"
heal info summary | grep -qx "Number of entries in split-brain: 7" || fail "the summary does not count them"

say "each copy is chosen"
exits 2 "starts with /" heal split-brain latest-mtime time
exits 2 "followed by latest-mtime" heal split-brain newest /time
exits 5 "its bricks are" heal split-brain source-brick h3:$B/a /time
exits 6 "source-brick" heal split-brain latest-mtime /mode
exits 6 "No such file" heal split-brain bigger-file /none
heal split-brain latest-mtime /time --dry-run | grep -q "/time would be healed from the most recently modified copy, overwriting" || fail "dry run"
chosen() { # FILE TEXT ARGS...
    local file=$1 text=$2; shift 2
    heal split-brain "$@" || fail "heal split-brain $*"
    for i in 1 2; do on $i bash -c "tail -n 1 '$B/a$file'" | grep -qx "$text" || { on $i cat "$B/a$file"; fail "$file on h$i is another copy"; }; done
}
chosen /time "of h2" latest-mtime /time
chosen /size more bigger-file /size
chosen "/two words" "of h2" source-brick h2:$B/a "/two words"
heal split-brain source-brick h1:$B/a /mode || fail mode
for i in 1 2; do [ "$(on $i stat -c %a $B/a/mode)" = 601 ] || fail "mode on h$i is of another copy"; done
heal split-brain source-brick H2:$B/a /d/same || fail "/d/same"
# Without packaging/heal-guard, GlusterFS 11 gives a merged directory random times.
heal split-brain source-brick h1:$B/a /merged || fail "/merged"
for i in 1 2; do
    equal "the merged files on h$i" "h1 h2" "$(on $i ls $B/a/merged | xargs)"
    mtime=$((16#$(on $i getfattr --absolute-names --only-values -n trusted.glusterfs.mdata $B/a/merged | xxd -p -s 25 -l 8)))
    [ $((EPOCHSECONDS - mtime)) -ge 0 ] && [ $((EPOCHSECONDS - mtime)) -lt 3600 ] || fail "/merged on h$i has the mtime $mtime"
done

say "the rest from one brick"
cli_on 3 volume set gv0 cluster.self-heal-daemon on || fail "self-heal daemon"
heal split-brain source-brick h1:$B/a || fail "all files"
wait_for 60 healed is_healed gv0 || { heal info; fail "something is left"; }
for i in 1 2; do
    [ "$(on $i cat /run/mnt/d/e)" = "old
of h1" ] || fail "d/e on h$i"
    [ "$(on $i cat /run/mnt/d/same)" = h2 ] || fail "d/same on h$i"
done
heal info split-brain | grep -c "entries in split-brain: 0" | grep -qx 2 || fail "some are still listed"

end_if_short
say "why files wait"
off 2
on 1 bash -c 'echo more >>/run/mnt/time' || fail "no write"
awaited() { heal info 2>&1 | grep -q "note: /time: a brick that stores this file or directory is offline (.*:$B/a"; }
wait_for 60 reason awaited || { heal info; fail "no reason"; }
boots 2
wait_for 60 healed is_healed gv0 || { heal info; fail "something is left"; }
