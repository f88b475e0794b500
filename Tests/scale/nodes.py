"""Load generation and measurements for nodes.sh.
Usage: nodes.py change FILE       changes options at the rate per second in FILE, and prints each time and latency
       nodes.py used              prints CPU seconds and megabytes of this node's gd2-store and etcd
       nodes.py recovered MS FILE...   prints the seconds from MS until each FILE has a change that was requested after MS
       nodes.py counters          prints the CPU time and work of this voter; `simulated PID...` prints that of simulators
       nodes.py work FILE NODES   prints how much the counters on standard input have grown since FILE, for each node
       nodes.py worst FILE        summarizes lines of TITLE:SECONDS
       nodes.py report DIRECTORY FROM_MS TO_MS PROCESSES"""
import collections, glob, http.client, os, sys, threading, time
from api import API, cpu_seconds, megabytes, quantile

def pause():
    return 4 / float(open(sys.argv[2]).read() or 1)

def change(volume):
    api, due = API(), time.time()
    while True:
        sent = int(time.time() * 1000)
        try:
            took = api.call("POST", f"/volumes/{volume}/options", {"options": {"user.sent": str(sent)}})[1]
            sys.stdout.write(f"changed {sent} {took:.0f}\n")
        except (OSError, http.client.HTTPException) as error:
            sys.stdout.write(f"refused {sent} 0 {error}\n")
        sys.stdout.flush()
        while (left := due + pause() - time.time()) > 0:
            time.sleep(min(left, .2))
        due = time.time() + max(left, -1)  # Catch up after a slow response.

def report(folder, begin, end, processes):
    found = collections.defaultdict(lambda: collections.defaultdict(list))
    reasons = collections.Counter()
    for path in glob.glob(f"{folder}/*.out"):
        for words in map(str.split, open(path)):
            if words[0] in ("changed", "refused", "arrived") and begin <= int(words[1]) < end:
                found[words[0]][words[1]].append(int(words[2]))
                if words[0] == "refused":
                    reasons[" ".join(words[5:])[:200]] += 1
    took = [ms for times in found["changed"].values() for ms in times]
    everywhere = [max(times) for times in found["arrived"].values() if len(times) >= processes]
    both = lambda values: f"{quantile(values, .5):.0f} / {quantile(values, .99):.0f} ms"
    print(f"{len(took) * 1000 / (end - begin):.1f} changes a second, {len(found['refused'])} refused; answered {both(took)}; on all nodes {both(everywhere)}")
    for reason, count in reasons.most_common(3):
        print(f"  {count} refused: {reason}")

def first_arrival(path, since):
    lines = (line.split() for line in open(path) if line.startswith("arrived ") and line.endswith("\n"))
    return min(int(sent) + int(took) for _, sent, took in lines if int(sent) >= since)

def counters():
    for name in ("gd2-store", "gd2-etcd"):
        pid = open(f"/run/gd2-node/{name}.pid").read().strip()
        if not os.path.exists(f"/proc/{pid}"):
            return
        process = f"{os.uname().nodename}/{pid}"
        print(process, f"{name}_ms", cpu_seconds(pid) * 1000)
        if name == "gd2-store":
            api = API("/run/gd2/store-metrics.sock")
            api.request("GET", "/metrics")
            for line in api.getresponse().read().decode().splitlines():
                if line.startswith("gd2_store_") and "_total " in line:
                    print(process, line.removeprefix("gd2_store_").replace("_total", ""))

def work(path, nodes):
    before = {(process, name): float(value) for process, name, value in map(str.split, open(path))}
    grown = collections.Counter()
    for process, name, value in map(str.split, sys.stdin):
        grown[name] += float(value) - before.get((process, name), 0)
    print("  for each node:", ", ".join(f"{name} {value / nodes:.1f}" for name, value in sorted(grown.items())))

def worst(path):
    runs = collections.defaultdict(list)
    for title, seconds in (line.split(":") for line in open(path)):
        runs[title].append(float(seconds))
    for title, times in runs.items():
        print(f"{title}: worst {max(times)} s, median {quantile(times, .5)} s of {len(times)} runs")

if sys.argv[1] == "change":
    for number in range(4):
        threading.Thread(target=change, args=(f"v{number}",)).start()
        time.sleep(pause() / 4)
elif sys.argv[1] == "used":
    for name in ("gd2-store", "gd2-etcd"):
        pid = open(f"/run/gd2-node/{name}.pid").read().strip()
        print(cpu_seconds(pid), megabytes(pid), end=" ")
elif sys.argv[1] == "recovered":
    since = int(sys.argv[2])
    print(f"{(max(first_arrival(path, since) for path in sys.argv[3:]) - since) / 1000:.1f}")
elif sys.argv[1] == "counters":
    counters()
elif sys.argv[1] == "simulated":
    for pid in sys.argv[2:]:
        if os.path.exists(f"/proc/{pid}"):
            print(pid, "simulated_ms", cpu_seconds(pid) * 1000)
elif sys.argv[1] == "work":
    work(sys.argv[2], int(sys.argv[3]))
elif sys.argv[1] == "worst":
    worst(sys.argv[2])
else:
    report(sys.argv[2], *map(int, sys.argv[3:]))
