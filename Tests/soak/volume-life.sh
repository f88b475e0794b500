# A volume on three hosts gains a third replica, grows, shrinks, has a brick replaced and a disk wiped, and toggles multiplexing.
# During each operation, the coordinator's gd2-rest, a gd2-brickd or a whole host is killed (VICTIMS). Each change completes or
# is rolled back, and a client that writes and verifies throughout sees no error.
. Tests/hosts/library
LIMIT_ON=200
RANDOM=${SEED:=$RANDOM}
say "seed $SEED"
cluster_start 3
for i in 2 3; do cluster_join h$i; done
settle
cli() { on h1 glustercli --yes "$@"; }
strike() {
    sleep "0.$((RANDOM % 3))$((RANDOM % 10))"
    case $victim in
    rest) on h1 systemctl kill -s KILL gd2-rest ;;
    brickd) on h3 systemctl kill -s KILL --kill-who=main gd2-brickd ;;
    host) boot kill h3; boot start 3 >/dev/null || fail boot ;;
    esac
}
no_jobs() { on h1 glustercli job list -o json | jq -e 'all(.state != "running" and .state != "undoing")' | grep true; }
recover() {
    wait_for 120 no_jobs || fail "jobs are left: $(cli job list)"
    settle
    # A client can take 3 s to reconnect to a brick, and the brick misses its writes until then.
    back() { [ "$(cli volume status $V connections -o json | jq 'all(.clients | any(.kind == "fuse"))')" = true ]; }
    wait_for 60 back && cli wait volume $V --for healed --timeout 300 >/dev/null || fail "$(cli volume status $V)"
    kill -0 $writer || fail "the client saw an error"
}
struck() { # ARGUMENTS...: kills the victim during this job, and repeats the job if it was rolled back
    local job
    job=$(cli volume "$@" --async) || fail "$*"
    strike
    wait_for 120 no_jobs && settle || fail "$* does not end"
    say "$victim killed during $1: $(cli job show "$job" -o json | jq -r .state)"
    on h1 glustercli job wait "$job" >/dev/null || wait_for 60 cli volume "$@" || fail "$* again: $(cli volume "$@" 2>&1)"
    recover
}
moved() { strike; settle; cli volume rebalance $V wait || fail "the files do not move"; recover; }
shared() { [ "$(cli cluster restarts -o json | jq length) $(for i in 1 2 3; do on h$i pgrep -cf '^[^ ]*glusterfsd .*brick-mux'; done | xargs)" = "0 $1 $1 $1" ]; }
sums() { on h1 sh -c "cd /mnt/$V/old && find . -type f | sort | xargs sha256sum"; }

cp Tests/e2e/writer.py "$LABDIR/h1/data/"
for victim in ${VICTIMS:-rest brickd host}; do
    V=v-$victim B=/data/$victim
    cli volume create $V replica 2 h{1,2}:$B-a force && cli volume set $V network.ping-timeout 5 && cli volume start $V || fail create
    on h1 bash -c "mkdir /mnt/$V && mount -t glusterfs localhost:/$V /mnt/$V && mkdir -p /mnt/$V/old/{1..5} &&
        for f in /mnt/$V/old/{1..5}/{1..30}; do head -c \$RANDOM /dev/urandom >\$f; done" || fail write
    before=$(sums)
    boot exec h1 python3 /data/writer.py /mnt/$V/new $B.enough & writer=$!

    struck add-brick $V replica 3 h3:$B-a force
    struck add-brick $V h{1,2,3}:$B-b force
    cli volume rebalance $V start force && moved || fail rebalance
    for state in "on 1" "off 0"; do
        cli volume set all cluster.brick-multiplex ${state% *} || fail multiplex
        # Wait for h3's turn. Losing h3 while another node restarts its bricks would take two replicas offline at once.
        last() { cli cluster restarts -o json | jq -e '[.[].bricks[]] | all(test("(h3|\\.3):"))' | grep true; }
        [ $victim != host ] || { wait_for 120 last && recover; } || fail "$(cli cluster restarts)"
        strike
        wait_for 120 shared ${state#* } || fail "$(cli cluster restarts)"
        recover
    done
    cli volume remove-brick $V h{1,2,3}:$B-a start && moved || fail remove-brick
    # GlusterFS counts a file as failed if the client writes to it during migration. The commit then requires another pass.
    for pass in $(seq 5); do
        cli volume remove-brick $V h{1,2,3}:$B-a commit --dry-run; [ $? != 3 ] || break
        cli volume remove-brick $V h{1,2,3}:$B-a start && cli volume rebalance $V wait || fail "pass $pass"
    done
    struck remove-brick $V h{1,2,3}:$B-a commit
    struck replace-brick $V h3:$B-b h3:$B-c force
    cli volume reset-brick $V h3:$B-c start && on h3 sh -c "rm -r $B-c && mkdir $B-c" || fail reset-brick
    struck reset-brick $V h3:$B-c commit --allow-root-dir

    on h1 touch $B.enough
    wait $writer && [ "$(sums)" = "$before" ] || fail "files differ"
    for left in h{1,2,3}/$B-a h3/$B-b; do
        unmarked() { ! getfattr -n trusted.glusterfs.volume-id "$LABDIR/$left"; }
        wait_for 30 unmarked || fail "$left is still marked"
    done
    on h1 umount /mnt/$V && cli volume stop $V && cli volume delete $V || fail delete
done
say "done"
