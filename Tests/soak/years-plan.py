"""Prints the events of years.sh. Usage: years-plan.py SEED EVENTS

Each round has every kind of event once, in random order. A longer plan begins with the shorter plan of the same seed.
"""
import itertools
import random
import sys
from collections.abc import Iterator

# Both events of a pair hit the same host, so that every set keeps its quorum.
UNIT, BRICKS, POWER, PARTITION = FAULTS = ["unit:{host}:{unit}:{signal}", "bricks:{host}", "power:{host}", "partition:{host}"]
# The other daemons of h1 never restart, so that their leaks add up.
ETCD = "unit:h1:gd2-etcd:{signal}"
UNITS = ["gd2-store", "gd2-etcd", "gd2-rest", "gd2-pmap", "gd2-brickd", "gd2-links", "gluster-gateway@office"]
# Each kind of event, and the events that can happen during it.
KINDS: dict[str, list[str]] = {
    UNIT: [ETCD],
    BRICKS: [UNIT],
    POWER: [ETCD],
    PARTITION: [UNIT, BRICKS, ETCD],
    "gateway:{host}": FAULTS,
    "growth": FAULTS,
    "full": FAULTS,
    "backup": FAULTS,
    "rotation": FAULTS,
    "credential:{credential}": FAULTS,
    "disk:{host}": [UNIT, PARTITION, ETCD],
    "machine:{host}:keep": [ETCD],
    "machine:{host}:wipe": [ETCD],
    **{case: [] for case in ("snapshot", "store", "trash", "stolen", "old_image", "rename", "graph")},
}
CREDENTIALS = ["rest-secret", "volume-secret", "network-ca", "https-ca"]


def events(generator: random.Random) -> Iterator[str]:
    def pick(values: list[str]) -> str:
        # Only random() returns the same numbers in every version of Python.
        return values[int(generator.random() * len(values))]

    while True:
        for kind in sorted(KINDS, key=lambda _: generator.random()):
            event = f"{kind}+{pick(KINDS[kind])}" if KINDS[kind] and generator.random() < 0.5 else kind
            yield event.format(host=pick(["h2", "h3"]), unit=pick(UNITS), signal=pick(["TERM", "KILL"]), credential=pick(CREDENTIALS))


if __name__ == "__main__":
    if len(sys.argv) != 3 or not all(map(str.isdecimal, sys.argv[1:])) or int(sys.argv[2]) == 0:
        sys.exit("usage: years-plan.py SEED EVENTS, with whole numbers and at least one event")
    print(*itertools.islice(events(random.Random(int(sys.argv[1]))), int(sys.argv[2])))
