"""Measures changes, idle CPU time and restarts with 100 volumes and with many. Usage: volumes.py VOLUMES CHURN"""
import os, shutil, signal, socket, struct, subprocess, sys, time
from concurrent.futures import ThreadPoolExecutor
from api import API, cpu_seconds, megabytes, spread

PROGRAMS = ["gd2-store", "gd2-rest", "gd2-pmap", "gd2-brickd"]
api = API()
pid = lambda name: int(open(f"/run/gd2-node/{name}.pid").read())

def four_at_once(numbers, change):
    def part(numbers):
        own = API()
        for number in numbers:
            change(own, number)
    with ThreadPoolExecutor(4) as pool:
        list(pool.map(part, [numbers[first::4] for first in range(4)]))
    api.close()  # gd2-rest closes idle connections

def fill(first, last):
    four_at_once(range(first, last + 1), lambda api, number: api.create(f"v{number}"))

def delete(name, api=api):
    took = api.call("DELETE", f"/volumes/{name}")[1]
    shutil.rmtree(f"/run/bricks/{name}", ignore_errors=True)  # gd2-brickd is emptying it too
    return took

def measure(title):
    times = {"create": [], "set": [], "start": [], "delete": []}
    for round in range(500):
        name = f"m{round}"
        times["create"].append(api.create(name))
        times["set"].append(api.call("POST", f"/volumes/{name}/options", {"options": {"user.round": str(round)}})[1])
        if round % 2 == 0:
            times["start"].append(api.call("POST", f"/volumes/{name}/start", {})[1])
            api.call("POST", f"/volumes/{name}/stop", {})
        times["delete"].append(delete(name))
    print(f"{title}\n  ms, median / p99: " + "   ".join(f"{what} {spread(all)}" for what, all in times.items()))
    sizes("  ")

def sizes(title):
    store = api.call("GET", "/cluster/members")[0]["members"][0]["database-bytes"] >> 20
    print(f"{title}MB: " + "   ".join(f"{name} {megabytes(pid(name))}" for name in PROGRAMS) + f"   store {store}", flush=True)

def measure_idle(count: int) -> None:
    """Prints two consecutive minutes, because the first includes the cleanup after the last changes."""
    started = [f"v{number}" for number in range(11, 21)]
    for name in started:
        api.call("POST", f"/volumes/{name}/start", {})
    api.close()
    for minute in (1, 2):
        began, before = time.monotonic(), {name: cpu_seconds(pid(name)) for name in PROGRAMS}
        time.sleep(60)
        used = {name: (cpu_seconds(pid(name)) - before[name]) * 100 / (time.monotonic() - began) for name in PROGRAMS}
        shares = "   ".join(f"{name} {share:.2f}" for name, share in used.items())
        print(f"  % of a core in idle minute {minute}, {len(started)} of {count} volumes started: {shares}   total {sum(used.values()):.2f} (goal 1)", flush=True)
    for name in started:
        api.call("POST", f"/volumes/{name}/stop", {})

def time_status():
    began = time.monotonic()
    assert subprocess.run([os.environ["BIN"] + "/glustercli", "status"], stdout=subprocess.DEVNULL).returncode <= 1
    return (time.monotonic() - began) * 1000

def time_apply(count):
    """Compares the cluster with its own dump."""
    glustercli = os.environ["BIN"] + "/glustercli"
    dump = subprocess.check_output([glustercli, "cluster", "dump"])
    assert dump.count(b"/run/bricks/v") == count, "the dump is incomplete"
    times = []
    for _ in range(5):
        began = time.monotonic()
        subprocess.run([glustercli, "apply", "-f", "-", "--dry-run"], input=dump, stdout=subprocess.DEVNULL, check=True)
        times.append((time.monotonic() - began) * 1000)
    print(f"ms for glustercli apply with {count} unchanged volumes, median / p99: {spread(times)}", flush=True)
    assert max(times) < 2000, "the comparison took over 2 s"

def get_volfile():
    """GETSPEC (GlusterFS protocol-common.h)."""
    call = struct.pack(">12I", 1, 0, 2, 14398633, 2, 2, 0, 0, 0, 0, 0, 2) + b"v1\0\0" + struct.pack(">I", 0)
    with socket.create_connection(("127.0.0.1", 24007)) as connection:
        connection.sendall(struct.pack(">I", 1 << 31 | len(call)) + call)
        if len(connection.recv(4096)) < 100:
            raise OSError("no volfile")

def restart(name, serves):
    old = pid(name)
    os.kill(old, signal.SIGKILL)
    while os.path.exists(f"/proc/{old}") or open(f"/run/gd2-node/{name}.pid").read().strip() in ("", str(old)):
        time.sleep(.002)
    began = time.monotonic()
    while True:
        try:
            serves()
            return f"{name} {time.monotonic() - began:.2f}"
        except OSError:
            api.close()
            if time.monotonic() - began > 120:
                raise
            time.sleep(.01)

count, churn = map(int, sys.argv[1:])
fill(1, 100)
measure("100 volumes")
compared = min(max(count, 100), 1000)
fill(101, compared)
time_apply(compared)
fill(compared + 1, count)
measure(f"{count} volumes")
print(f"  ms for a list: all {api.call('GET', '/volumes')[1]:.0f}, again {api.call('GET', '/volumes')[1]:.0f}, a page {api.call('GET', '/volumes?limit=100')[1]:.0f}")
measure_idle(count)
api.call("POST", "/volumes/v1/start", {})
print(f"  ms for glustercli status, median / p99: {spread([time_status() for _ in range(11)])}")
print("  seconds from a restart to the first answer: " + "   ".join([
    restart("gd2-rest", lambda: api.call("GET", "/volumes/v1")),
    restart("gd2-pmap", get_volfile),
    restart("gd2-brickd", lambda: api.call("POST", "/volumes/v2/start", {"force-start-bricks": True})),
    restart("gd2-store", lambda: api.call("POST", "/volumes/v1/options", {"options": {"user.back": "yes"}})),
]), flush=True)
if churn == 0:
    sys.exit()
for done in (churn // 2, churn):
    four_at_once(range(churn // 2), lambda api, number: (api.create(f"c{number % 4}"), delete(f"c{number % 4}", api)))
    sizes(f"after {done} creates and deletes, ")
measure("at the end")
