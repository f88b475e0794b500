# CPU usage of idle nodes, in percent of a core for each program, on three voters and one non-voter.
# Run it with a release build: VERBOSE=1 BIN=$PWD/.build/release Tests/e2e/run Tests/bench/idle.sh
. Tests/e2e/nodes.sh
nodes_start 4
nodes_join 2 3
line=$(cli_on 4 peer pair) && must ${line#glustercli }
# A brick on the machine's disk would grow and shrink with the activity of other programs.
for i in 2 3 4; do on $i mount -t tmpfs bricks /run/bricks || fail "cannot mount the bricks"; done
must volume create gv0 replica 3 h{2,3,4}:/run/bricks/b force
must volume start gv0
wait_for 60 "a healthy cluster" cli_on 1 doctor || fail "$(cli_on 1 doctor)"
must cluster members
used() { # A process's CPU clock also counts threads that have exited (clock_getcpuclockid(3)).
    for i in 1 2 3 4; do
        on $i python3 -c 'import sys, time
for pid in sys.argv[2:]: print(sys.argv[1], open(f"/proc/{pid}/comm").read().strip(), time.clock_gettime_ns(~int(pid) << 3 | 2))' h$i $(on $i pgrep "^(gd2-|etcd)")
    done
}
written() { cli_on 1 cluster members -o json | jq -e '[.members[]."raft-index"] | max'; }
# Health checks slow down to one in five minutes, once three of them have had the same result.
sleep "${SETTLE_SECONDS:-240}"
seconds=${IDLE_SECONDS:-300} before=$(written) || fail "no Raft index"
{ used | sed 's/$/ -1/'; sleep "$seconds"; used | sed 's/$/ 1/'; } | awk -v s="$seconds" '
    { ns[$1 " " $2] += $4 * $3; ns[$1 " total"] += $4 * $3 }
    END { for (name in ns) printf "%-14s %5.2f %%\n", name, ns[name] / s / 1e7 }' | sort
echo "entries added to etcd's log: $(($(written) - before))"
