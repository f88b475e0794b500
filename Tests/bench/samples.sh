# Sampling helpers for Tests/bench/inside and Tests/bench/cluster. Samples are labeled with $MANAGER and $part,
# and appended to $BENCH_OUT.
# shellcheck disable=SC2154 # The caller sets part.
sample() { echo "$MANAGER $part $1 $2" >>"$BENCH_OUT"; } # WHAT VALUE
quick() { [ -n "${BENCH_QUICK:-}" ]; }
now_us() { echo "${EPOCHREALTIME/[.,]/}"; }
ms() { printf '%d.%03d' $(($1 / 1000)) $(($1 % 1000)); } # MICROSECONDS
# Starts no subshell while the clock runs, because that would add a millisecond. Needs a private /run.
sample_time() { # WHAT COMMAND...: records the duration in milliseconds
    local began=${EPOCHREALTIME/[.,]/} ended
    "${@:2}" >/run/bench-output 2>&1 || fail "${*:2}: $(cat /run/bench-output)"
    ended=${EPOCHREALTIME/[.,]/}
    sample "$1" "$(ms $((ended - began)))"
}
