# A worker that has fallen behind leaves each file at the secondary with its current name and contents.
. Tests/e2e/geo-site

# Each file gets its first name back after it has migrated, so the two renames are in the changelogs of different sets.
moved_back() {
    local i
    mkdir -p "$M/moved/work" || fail "cannot create the directory"
    for i in {1..20}; do echo old >"$M/moved/$i" && mv "$M/moved/$i" "$M/moved/work/$i.new" || fail "cannot write"; done
    rebalanced start force
    for i in {1..20}; do mv "$M/moved/work/$i.new" "$M/moved/$i" || fail "cannot rename"; done
    rmdir "$M/moved/work" || fail "cannot delete the directory"
}
published_three_times() {
    local i
    for i in 1 2 3; do
        mkdir -p "$M/moved/"{next/sub,current} && echo $i >"$M/moved/next/sub/file.new" && rm -rf "$M/moved/previous" &&
            mv "$M/moved/"{current,previous} && mv "$M/moved/"{next,current} || fail "cannot publish"
        eventually 30 has_closed_changelogs
    done
}
# As above, but another file has the name in between, and the rename replaces it.
rolled_back() {
    local i
    mkdir -p "$M/moved/work" || fail "cannot create the directory"
    for i in {1..40}; do
        echo old >"$M/moved/$i" && mv "$M/moved/$i" "$M/moved/work/$i.new" && echo trial >"$M/moved/$i" || fail "cannot write"
    done
    rebalanced start force
    for i in {1..40}; do mv "$M/moved/work/$i.new" "$M/moved/$i" || fail "cannot rename"; done
    rmdir "$M/moved/work" || fail "cannot delete the directory"
}
copied_versions() {
    local name
    mkdir -p "$M/moved/work" || fail "cannot create the directory"
    for name in "$M"/moved/{1..20}{,.current,.previous}; do echo "$name" >"$name" || fail "cannot write"; done
    eventually 90 is_same
}
# The other worker removes the old name of each rename first: it deletes its directory, or gives the name to a new file.
replaced_by_renames() {
    local i
    for i in {1..20}; do
        echo new >"$M/moved/work/$i.new" && mv "$M/moved/work/$i.new" "$M/moved/$i" && mv "$M/moved/$i".{current,previous} &&
            echo new >"$M/moved/$i.new" && mv "$M/moved/$i".{new,current} || fail "cannot replace the files"
    done
    rmdir "$M/moved/work" || fail "cannot delete the directory"
}
# The second set's worker finds the secondary in the state that the first set's worker has left.
lagging_set() { # COMMAND [PREPARATION]
    volumes "$H"/{a,b}; write old; session
    eventually 90 is_copied old; eventually 90 has_crawled
    "${2:-true}"
    WORKER=$(crawling_workers b) && kill -STOP $WORKER || fail "cannot suspend the worker"
    "$1"
    mkdir "$M/marker" && touch "$M/marker/"{1..20} || fail "cannot write"
    eventually 90 compgen -G "$B/copy/brick/marker/*"
    kill -KILL $WORKER
    write later; eventually 120 is_copied later
    eventually 90 is_same
}
test_lagging_set_with_files_moved_back() { lagging_set moved_back; }
test_lagging_set_with_files_rolled_back() { lagging_set rolled_back; }
test_lagging_set_with_replaced_files() { lagging_set replaced_by_renames copied_versions; }
test_lagging_set_with_reused_directory_names() { lagging_set published_three_times; }

