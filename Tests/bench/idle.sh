# What an idle node costs: percent of a core and wake-ups a second of each program, on three voters and a node that isn't one.
# Run it with a release build: VERBOSE=1 BIN=$PWD/.build/release Tests/e2e/run Tests/bench/idle.sh
. Tests/e2e/nodes.sh
nodes_start 4
three_join
three_vote
line=$(cli_on 4 peer pair) && must ${line#glustercli }
must volume create gv0 replica 3 h{2,3,4}:/run/bricks/b force
must volume start gv0
wait_for 60 "a healthy cluster" cli_on 1 doctor || fail "$(cli_on 1 doctor)"
must cluster members
used() {
    for i in 1 2 3 4; do
        on $i bash -c 'for pid in $(pgrep "^(gd2-|etcd)"); do
            awk -v name="$HOSTNAME $(cat /proc/$pid/comm)" "{ ns += \$1; runs += \$3 } END { printf \"%s %.0f %d\n\", name, ns, runs }" /proc/$pid/task/*/schedstat
        done'
    done
}
seconds=${IDLE_SECONDS:-60}
{ used | sed 's/$/ -1/'; sleep "$seconds"; used | sed 's/$/ 1/'; } | awk -v s="$seconds" '
    { ns[$1 " " $2] += $5 * $3; runs[$1 " " $2] += $5 * $4; ns[$1 " total"] += $5 * $3; runs[$1 " total"] += $5 * $4 }
    END { for (name in ns) printf "%-14s %5.2f %% %5.0f /s\n", name, ns[name] / s / 1e7, runs[name] / s }' | sort
