# Measures when the heal of a returning brick starts, how long it takes, and how much it slows a client.
# Runs alone. CASES selects replica or disperse, and FILES is the number of 4 KiB files that the brick misses (400).
# The heal is CPU-bound on two cores, where FILES=10000 needs a higher LIMIT.
PROFILES=${PROFILES:-old new}
. Tests/bench/failover/library
FILES=${FILES:-400}

fill() { # DIRECTORY
    python3 - "$1" "$FILES" <<'PYTHON'
import concurrent.futures, os, sys
root, files = sys.argv[1], int(sys.argv[2])
def fill(first):
    os.mkdir(f"{root}/d{first}")
    for number in range(first, min(first + 100, files)):
        with open(f"{root}/d{first}/{number}", "wb") as file:
            file.write(os.urandom(4096))
with concurrent.futures.ThreadPoolExecutor(4) as pool:
    list(pool.map(fill, range(0, files, 100)))
PYTHON
}

healed() { # VOLUME: the index of each good brick holds only its base entry, and at most the client's own file
    local i
    for i in 1 2; do
        [ "$(ls -U "$E2E_DISK/h$i/bricks/$1.$((i - 1))/.glusterfs/indices/xattrop" | head -n 3 | wc -l)" -le 2 ] || return 1
    done
}
cpu_ticks() { awk '{ sum += $14 + $15 } END { print sum }' $(brick_pids | sed 's,.*,/proc/&/stat,'); }
logged() { # NODE PATTERN LOG: the time of the last such line
    local line
    line=$(on "$1" grep "$2" "/var/log/glusterfs/$3.log" | tail -n 1)
    [ -n "$line" ] && date -d "${line:1:32}" +%s.%N || fail "$3.log has no line with \"$2\""
}

measure() { # VOLUME
    local name=$1 brick=$E2E_DISK/h3/bricks/$1.2 started crawled first ended ticks calm busy failures
    clean_up
    volume "$name"; attach "$name" here
    must volume reset-brick "$name" "h3:/run/bricks/$name.2" start force --yes >/dev/null
    fill "$W/$name.here" || fail "cannot write the files"
    load "$name.here" commit calm; loads_ready; sleep 3; loads_finish
    load "$name.here" commit busy; loads_ready
    ticks=$(cpu_ticks)
    must volume reset-brick "$name" "h3:/run/bricks/$name.2" stop >/dev/null
    wait_for "$FILES" "the heal" healed "$name" || fail "$name did not heal"
    ended=$(date +%s.%N) ticks=$(($(cpu_ticks) - ticks))
    loads_finish
    [ "$(find "$brick"/d* -type f -size +0 | wc -l)" = "$FILES" ] || fail "$name: the brick is missing files"
    started=$(logged 3 'Started running' "bricks/run-bricks-$name.2") || exit 1
    # A self-heal daemon starts to crawl when it connects to the brick.
    crawled=$(logged 1 "$name-client-2: Connected" "glustershd-$name") || exit 1
    first=$(stat -c %.3W "$brick"/d* | sort -n | head -n 1)
    read -r _ _ calm <"$W/$name.here.calm.result"
    read -r _ failures busy <"$W/$name.here.busy.result"
    awk "BEGIN { printf \"%-13s crawl starts after %.1f s, first directory after %.1f s, $FILES files after %.1f s \" \
        \"(%.1f s of CPU); \", \"${name#*-}\", $crawled - $started, $first - $started, $ended - $started, \
        $ticks / $(getconf CLK_TCK) }"
    echo "a client's write and fsync takes $calm ms before and $busy ms during the heal, $failures errors"
}

case_replica() { local profile; for profile in $PROFILES; do measure "heal-replica-$profile"; done; }
case_disperse() { local profile; for profile in $PROFILES; do measure "heal-disperse-$profile"; done; }
run_cases replica disperse
