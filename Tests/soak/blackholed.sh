# When two of six nodes are blackholed, every read command responds promptly on both sides of the partition. This holds both
# right away and later. Changes succeed on the side with quorum, and fail immediately on the other side.
. Tests/e2e/nodes.sh
cluster_start 6
bricks=$(for i in 1 2 3 4 5 6; do echo "h$i:/run/bricks/a"; done)
must volume create gv0 replica 3 $bricks force --create-brick-dir --mode=script
must volume start gv0
cli_on 1 cluster members

READS="peer status|peer list|peer show h2|peer show h5|peer token list|volume list|volume info|volume info gv0
|volume status|volume status gv0|volume status gv0 clients|volume get gv0 all|volume get all all
|cluster status|cluster members|cluster version|cluster snapshot list|cluster authority show|job list|doctor"
may() { # COMMAND:STATUS
    case "$1" in
    *:0 | doctor:1) ;;
    *"token list:7" | *"snapshot list:7" | *"authority show:7" | *clients:7) [ -s "$E2E_DISK/err" ] ;;
    *) return 1 ;;
    esac
}
answer() { cli_on "$@" >"$E2E_DISK/answer" 2>"$E2E_DISK/err"; }
# NODE WHAT: no command may wait for unreachable nodes. Commands that need the store itself may fail, but just as quickly.
reads() {
    local command end
    while IFS= read -r -d '|' command; do
        end=$((SECONDS + 10 * PATIENCE))
        while :; do
            # shellcheck disable=SC2086
            timed 1500 answer "$1" $command
            ! may "$command:$status" && [ $SECONDS -lt $end ] || break
        done
        say "h$1, $2: $command: status $status"
        may "$command:$status" || { cat "$E2E_DISK/err"; fail "h$1, $2: $command ended with $status"; }
    done < <(tr -d '\n' <<<"$READS|")
}
reads 1 "all are there"
cut 5; cut 6
reads 1 "just cut off"
reads 5 "just cut off"
silent() { [ "$(cli_on 1 peer status -o json | jq '[.[] | select(.online | not)] | length')" = 2 ]; }
wait_for 30 "two are silent" silent || { cli_on 1 peer status; fail "not known to be away"; }
reads 1 "two of six are away"
retry cli_on 2 volume set gv0 user.a 1 || fail "no change with two of six away"
reads 5 "all others are away"
cli_on 5 volume set gv0 user.a 2 2>"$E2E_DISK/err"; [ $? = 7 ] || fail "a change without a quorum"
cat "$E2E_DISK/err"
mend 5; mend 6
back() { [ "$(cli_on 5 volume get gv0 user.a 2>/dev/null | awk '/user.a/ { print $2 }')" = 1 ]; }
wait_for 90 "h5 follows" back || fail "h5 does not follow"
say "done"
