# `wait --for healed` returns only after a full heal has run to its end, also if clients delete or move files meanwhile,
# or if the self-heal daemon or a brick restarts.
. Tests/e2e/node.sh
. Tests/e2e/cases
node_start

settled() {
    is_settled() { equal "index entries" "" "$(find "$B"/?/.glusterfs/indices/{xattrop,dirty} -printf '%f\n' | grep "$GFID")"; }
    eventually 30 is_settled
    is_connected() { [ "$(grep -c 'Connected, attached' "/var/log/glusterfs/glustershd-$V.log")" -ge 3 ]; }
    eventually 30 is_connected
}
# Brick c loses files without a trace in any index, so that only a full heal finds them. Listings are slow.
damaged() { # LAYOUT...
    local file
    create "$@" "$H"/{a,b,c}
    must volume set "$V" debug.delay-gen posix delay-gen.enable readdirp delay-gen.delay-percentage 100 \
        delay-gen.delay-duration "${DELAY:-100000}"
    start
    mkdir -p "$M"/{kept,gone}{1..20}"${BELOW:-}" && touch "$M"/file{1..20} || fail "cannot create files"
    echo data | tee "$M"/kept{1..20}"${BELOW:-}"/file || fail "cannot write"
    settled
    for file in "$B"/c/kept*"${BELOW:-}"/file; do find "$B/c" -samefile "$file" -print0 | xargs -0 rm; done
    equal "files on the damaged brick" 0 "$(restored)"
}
restored() { find "$B"/c/kept* -type f -size +0 | wc -l; }
begin() {
    must volume heal "$V" full
    has_begun() { [ -n "$(find "$B"/c/kept* -type f)" ]; }
    eventually 30 has_begun
}
has_healed() { cli task run heal; cli task run full-heal; cli wait volume "$V" --for healed --timeout 2; }
finish() {
    eventually 60 has_healed
    equal "files on the damaged brick" 20 "$(restored)"
}
have_crawls_ended() { [ "$(grep -c 'finished full sweep' "/var/log/glusterfs/glustershd-$V.log")" -ge 3 ]; }
names() { (cd "$B/$1" && find top* | sort | xargs); }
daemon() { pgrep -f "shd/$V .*process-name gd2-shd"; }
cancel() {
    must volume heal "$V" disable
    has_stopped() { ! daemon; }
    eventually 30 has_stopped
    must task run full-heal
}

survives_deletions() { # LAYOUT...
    damaged "$@"; begin
    rmdir "$M"/gone* && rm "$M"/file* || fail "cannot delete"
    eventually 60 have_crawls_ended
    equal "files on the damaged brick" 20 "$(restored)"
    finish
}
test_replica_with_deletions() { survives_deletions replica 3; }
test_disperse_with_deletions() { survives_deletions disperse 3 redundancy 1; }

# The crawl has already listed the directory into which the others move.
survives_moves() { # LAYOUT...
    local passed directory
    BELOW=/inner damaged "$@"; begin
    passed=$(find "$B"/c/kept* -type f | grep -o -m1 'kept[0-9]*/inner')
    for directory in kept{1..20}; do
        [ "$directory/inner" = "$passed" ] || mv "$M/$directory/inner" "$M/${passed%/*}/$directory" || fail "cannot move"
    done
    finish
}
test_replica_with_moves() { survives_moves replica 3; }
test_disperse_with_moves() { survives_moves disperse 3 redundancy 1; }

# A brick can deny that it has a file while a directory above it is renamed.
test_disperse_with_renames() {
    local renamer
    fragments() { find "$B/$1/top" -type f -size +0 | wc -l; }
    create disperse 3 redundancy 1 "$H"/{a,b,c}; start
    mkdir -p "$M"/top/{1..10} && echo data | tee "$M"/top/{1..10}/{1..30} || fail "cannot write"
    settled
    find "$B/c/top" -type f -delete; find "$B"/c/.glusterfs/?? -type f -links 1 -delete
    perl -e '($top, $other, $end) = @ARGV; rename $top, $other and rename $other, $top or die $! until -e $end' \
        "$M"/{top,other} "$B/enough" &
    renamer=$!
    must volume heal "$V" full
    isolated eventually 120 have_crawls_ended || { kill $renamer; fail "the crawls do not end"; }
    touch "$B/enough"; wait $renamer || fail "cannot rename"
    equal "fragments on the good bricks" "300 300" "$(fragments a) $(fragments b)"
    # The renames can make a file's heal fail, but gd2 must then say so.
    [ "$(fragments c)" = 300 ] || [ "$(cli wait volume "$V" --for healed --timeout 2 >&2; echo $?)" = 7 ] ||
        equal "fragments after the heal" 300 "$(fragments c)"
    cancel
}

test_disperse_drops_stale_names() {
    create disperse 3 redundancy 1 "$H"/{a,b,c}; start
    mkdir -p "$M"/top/{removed,moved,remade}/inner && touch "$M"/top/{deleted,renamed,replaced,linked} &&
        ln "$M"/top/{linked,link} && ln -s target "$M/top/moved/symbolic" && ln -s target "$M/top/moved/twice" &&
        ln "$M"/top/{moved/,}twice || fail "cannot write"
    settled
    must --yes volume reset-brick "$V" "$H/c" start force
    (cd "$M/top" && rm -r removed remade deleted link && mkdir remade && mv moved moved2 && mv renamed renamed2 &&
        echo data >new && mv new replaced) || fail "cannot change the files"
    must volume reset-brick "$V" "$H/c" commit
    has_caught_up() {
        has_healed && equal "names on the brick that was offline" "$(names a)" "$(names c)" &&
            equal "size of the replaced fragment" 512 "$(stat -c %s "$B/c/top/replaced")"
    }
    eventually 60 has_caught_up
}

