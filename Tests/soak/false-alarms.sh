# A healthy cluster raises no alarm under steady client load, during a rebalance or during a rollout. MINUTES (60) sets the duration,
# and LIMIT must be 5 minutes longer. If LIMIT is too short for an hour, as in `make soak`, the default is 15 minutes.
. Tests/hosts/library
. Tests/hosts/sandboxed
fits() { [ $(($1 * 60 + 300)) -le "${LIMIT:-1200}" ]; }
MINUTES=${MINUTES:-$(fits 60 && echo 60 || echo 15)}
fits "$MINUTES" || fail "$MINUTES minutes need LIMIT=$((MINUTES * 60 + 300))"
VOLUMES=(rep ec)
LIMIT_ON=150

now() { date -u -d "+${1:-0} seconds" +%FT%TZ; }
# These sleeps are the load's duration, not waits for a state.
load_until() { local left=$((started + MINUTES * 60 * $1 / 100 - SECONDS)); [ $left -le 0 ] || sleep $left; } # PERCENT
health_events() {
    on h1 glustercli events --since "$began" -o json | jq -n 'input | map(select(.name | test("^health[.]|^volume[.]health|^peer[.](dis)?connected")))'
}
show() { jq -r '.[] | "\(.timestamp) \(.name) \(.data | del(."finding.id", ."volume.id", ."peer.id", .command) | tojson)"'; }
stop() { health_events | show; run 'glustercli doctor; glustercli volume list; tail -n 5 /data/*.log'; fail "$*"; }
healthy() { on h1 glustercli wait cluster --for healthy --timeout $((60 * PATIENCE)) || stop "the cluster is not healthy"; }

cluster_start 3
for host in h2 h3; do cluster_join $host; done
settle
# Other programs also use this machine's disk, so the forecast needs separate file systems.
for host in h1 h2 h3; do
    HOST=$host check disk "truncate -s $((2000 + 20 * MINUTES))M /data/disk && mkfs.xfs -q /data/disk && mkdir /mnt/disk && mount -o loop /data/disk /mnt/disk"
done
gd2 volume create rep replica 3 h{1,2,3}:/mnt/disk/rep1 force
gd2 volume create ec disperse 3 redundancy 1 h{1,2,3}:/mnt/disk/ec1 force
gd2 cluster snapshot save

cat >"$LABDIR/h1/data/load.py" <<'PY'
"""Makes one random request per second in DIRECTORY until the file STOP exists. Usage: load.py DIRECTORY STOP SEED"""
import os
import random
import sys
import time

directory, stop, seed = sys.argv[1:]
random.seed(seed)
os.chdir(directory)
files, errors, count = {}, 0, 0


def write(name, mode, size):
    data = os.urandom(size)
    with open(name, mode) as file:
        file.write(data)
    return data


def create(_):
    name = f"d{random.randrange(10)}/{random.getrandbits(64):x}"
    files[name] = write(name, "xb", random.randrange(1, 1 << 18))
    return name


def copy(_):
    """Sets an old modification time, as cp -p, tar and rsync do."""
    os.utime(create(None), (1e9, 1e9))


def read(name):
    with open(name, "rb") as file:
        assert file.read() == files[name], name


def append(name):
    files[name] = files.pop(name) + write(name, "ab", 4096)


def overwrite(name):
    del files[name]
    files[name] = write(name, "wb", 8192)


def rename(name):
    data, new = files.pop(name), f"{os.path.dirname(name)}/{random.getrandbits(64):x}"
    os.rename(name, new)
    files[new] = data


def delete(name):
    del files[name]
    os.remove(name)


def chmod(name):
    os.chmod(name, random.choice([0o600, 0o644]))


def scan(name):
    os.listdir(os.path.dirname(name))


def log(_):
    os.write(journal, b"entry\n")
    os.fsync(journal)


for number in range(10):
    os.mkdir(f"d{number}")
for _ in range(100):
    create(None)
journal = os.open("journal", os.O_WRONLY | os.O_CREAT | os.O_APPEND)
while not os.path.exists(stop):
    request = random.choice([create, create, copy, read, read, append, overwrite, rename, delete, chmod, scan, log])
    try:
        request(random.choice(list(files)))
    except OSError as error:
        print(time.strftime("%T"), request.__name__, error, flush=True)
        errors += 1
    count += 1
    time.sleep(1)
