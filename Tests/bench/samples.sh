# Sampling helpers for Tests/bench/inside and Tests/bench/cluster. Samples are labeled with $MANAGER and $part,
# and appended to $BENCH_OUT.
# shellcheck disable=SC2154 # The caller sets part.
sample() { echo "${of:-$MANAGER} $part $1 $2" >>"$BENCH_OUT"; } # WHAT VALUE
now_us() { echo "${EPOCHREALTIME/[.,]/}"; }
ms() { printf '%d.%03d' $(($1 / 1000)) $(($1 % 1000)); } # MICROSECONDS
sample_time() { # WHAT COMMAND...: records the duration in milliseconds
    local what=$1 began output; shift
    began=$(now_us)
    output=$("$@" 2>&1) || fail "$*: $output"
    sample "$what" "$(ms $(($(now_us) - began)))"
}
