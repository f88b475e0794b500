# The cluster with every feature survives random events, loses no acknowledged write, and leaks nothing.
# SEED and EVENTS (40) select the plan, and PLAN replaces it. With arguments, the script runs only that function, on hosts
# that KEEP=1 has left (docs/internals/testing.md).
# Runs alone, because the cluster keeps two cores busy.
# Needs up to 21600 s.
. Tests/hosts/library
. Tests/hosts/everything
. Tests/hosts/everything-cases
# shellcheck source=/dev/null
for file in Tests/hosts/repairs/*; do . "$file"; done
. Tests/soak/years-events

is_defined() { declare -F "$1" >/dev/null; }
# The second event of A+B begins and ends while the first one lasts.
run_event() { # NAME[:ARGUMENT...][+EVENT]
    local -a event
    IFS=: read -ra event <<<"${1%%+*}"
    if is_defined "begin_${event[0]}"; then "begin_${event[0]}" "${event[@]:1}"; else "case_${event[0]}"; fi || fail "${event[*]}"
    [[ $1 != *+* ]] || run_event "${1#*+}"
    if is_defined "end_${event[0]}"; then "end_${event[0]}" "${event[@]:1}" || fail "the end of ${event[*]}"; fi
}
check_bounds() {
    local host
    for host in $NODES; do on "$host" python3 - <Tests/soak/years-bounds.py || fail "$host exceeds a bound"; done
}
check_all() { recovered; check_cluster; check_bounds; }
[ $# = 0 ] || { "$@"; exit; }

if [ -z "${PLAN:-}" ]; then
    echo "SEED=${SEED:=$RANDOM} EVENTS=${EVENTS:=40}"
    PLAN=$(python3 Tests/soak/years-plan.py "$SEED" "$EVENTS") || fail "cannot make a plan"
fi
echo "PLAN='$PLAN'"
for entry in ${PLAN//+/ }; do is_defined "begin_${entry%%:*}" || is_defined "case_$entry" || fail "unknown event $entry"; done
begun=()
# The runner shows only the end of a failed script's output.
at_exit '[ $? = 0 ] || echo "to repeat the events so far${SEED:+ of seed $SEED}: PLAN=\"${begun[*]}\""'

setup_cluster
check_all
for entry in $PLAN; do
    begun+=("$entry")
    say "event ${#begun[@]}: $entry"
    run_event "$entry"
    check_all
done
say "${#begun[@]} events passed"
