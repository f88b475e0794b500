# A session's first crawl copies every file, whatever happens while one set has finished and another has not.
. Tests/e2e/geo-site

# A rebalance moves about half of these files.
renamed_files() {
    local name
    mkdir "$M/moved" && for name in "$M"/moved/{1..40}; do echo old >"$name" && mv "$name" "$name.new" || fail "cannot write"; done
}
crawling_workers() { pgrep -af "gsyncd.py worker $V .*$B/$1 " | awk '!/node-id passive/ {print $1}' | grep .; } # BRICK-PATTERN
brick_of() { tr '\0' '\n' <"/proc/${1%%$'\n'*}/cmdline" | grep -A 1 -e --local-path | tail -n 1; } # PIDS
# A worker that starts later finds these changes only in the history.
has_closed_changelogs() { ! grep -qa '\.new' "$B"/?/.glusterfs/changelogs/CHANGELOG; }
# Starts the session, and suspends the active worker of the second set, as a long crawl would.
start_with_slow_set() { # BRICK-PATTERN
    geo create && geo config log-level DEBUG || fail "cannot create the session"
    must volume set "$V" changelog.rollover-time 3
    geo start &
    suspend_worker() { WORKER=$(crawling_workers "$1") && kill -STOP $WORKER; }
    wait_for 30 "the worker of the second set" suspend_worker "$1" && wait $! || fail "cannot start the session"
    eventually 90 workers 'any(.crawl_status == "Changelog Crawl")'
}
# A passive worker logs each time that it reads the volume's sync time.
readings() { cat /var/log/glusterfs/geo-replication/"$V"_*/gsyncd.log | grep -ac "$B/$1.*Crawl info"; } # BRICK-PATTERN
has_readings() { [ "$(readings "$1")" -ge "$2" ]; }
passive_workers_have_run() { eventually 90 has_readings "$1" $(($(readings "$1") + 3)); }
is_same() { diff -r --no-dereference "$M/moved" "$M-copy/moved"; }
rebalanced() { must volume rebalance "$V" "$@"; eventually 90 has_state rebalance completed; }

test_migration_during_first_crawl() {
    volumes replica 2 "$H"/{a,b,c,d}; renamed_files
    start_with_slow_set '[cd]'; passive_workers_have_run '[cd]'
    refused "the first copy" cli volume rebalance "$V" start force
    refused "the first copy" cli volume remove-brick "$V" "$H"/{c,d} start
    rebalanced fix-layout start
    kill -CONT $WORKER
    eventually 90 has_crawled
    rebalanced start force
    eventually 90 is_same
}

test_first_start_during_migration() {
    create "$H"/{a,b}
    must volume set "$V" debug.delay-gen posix delay-gen.enable readdirp delay-gen.delay-percentage 100 delay-gen.delay-duration 9000000
    start; secondary; write old
    geo create || fail "cannot create the session"
    must volume rebalance "$V" start force
    refused "files are moving" geo start
    must volume rebalance "$V" stop
    geo start || fail "cannot start the session"
}

takeover() { # LAYOUT...
    volumes "$@" "$H"/{a,b,c,d,e,f}; renamed_files
    start_with_slow_set '[def]'; passive_workers_have_run '[def]'
    local brick
    brick=$(brick_of "$WORKER")
    must volume reset-brick "$V" "localhost:$brick" start force --yes --discard-data
    kill -KILL $WORKER
    eventually 120 is_same
}
test_takeover_by_a_replica() { takeover replica 3; }
test_takeover_by_a_fragment() { takeover disperse 3 redundancy 1; }

test_migration_between_sessions() {
    volumes "$H"/{a,b}; renamed_files
    start_with_slow_set b
    geo delete --yes || fail "cannot delete the session"
    kill -KILL $WORKER
    rebalanced start force
    geo create --force && geo start || fail "cannot create the second session"
    eventually 90 is_same
}

test_set_added_during_a_pause() {
    volumes "$H/a"; paused_with_changes
    must volume add-brick "$V" "$H/b" force --yes
    eventually 30 connected_to_all "$M"
    renamed_files
    refused "the first copy" cli volume rebalance "$V" start force
    geo resume || fail "cannot resume"
    eventually 90 has_crawled
    must volume remove-brick "$V" "$H/b" start
    eventually 90 has_state remove-brick completed
    eventually 90 is_same
}

test_set_added_while_the_workers_fail() {
    volumes "$H/a"; write old; session
    eventually 90 is_copied old; eventually 90 has_crawled
    must volume stop "$V-copy" --yes
    must volume add-brick "$V" "$H/b" force --yes
    eventually 30 connected_to_all "$M"
    renamed_files; rebalanced start force
    eventually 30 has_closed_changelogs
    must volume start "$V-copy"
    eventually 120 is_same
}

# If the first set lags, the passive workers of an added set get a sync time that is older than their changelogs.
test_takeover_in_an_added_set() {
    volumes replica 3 "$H"/{a,b,c}; write old; session
    eventually 90 is_copied old; eventually 90 has_crawled
    local brick other position
    position=$(getfattr --absolute-names -d -e hex -m '\.stime$' "$B"/{a,b,c} | grep '=' | sort | tail -n 1)
    must volume add-brick "$V" "$H"/{d,e,f} force --yes
    eventually 30 connected_to_all "$M"
    eventually 90 crawling_workers '[def]'; eventually 90 has_crawled
    brick=$(brick_of "$(crawling_workers '[def]')")
    geo pause || fail "cannot pause"
    eventually 30 has_no_worker
    for other in "$B"/{d,e,f}; do
        [ "$other" = "$brick" ] || setfattr -n "${position%=*}" -v "${position#*=}" "$other" || fail "cannot set the sync time"
    done
    renamed_files; rebalanced start force
    eventually 30 has_closed_changelogs
    must volume reset-brick "$V" "localhost:$brick" start force --yes --discard-data
    geo resume || fail "cannot resume"
    eventually 120 is_same
}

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

# A worker that is behind finds other files under the names in its changelogs.
test_reused_names_in_a_pause() {
    in_one_changelog() { (cd "$M/moved" && bash -ec "$1; touch marker.new") || fail "cannot run $1"; eventually 30 has_closed_changelogs; }
    volumes "$H/a"
    mkdir -p "$M"/moved/{d,e}/sub && touch "$M"/moved/{f,g,{d,e}/sub/file} && ln -s v0 "$M/moved/link" && ln -s v1 "$M/moved/current" ||
        fail "cannot write"
    session; eventually 90 is_same; eventually 90 has_crawled
    geo pause || fail "cannot pause"
    eventually 30 has_no_worker
    local deploy='mv current previous; mv next current'
    in_one_changelog "mv f f.old; mv d f; mv g g.old; mv link reused; ln -s v2 next; $deploy"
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

between_sessions() { # COMMAND
    write old; session
    eventually 90 is_copied old; eventually 90 has_crawled
    geo delete --yes || fail "cannot delete the session"
    "$1"
    geo create --force && geo start || fail "cannot create the second session"
    eventually 90 is_same
}
test_growth_between_sessions() {
    grow() { must volume add-brick "$V" "$H/b" force --yes; eventually 30 connected_to_all "$M"; renamed_files; rebalanced start force; }
    volumes "$H/a"; between_sessions grow
}
test_shrinking_between_sessions() {
    shrink() { renamed_files; drain "$H/b"; must volume remove-brick "$V" "$H/b" commit --yes; }
    volumes "$H"/{a,b}; between_sessions shrink
}

run_cases
