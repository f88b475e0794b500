# On a cluster that uses every feature, each change does what its dry run said, and loses no acknowledged write.
# CASES selects the cases after the setup. With arguments, the script runs only that function (docs/internals/testing.md).
# Runs alone, because the cluster keeps two cores busy.
# Needs up to 6000 s.
. Tests/hosts/library
. Tests/hosts/everything
. Tests/hosts/everything-cases
# shellcheck source=/dev/null
for file in Tests/hosts/repairs/*; do . "$file"; done
[ $# = 0 ] || { copy_clients; "$@"; exit; }

# This case also stops and starts the volume.
! short || : "${CASES:=^snapshot$}"
cases=$(sed -n 's/^case_\(\w*\)().*/\1/p' Tests/hosts/everything-cases Tests/hosts/repairs/* | grep -E "${CASES:-.}") || fail "no case matches ${CASES:-}"
setup_cluster
check_tls_guard
short || check_cluster
for case in $cases; do
    say "case_$case"
    "case_$case" || fail "case_$case"
    check_cluster
done
say "done"
