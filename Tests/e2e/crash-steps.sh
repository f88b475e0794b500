# Kills gd2-rest or gd2-brickd in the middle of create, delete and replace-brick: before the commit, after it, and
# between two stages of a brick's preparation. The operation is completed or rolled back exactly once, without leftovers.
# EVERY_POINT=1 tests all fail points (Tests/soak/crash-steps.sh).
. Tests/e2e/node.sh
node_start
mkdir -p /run/bricks/b1 /run/bricks/b2
clean_marks() { # the brick directories exist, but have no volume metadata
    [ -d /run/bricks/b1 ] && [ -d /run/bricks/b2 ] &&
    ! getfattr -n trusted.glusterfs.volume-id /run/bricks/b1 && [ ! -e /run/bricks/b1/.glusterfs ] &&
        ! getfattr -n trusted.glusterfs.volume-id /run/bricks/b2 && [ ! -e /run/bricks/b2/.glusterfs ]
}
etcd() { ETCDCTL_API=3 etcdctl --endpoints=unix:///run/gd2/store.sock --command-timeout=5s "$@"; }
prefix=/gluster/$(jq -r .cluster /var/lib/gd2/store/identity.json)
left() { local keys; keys=$(etcd get --prefix "$prefix/$1" --keys-only) && grep -c . <<<"$keys"; }
settled() { # no journal, lock or running job; the volume either exists completely or not at all
    [ "$(left txns/)" = 0 ] && [ "$(left locks/)" = 0 ] || return 1
    etcd get --prefix "$prefix/jobs/" --print-value-only | grep -q '"state":"running"' && return 1
    if cli volume info gv0 --timeout 2; then
        [ "$(left volumes/)" != 0 ] && [ "$(left names/)" != 0 ]
    else
        [ "$(left volumes/)" = 0 ] && [ "$(left names/)" = 0 ] && clean_marks
    fi
}
reached() { [ "$(grep -c -- "-- $1 ended with 137" "$RUN/$2.log")" -gt "$3" ]; } # POINT PROGRAM PREVIOUS-EXITS
# POINT PROGRAM PREVIOUS-EXITS COMMAND...: just after a restart, the daemon may have no view or lease yet. The command then
# fails before the fail point, and must be retried.
change() {
    reached "$1" "$2" "$3" && return
    "${@:4}" >/run/change.out 2>&1
    reached "$1" "$2" "$3" || ! grep -q "the store is read-only" /run/change.out
}
at() { # PROGRAM POINT create|delete
    local program=$1 point=$2 what=$3 began
    if [ "$what" = delete ] && no_match '^gv0$' cli volume list -o name; then
        cli volume create gv0 replica 2 localhost:/run/bricks/b{1,2} force || fail "create before $point"
    fi
    if [ "$what" = create ] && cli volume info gv0 >/dev/null 2>&1; then
        cli volume delete gv0 --yes || fail "delete before $point"
    fi
    local ends; ends=$(grep -c -- "-- $point ended with 137" "$RUN/$program.log")
    # Only the next run of the daemon exits at the fail point.
    node_hold "$program"
    echo "$point" >"$RUN/$program.point"
    node_release "$program"
    settle
    if [ "$what" = create ]; then
        wait_for 30 change change "$point" "$program" "$ends" cli volume create gv0 replica 2 localhost:/run/bricks/b{1,2} force --timeout 5 ||
            fail "the store stays read-only"
    else
        wait_for 30 change change "$point" "$program" "$ends" cli volume delete gv0 --yes --timeout 5 ||
            fail "the store stays read-only"
    fi
    began=$SECONDS
    [ ! -e "$RUN/$program.point" ] || fail "$program was not started with $point"
    wait_for 20 "the kill" reached "$point" "$program" "$ends" || { cat /run/change.out; fail "$program did not reach $point"; }
    wait_for 60 "an end" settled || {
        etcd get --prefix "$prefix/txns/"; tail -n 15 "$RUN"/gd2-rest.log "$RUN"/gd2-brickd.log
        fail "$what killed at $point in $program: not settled within 60 s"
    }
    settle
    local state=undone
    cli volume info gv0 >/dev/null 2>&1 && state=exists
    say "$what, $program killed at $point: settled after $((SECONDS - began)) s, volume $state"
    if [ $state = exists ] && [ "$what" = create ]; then
        cli volume start gv0 || fail "the volume does not start after $point"
        cli volume stop gv0 --yes || fail "the volume does not stop after $point"
        cli volume delete gv0 --yes || fail "the volume cannot be deleted after $point"
        wait_for 20 "no debris" settled || fail "debris after the delete that followed $point"
    fi
}
if [ -n "${EVERY_POINT:-}" ]; then
    # A delete writes its journal as part of the commit.
    at gd2-rest rest-journal create
    for point in rest-step rest-step-done rest-commit rest-prepared rest-committed rest-finish; do
        at gd2-rest $point create
        at gd2-rest $point delete
    done
    for point in brickd-step brickd-marked brickd-step-done; do at gd2-brickd $point create; done
    for point in brickd-step brickd-step-done; do at gd2-brickd $point delete; done
else
    at gd2-rest rest-step-done create
    short || at gd2-rest rest-committed create
    short || at gd2-rest rest-committed delete
    at gd2-brickd brickd-marked create
fi
cli volume info gv0 >/dev/null 2>&1 && { cli volume delete gv0 --yes || fail "last delete"; }
wait_for 20 "no debris" settled || fail "debris at the end"

# replace-brick: the volume ends up with either the old or the new brick, and both directories are consistent with that.
settle
cli volume create gv0 replica 2 localhost:/run/bricks/b{1,2} force --mode=script || fail create
# If the self-heal daemon skips a directory, retry soon, not after 600 s.
cli volume set gv0 cluster.heal-timeout 5 || fail "heal-timeout"
cli volume start gv0 || fail start
mkdir -p /run/mnt /run/bricks/b3
mount -t glusterfs 127.0.0.1:/gv0 /run/mnt || fail mount
for i in 1 2 3 4 5; do echo "file $i" >"/run/mnt/f$i" || fail write; done
old=b2 new=b3
brick_now() { cli volume info gv0 -o json | jq -r '.[0].subvols[0].bricks[1].path'; }
marked() { getfattr -n trusted.glusterfs.volume-id "/run/bricks/$1" >/dev/null 2>&1; }
files() { (cd "/run/bricks/$1" && cat f1 f2 f3 f4 f5 2>/dev/null) | md5sum; }
online_all() { cli volume status gv0 -o json | jq -e 'all(.[]; .online and (.stale | not))'; }
replaced() { # no journal, lock or running job; one generation; exactly one of the two directories is the brick
    local now other; now=$(basename "$(brick_now)"); other=$old
    [ "$now" = "$old" ] && other=$new
    [ "$(left txns/)" = 0 ] && [ "$(left locks/)" = 0 ] || return 1
    etcd get --prefix "$prefix/jobs/" --print-value-only | grep -q '"state":"running"' && return 1
    [ "$(etcd get --prefix "$prefix/volumes/" --keys-only | grep -c /layout)" = 1 ] || return 1
    marked "$now" && ! marked "$other" && ! getfattr -d -m trusted.gd2 "/run/bricks/$other" "/run/bricks/$now" 2>/dev/null | grep -q gd2 &&
        ! pgrep -f -- "--brick-name /run/bricks/$other " && ! pgrep -f -- --client-pid=-12 && ! grep -q announce /proc/mounts &&
        online_all && [ "$(files "$now")" = "$(files b1)" ]
}
at_replace() { # PROGRAM POINT
    local program=$1 point=$2 began=$SECONDS ends
    ends=$(grep -c -- "-- $point ended with 137" "$RUN/$program.log")
    find "/run/bricks/$new" -mindepth 1 -delete
    node_hold "$program"
    echo "$point" >"$RUN/$program.point"
    node_release "$program"
    settle
    wait_for 40 bricks online_all || fail "the bricks are not online before $point"
    wait_for 30 change change "$point" "$program" "$ends" \
        cli volume replace-brick gv0 localhost:/run/bricks/$old localhost:/run/bricks/$new force --yes --timeout 15 ||
        fail "the store stays read-only"
    wait_for 30 "the kill" reached "$point" "$program" "$ends" || { cat /run/change.out; fail "$program did not reach $point"; }
    wait_for 60 "an end" replaced || {
        etcd get --prefix "$prefix/txns/"; tail -n 15 "$RUN"/gd2-rest.log "$RUN"/gd2-brickd.log; cat /run/change.out
        cli volume status gv0; getfattr -d -m . -e hex /run/bricks/b*; files $old; files $new; files b1
        fail "replace-brick killed at $point in $program: not settled within 60 s"
    }
    say "replace-brick, $program killed at $point: settled after $((SECONDS - began)) s, the brick is $(brick_now)"
    [ "$(cat /run/mnt/f3)" = "file 3" ] || fail "the mount after $point"
    if [ "$(brick_now)" = "/run/bricks/$new" ]; then local was=$old; old=$new; new=$was; fi
}
if [ -n "${EVERY_POINT:-}" ]; then
    for point in rest-journal rest-step rest-step-done rest-commit rest-prepared rest-committed rest-finish; do at_replace gd2-rest $point; done
    for point in brickd-step brickd-marked brickd-step-done brickd-announced brickd-step@2 brickd-step-done@2; do at_replace gd2-brickd $point; done
else
    at_replace gd2-rest rest-committed
    short || at_replace gd2-brickd brickd-announced
fi
umount /run/mnt
node_stop
say "no debris"