mount_without() { # BRICK [OPTION]
    mkdir -p "$B/away" && glusterfs -s localhost --volfile-id="$V" "${@:2}" \
        --xlator-option="$V-client-$(tr abc 012 <<<"${1##*/}").remote-port=1" "$B/away" || fail "cannot mount"
}
is_unlinked() { ! compgen -G "$B/?/.glusterfs/unlink/*"; }
# The brick of the first set's worker misses the migration, and still has its copies when that worker catches up.
missed_migration() { # LAYOUT...
    local i brick away=$B/away migrated=()
    volumes "$@" "$H"/{a,b,c,d,e,f}
    must volume heal "$V" disable
    session; copied_versions; eventually 90 has_crawled
    WORKER=$(crawling_workers '[abc]') && kill -STOP $WORKER || fail "cannot suspend the worker"
    brick=$(brick_of "$WORKER")
    for i in {1..20}; do mv "$M/moved/$i" "$M/moved/work/$i.new" || fail "cannot rename"; done
    mount_without "$brick" --client-pid=-3
    for i in {1..20}; do
        if [ -s "$brick/moved/work/$i.new" ] && setfattr -n trusted.distribute.migrate-data -v force "$away/moved/work/$i.new"; then
            migrated+=("$i")
        else
            mv "$M/moved/work/$i.new" "$M/moved/$i" || fail "cannot rename"
        fi
    done
    eventually 30 is_unlinked
    umount "$away"; mount_without "$brick"
    for i in "${migrated[@]}"; do mv "$away/moved/work/$i.new" "$away/moved/$i" || fail "cannot rename"; done
    umount "$away"
    [ ${#migrated[@]} -gt 0 ] || fail "no file has left the first set"
    mkdir "$M/marker" && touch "$M/marker/"{1..20} || fail "cannot write"
    eventually 90 compgen -G "$B/copy/brick/marker/*"
    kill -KILL $WORKER || fail "the worker did not stay suspended"
    # The old names can stay.
    has_every_file() { ! is_same 2>&1 | grep -vx "Only in $M-copy/moved/work: [0-9]*\.new"; }
    write later; eventually 120 is_copied later
    has_every_file || fail "the secondary has lost files"

    must volume heal "$V" enable
    must volume heal "$V"
    must wait volume "$V" --for healed --timeout $((120 * PATIENCE))
    write last; eventually 120 is_copied last
    has_every_file || fail "the secondary has lost files in the heal"
}
test_migration_that_a_replica_missed() { missed_migration replica 3; }
test_migration_that_a_fragment_missed() { missed_migration disperse 3 redundancy 1; }

# A worker that is behind finds other files under the names in its changelogs.
test_reused_names_in_a_pause() {
    volumes "$H/a"
    mkdir -p "$M"/moved/{d,e}/sub && touch "$M"/moved/{f,g,{d,e}/sub/file} && ln -s v0 "$M/moved/link" && ln -s v1 "$M/moved/current" ||
        fail "cannot write"
    session; eventually 90 is_same; eventually 90 has_crawled
    geo pause || fail "cannot pause"
    eventually 30 has_no_worker
    local deploy='mv current previous; mv next current'
    in_one_changelog "mv f f.old; mv d f; touch g.new; mv g.new g; mv g g.old; mv link reused; ln -s v2 next; $deploy"
    in_one_changelog "mv f/sub kept; rmdir f; mv f.old f; mv e g; mv reused link.old; mkdir reused; ln -s v3 next; $deploy"
    in_one_changelog "mv g e.old; mv g.old g"
    geo resume || fail "cannot resume"
    eventually 90 is_same
}

# rsync skips a file whose size and mtime match, so the secondary must not get the mtime before the data.
overwrite() { local name; for name in "$M"/moved/*; do echo new 1<>"$name" || fail "cannot write"; done; }
old_files_in_a_pause() {
    renamed_files; session
    eventually 90 is_same; eventually 90 has_crawled
    geo pause || fail "cannot pause"
    eventually 30 has_no_worker
}
test_overwrite_with_new_attributes() {
    volumes "$H/a"; old_files_in_a_pause
    overwrite
    chmod 640 "$M"/moved/* && chown 12:34 "$M"/moved/* || fail "cannot change the attributes"
    geo resume || fail "cannot resume"
    eventually 90 is_same
    eventually 90 prints "640 12:34" stat -c '%a %u:%g' "$M-copy/moved/1.new"

    say "a change of only the attributes is copied too"
    chown 56:78 "$M/moved/1.new" && chmod 4750 "$M/moved/1.new" && touch -d @1000000000 "$M/moved/1.new" || fail "cannot change the file"
    eventually 90 prints "4750 56:78 1000000000" stat -c '%a %u:%g %Y' "$M-copy/moved/1.new"

    say "an overwrite within the second of the copied write is copied too"
    geo pause || fail "cannot pause"
    eventually 30 has_no_worker
    echo end 1<>"$M/moved/1.new" && touch -d @1000000000.5 "$M/moved/1.new" || fail "cannot write"
    geo resume || fail "cannot resume"
    eventually 90 is_same
}
test_overwrite_on_an_added_set() {
    volumes "$H/a"; old_files_in_a_pause
    must volume stop "$V-copy" --yes
    geo resume || fail "cannot resume"
    must volume add-brick "$V" "$H/b" force --yes
    eventually 30 connected_to_all "$M"
    rebalanced start force; overwrite
    for name in "$M"/moved/*; do mv "$name" "$name.new" || fail "cannot rename"; done
    rebalanced start force; eventually 30 has_closed_changelogs
    must volume start "$V-copy"
    has_new_contents() { equal "files with the new contents" 40 "$(cat "$M-copy"/moved/*.new.new | grep -c new)"; }
    eventually 120 has_new_contents
}

run_cases
