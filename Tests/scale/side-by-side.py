"""Times the same changes on two nodes alternately. Usage: side-by-side.py VOLUMES FIRST_ROOT SECOND_ROOT"""
import collections, sys
from api import API, quantile, spread

counts = [100, int(sys.argv[1])]
nodes = [API(f"{root}/run/gd2/rest.sock") for root in sys.argv[2:]]
for api, count in zip(nodes, counts):
    for number in range(count):
        api.create(f"v{number}")
    api.close()  # gd2-rest closes idle connections
times = collections.defaultdict(lambda: ([], []))
for round in range(500):
    name = f"m{round}"
    for side, api in enumerate(nodes):
        times["create"][side].append(api.create(name))
        times["set"][side].append(api.call("POST", f"/volumes/{name}/options", {"options": {"user.round": str(round)}})[1])
        times["start"][side].append(api.call("POST", f"/volumes/{name}/start", {})[1])
        api.call("POST", f"/volumes/{name}/stop", {})
        times["delete"][side].append(api.call("DELETE", f"/volumes/{name}")[1])
print(f"ms, median / p99, with {counts[0]} and with {counts[1]} volumes")
for what, (few, many) in times.items():
    print(f"  {what:6} {spread(few)}   {spread(many)}   p99 is {quantile(many, .99) / quantile(few, .99):.2f} times as long")