print(f"{directory}: {count} requests, {errors} errors")
# A rebalance can make single requests fail. Many failures mean that there was no load.
assert count > 0 and errors <= count // 50
PY
SEED=${SEED:-$RANDOM}
say "seed $SEED, $MINUTES minutes"
for volume in "${VOLUMES[@]}"; do
    gd2 volume start "$volume"
    gd2 wait volume "$volume" --for online --timeout $((30 * PATIENCE))
    check mount "mkdir /mnt/$volume && mount -t glusterfs h1:/$volume /mnt/$volume"
done
healthy
began=$(now) started=$SECONDS
for volume in "${VOLUMES[@]}"; do
    check load "systemd-run -q sh -c 'python3 /data/load.py /mnt/$volume /data/enough $SEED >/data/$volume.log 2>&1; echo \$? >/data/$volume.status'"
done
for volume in "${VOLUMES[@]}"; do await "the load does not start" "test -e /mnt/$volume/journal"; done

# The new bricks need ten minutes of history for the forecast, so they are added early.
load_until 8
say "add-brick and rebalance"
expansion=$(now)
for volume in "${VOLUMES[@]}"; do gd2 volume add-brick "$volume" h{1,2,3}:/mnt/disk/"$volume"2 force; done
expanded=$(now 90)
for volume in "${VOLUMES[@]}"; do
    # Without force, no file moves between bricks that have the same free space.
    gd2 volume rebalance "$volume" start force
    # GlusterFS fails to move a file that is being written.
    run "glustercli volume rebalance $volume wait"
    check "the rebalance moved no files" "glustercli volume rebalance $volume status -o json |
        jq -e '[.\"nodes-status\"[].\"rebalanced-files\" | tonumber] | add > 10'"
done

load_until 50
say "rollout"
rollout=$(now)
gd2 rollout start
on h1 glustercli rollout status --wait || stop "the rollout does not finish"
healthy
rolled_out=$(now 15)

load_until 100
if [ "$MINUTES" -ge 12 ]; then
    has_forecast() { sleep 2; [ "$(run 'glustercli volume list' | grep -cE '^(rep|ec) .* [0-9]{4}-[0-9]{2}-[0-9]{2} *$')" = 2 ]; }
    wait_for 30 has_forecast || stop "a growing volume has no FULL BY date"
fi
run 'glustercli volume list'
is_quiet() { sleep 2; run 'curl -sf --unix-socket /run/gd2/rest.sock http://localhost/metrics >/run/metrics && ! grep -E "^gd2_(problem|volume_condition)\{" /run/metrics'; }
wait_for 25 is_quiet || stop "a problem is still open"
run 'touch /data/enough'
for volume in "${VOLUMES[@]}"; do
    await "the load does not stop" "test -s /data/$volume.status"
    run "tail -n 20 /data/$volume.log; grep -qx 0 /data/$volume.status" || stop "the load on $volume failed"
done
events=$(health_events) || fail "cannot list the events"

say "a real fault still has an event"
gd2 wait volume rep --for healed --timeout $((30 * PATIENCE))
gd2 volume reset-brick rep h3:/mnt/disk/rep1 start
await "a stopped brick has no event" "sleep 2; glustercli events --volume rep --since $(now) -o json |
    jq -ne 'input | any(.name == \"health.problem\" and .data.code == \"BRICK_OFFLINE\")'"

say "health events (add-brick from $expansion to $expanded, rollout from $rollout to $rolled_out)"
show <<<"$events"
alarms=$(jq --arg expansion "$expansion" --arg expanded "$expanded" --arg rollout "$rollout" --arg rolled_out "$rolled_out" '
    def during($from; $to): .timestamp[:19] | . >= $from[:19] and . <= $to[:19];
    def is_expected:
        .name == "health.resolved" or .data.condition == "healthy" or
        (.data.code == "PEER_IN_MAINTENANCE" and during($rollout; $rolled_out)) or
        ((.data.code == "HEALS_PENDING" or .data.condition == "degraded") and (during($expansion; $expanded) or during($rollout; $rolled_out)));
    map(select(is_expected | not))' <<<"$events") || fail "cannot filter the events"
[ "$alarms" = '[]' ] || { echo "FAILED: $(jq length <<<"$alarms") false alarms:"; show <<<"$alarms"; exit 1; }
say "done"