# Brick c loses all names of one file and of a symbolic link, and one name of another file.
restores_hard_links() { # LAYOUT...
    local name
    create "$@" "$H"/{a,b,c}; start
    mkdir -p "$M"/top/{1,2} && echo data | tee "$M"/top/1/{all,one} && ln -s target "$M/top/1/symbolic" || fail "cannot write"
    for name in all one symbolic; do ln "$M"/top/{1/,2/other-}$name && ln "$M"/{top/1/,top-}$name || fail "cannot link"; done
    settled
    for name in all symbolic; do find "$B/c" -samefile "$B/c/top/1/$name" -print0 | xargs -0 rm; done
    rm "$B/c/top/2/other-one"
    must volume heal "$V" full
    eventually 60 has_healed
    equal "names on the damaged brick" "$(names a)" "$(names c)"
    equal "sizes" "$(stat -c %s "$B"/a/top-*)" "$(stat -c %s "$B"/c/top-*)"
}
test_replica_with_hard_links() { restores_hard_links replica 3; }
test_disperse_with_hard_links() { restores_hard_links disperse 3 redundancy 1; }

reports_long_paths() { # LAYOUT...
    local half
    half=$(printf '/%0250d' {1..9})
    BELOW=$half DELAY=1 damaged "$@"
    mv "$M/kept2" "$M/kept1$half" || fail "cannot move"
    must volume heal "$V" full
    eventually 60 have_crawls_ended
    refused "could not read or create some files" cli task run full-heal
    mv "$M/kept1$half/kept2" "$M" || fail "cannot move back"
    finish
}
test_replica_with_long_path() { reports_long_paths replica 3; }
test_disperse_with_long_path() { reports_long_paths disperse 3 redundancy 1; }

test_daemon_restarts() {
    damaged disperse 3 redundancy 1; begin
    kill -9 "$(daemon)"; node_kill gd2-brickd
    finish
}

test_brick_goes_offline() {
    DELAY=300000 damaged replica 3; begin
    refused "full heal has not finished" cli --yes volume reset-brick "$V" "$H/a" start force
    must --yes volume reset-brick "$V" "$H/c" start force --discard-data
    refused "bring .*/c back online" cli --yes volume replace-brick "$V" "$H/c" "$H/d" force
    eventually 60 have_crawls_ended
    prints "full heal of .*/a has not finished" cli volume heal "$V" info
    must volume reset-brick "$V" "$H/c" commit
    finish
}

test_brick_refuses_files() {
    disk ext4 300M "$B/disk"; mkdir "$B"/{disk/c,c}; mount --bind "$B/disk/c" "$B/c" || fail mount
    DELAY=1 damaged disperse 3 redundancy 1
    chattr +i "$B"/c/kept* || fail chattr
    must volume heal "$V" full
    eventually 60 have_crawls_ended
    refused "could not read or create some files" cli task run full-heal
    prints "full heal of .* has not finished" cli volume heal "$V" info
    refused "full heal has not finished" cli --yes volume replace-brick "$V" "$H/a" "$H/d" force
    chattr -i "$B"/c/kept* || fail chattr
    finish
    must task run full-heal
}

test_replica_refuses_a_link() {
    disk ext4 300M "$B/disk"; mkdir "$B"/{disk/c,c}; mount --bind "$B/disk/c" "$B/c" || fail mount
    create replica 3 "$H"/{a,b,c}; start
    mkdir -p "$M"/top/{1,2} && touch "$M/top/1/file" && ln "$M"/top/{1/file,2/link} || fail "cannot write"
    settled
    rm "$B/c/top/2/link" && chattr +i "$B/c/top/2" || fail chattr
    must volume heal "$V" full
    eventually 60 have_crawls_ended
    refused "could not read or create some files" cli task run full-heal
    chattr -i "$B/c/top/2" || fail chattr
    eventually 60 has_healed
    equal "names on the damaged brick" "$(names a)" "$(names c)"
}

test_directory_without_gfid() {
    mkdir -p "$B"/{a,b,c}/lost+found
    DELAY=1 damaged disperse 3 redundancy 1; begin; finish
}

test_cancel() {
    damaged replica 3; begin
    cancel
    must volume heal "$V" enable
    omits full-heal cli volume heal "$V" info -o json
}

# The restored store does not have the volume until it is attached.
test_store_is_restored() {
    local snapshot
    snapshot=$(cli cluster snapshot save -o json | jq -er .name) || fail "cannot save the store"
    DELAY=900000 damaged replica 3; begin; umount "$M"
    cli cluster snapshot restore "$snapshot" --yes || [ $? = 7 ] || fail "cannot restore the store"
    eventually 60 takes_changes; settle
    eventually 20 exits 1 "STORE_BEHIND volume $V" cli doctor
    must task run full-heal
    must volume attach "$V"
    must volume set "$V" delay-gen.delay-duration 100000
    finish
}

short && CASES=${CASES:-deletions|disperse_with_(moves|hard)|stale|daemon|refuses_files}
run_cases
