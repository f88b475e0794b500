# Measures option groups against the defaults, for the figures of `volume advise`: the requests that reach the bricks,
# and the elapsed time. Every round runs each workload with each group in turn, on a new mount.
# Usage: VERBOSE=1 Tests/e2e/run Tests/bench/groups.sh
#   BENCH_ROUNDS=3
#   BENCH_LAYOUT=replica    three bricks as replica, disperse or distribute
#   BENCH_SMALL, BENCH_IMAGE, BENCH_LARGE    the groups to try with each workload; + joins groups
#   BENCH_PROFILES=DIR      save every profile in DIR, as JSON
. Tests/e2e/node.sh
node_start
layout=${BENCH_LAYOUT:-replica}
small=${BENCH_SMALL-defaults metadata-cache nl-cache metadata-cache+nl-cache}
image=${BENCH_IMAGE-defaults virt db-workload metadata-cache+nl-cache}
large=${BENCH_LARGE-defaults virt db-workload metadata-cache+nl-cache}
profiles=${BENCH_PROFILES:-$E2E_DISK/profiles}
samples=$E2E_DISK/samples
mkdir -p /run/mnt "$profiles"
host=$(cli peer list -o json | jq -r '.[0].name')
quietly() { cli "$@" >/run/output 2>&1 || fail "$*: $(cat /run/output)"; }

for groups in $(xargs -n 1 <<<"$small $image $large" | sort -u); do
    volume=${groups//+/_}
    case $layout in
    replica) shape=(replica 3) ;;
    disperse) shape=(disperse 3 redundancy 1) ;;
    distribute) shape=() ;;
    *) fail "unknown layout $layout" ;;
    esac
    quietly volume create "$volume" "${shape[@]}" "$host:/run/bricks/$volume"-{1,2,3} force --create-brick-dir
    [ "$groups" = defaults ] || for group in ${groups//+/ }; do quietly volume set "$volume" group "$group"; done
    quietly volume start "$volume"
    quietly volume profile "$volume" start
done

record() { # WHAT MILLISECONDS PERIOD
    local file=$profiles/$layout-$1-$groups-$round.json requests
    cli volume profile "$volume" info "$3" -o json >"$file" || fail "no profile of $volume"
    # FORGET, RELEASE and RELEASEDIR are callbacks inside the brick, and upcalls go from the brick to the client.
    requests=$(jq --arg period "${3/incremental/interval}-stats" '[.[][$period]["stat-info"] // {} | to_entries[]
        | select(.key | test("^(FORGET|RELEASE|UPCALL|CI_)") | not) | .value.hits | tonumber] | add // 0' "$file")
    echo "$1 $groups $requests $2" >>"$samples"
}
step() { python3 Tests/bench/workloads.py "$1" /run/mnt; }
measure() { # WORKLOAD STEP...
    local workload=$1 volume=${groups//+/_} name elapsed total=0; shift
    mount -t glusterfs "$host:/$volume" /run/mnt || fail "cannot mount $volume"
    [ "$workload" != image ] || step prepare >/dev/null || fail "cannot prepare the image"
    quietly volume profile "$volume" info clear
    for name in "$@"; do
        elapsed=$(step "$name") || fail "$name with $groups"
        total=$((total + elapsed))
        [ $# -gt 1 ] || break
        record "$workload.$name" "$elapsed" incremental
        # The pause is part of the workload: by default, the kernel and the client cache metadata for 1 s.
        sleep 1.1
    done
    record "$workload" "$total" cumulative
    rm -rf /run/mnt/{small,image,large}
    umount /run/mnt
}
for round in $(seq "${BENCH_ROUNDS:-3}"); do
    for groups in $small; do measure small create stat restat list missing reread; done
    for groups in $image; do measure image image; done
    for groups in $large; do measure large large; done
done

cp "$samples" "$profiles/$layout.samples"
echo "$layout: median (minimum-maximum)"
jq -Rrn 'def spread: sort | "\(.[length / 2 | floor]) (\(.[0])-\(.[-1]))";
    [inputs | split(" ")] | group_by(.[:2])[]
    | "\(.[0][0])\t\(.[0][1])\t\(map(.[2] | tonumber) | spread) requests\t\(map(.[3] | tonumber) | spread) ms"' "$samples"
