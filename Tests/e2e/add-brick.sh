# Adding bricks to each type of volume while a client writes causes no errors and loses no files. New directories use
# the new bricks, also after a remount. Invalid requests are rejected.
. Tests/e2e/node.sh
node_start
B=/run/bricks
bricks() { # NAME FROM TO
    local i
    for i in $(seq "$2" "$3"); do mkdir -p "$B/$1-$i"; printf 'localhost:%s/%s-%s ' "$B" "$1" "$i"; done
}
sums() { (cd /run/mnt && find . -type f ! -name now -print0 | sort -z | xargs -0 sha256sum); }
write_files() { # DIRECTORY
    mkdir -p "/run/mnt/$1" || return
    for i in $(seq 40); do echo "$1 $i" >"/run/mnt/$1/file$i" || return; done
}
holds() { compgen -G "$1/$2/file*" >/dev/null; } # BRICK DIRECTORY
grows() { # NAME BRICKS ARGS...: doubles the number of bricks
    local name=$1 count=$2 before writer; shift 2
    say "$name: $*"
    cli volume create "$name" "$@" $(bricks "$name" 1 "$count") force || fail "$name: create"
    cli volume start "$name" || fail "$name: start"
    mkdir -p /run/mnt
    mount -t glusterfs "127.0.0.1:/$name" /run/mnt || fail "$name: mount"
    write_files old || fail "$name: write"
    for i in $(seq 10); do mkdir /run/mnt/dir$i && echo $i >/run/mnt/dir$i/file || fail "$name: write"; done
    chown 0:1234 /run/mnt && chmod 2775 /run/mnt || fail "$name: chmod"
    before=$(sums)
    rm -f /run/stop /run/failed
    while [ ! -e /run/stop ]; do
        { date +%N >/run/mnt/now && cat /run/mnt/now >/dev/null && count=$(ls /run/mnt/old | wc -l); } 2>>/run/failed || break
        # GlusterFS may omit files from a listing that is open while the client switches volfiles. The next one is complete.
        [ "$count" = 40 ] || count=$(ls /run/mnt/old | wc -l)
        [ "$count" = 40 ] || { echo "$count of 40 files are listed" >>/run/failed; break; }
    done & writer=$!
    cli volume add-brick "$name" $(bricks "$name" $((count + 1)) $((2 * count))) force || fail "$name: add-brick"
    online "$name" $((2 * count)) || { cli volume status "$name"; fail "$name: not all bricks are online"; }
    # The client has loaded the new bricks once its new files appear on them.
    reached() { rm -rf "/run/mnt/new" && write_files new && holds "$B/$name-$((count + 1))" new; }
    wait_for 30 "new bricks" reached || fail "$name: new directories do not use the new bricks"
    touch /run/stop; wait "$writer"
    [ ! -s /run/failed ] || fail "$name: the client had an error: $(cat /run/failed)"
    [ "$(sums | grep -v /new/)" = "$before" ] || fail "$name: files differ"
    umount /run/mnt
    mount -t glusterfs "127.0.0.1:/$name" /run/mnt || fail "$name: second mount"
    [ "$(sums | grep -v /new/)" = "$before" ] && [ "$(ls /run/mnt/new | wc -l)" = 40 ] || fail "$name: files differ after a new mount"
    [ "$(stat -c '%u:%g %a' /run/mnt)" = "0:1234 2775" ] || fail "$name: the root is now $(stat -c '%u:%g %a' /run/mnt)"
    umount /run/mnt
}
grows dist 2
grows rep 3 replica 3
short || grows arb 3 replica 3 arbiter 1
short || grows disp 3 disperse 3 redundancy 1
say "what is refused, and changes nothing"
before=$(cli volume info -o json)
exits 6 "overlaps with brick $B/dist-1 of volume dist" cli volume add-brick rep localhost:$B/dist-1 $(bricks no 1 2) force
exits 5 "volume none does not exist" cli volume add-brick none $(bricks no 1 1)
exits 2 "does not exist" cli volume add-brick dist localhost:$B/none --allow-root-dir
[ "$(cli volume info -o json)" = "$before" ] || fail "a refused change changed something"
[ -z "$(getfattr -d -m trusted.glusterfs.volume-id $B/no-* 2>/dev/null)" ] || fail "a refused brick is marked"
say "a dry run"
cli volume add-brick dist $(bricks no 1 1) --allow-root-dir --dry-run | grep "would become a brick of dist" || fail "dry run"
