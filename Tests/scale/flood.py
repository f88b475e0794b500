"""Overloads the cluster for nodes.sh.
Usage: flood.py SECONDS    CLIENTS (500) clients each request a change every second. Fails on any response except
                           success and "busy, retry".
       flood.py memory     prints the peak memory of this node's daemons, and fails above 1,000 MB"""
import collections, http.client, json, os, sys, threading, time
from api import API, megabytes

CLIENTS = int(os.environ.get("CLIENTS", 500))

def outcome(api, number):
    try:
        api.request("POST", f"/v1/volumes/f{number % 20}/options", json.dumps({"options": {"user.flood": str(time.time_ns())}}))
        response = api.getresponse()
        text = response.read().decode()
    except (OSError, http.client.HTTPException) as error:
        api.close()
        return repr(error)
    if response.status == 429 and response.getheader("Retry-After"):
        return "busy"
    return "changed" if response.status < 300 else f"{response.status} {text[:200]}"

def client(number, end, outcomes):
    api = API()
    while (due := int(time.time()) + 1 + number / CLIENTS) < end:
        time.sleep(max(0, due - time.time()))
        outcomes.append(outcome(api, number))

def flood(seconds):
    outcomes, end = [], time.time() + seconds
    threads = [threading.Thread(target=client, args=(number, end, outcomes)) for number in range(CLIENTS)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    counts = collections.Counter(outcomes)
    print(f"flood: {len(outcomes) / seconds:.0f} requests and {counts['changed'] / seconds:.1f} changes a second; {counts.most_common(6)}")
    return set(counts) == {"changed", "busy"}

def memory():
    peaks = {name: megabytes(open(f"/run/gd2-node/{name}.pid").read().strip(), "VmHWM") for name in ("gd2-store", "gd2-rest")}
    print(f"  {os.uname().nodename}: peak MB {peaks}")
    return max(peaks.values()) <= 1000

sys.exit(0 if (memory() if sys.argv[1] == "memory" else flood(int(sys.argv[1]))) else 1)
