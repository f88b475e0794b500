# A session's first crawl copies every file, whatever happens while one set has finished and another has not.
. Tests/e2e/geo-site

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
