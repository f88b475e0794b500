"""The careless operator's backups and claims. Tests/harness/careless/start runs it."""
import os
import random
import sys

import session
from backups import Backups
from claims import Claims
from volumes import Volume


def operate(commands, is_short):
    mirror = Volume("mirror", replicas=2)
    volumes = [mirror]
    if not is_short:
        # `btrfs` gets no faults, because each backup would then wait 30 s for its snapshot.
        plain, btrfs = Volume("plain", sets=3), Volume("btrfs", disk="/run/bricks/btrfs")
        plain.add_files(80)
        volumes += [plain, btrfs]
    for volume in volumes:
        volume.add_files(10)
    with session.uncounted():
        backups, claims = Backups(volumes), Claims(Volume("pool", sets=3))
    situations = [lambda: backups.while_saving(mirror), lambda: backups.while_replica_is_stale(mirror), claims.while_set_is_down]
    if not is_short:
        situations += [
            lambda: backups.while_idle(random.choice(volumes)),
            lambda: backups.while_saving(random.choice([plain, plain, btrfs])),
            lambda: backups.while_set_is_down(random.choice([plain, mirror])),
            lambda: backups.while_migrating(plain),
            lambda: backups.restore(random.choice(volumes)),
            backups.prune,
            claims.while_set_is_down,
            claims.while_set_is_down,
            claims.while_migrating,
        ]
    # The first round always finishes, so that every seed covers every situation.
    turn = 0
    while turn < len(situations) or len(session.outcomes) < commands:
        if turn % len(situations) == 0:
            random.shuffle(situations)
        situations[turn % len(situations)]()
        turn += 1
    claims.finish()
    backups.finish()
    session.say(f"{sum(session.outcomes)} of {len(session.outcomes)} commands succeeded; backups: {counts(backups.totals)}")


def counts(counter):
    return ", ".join(f"{kind} ({count})" for kind, count in sorted(counter.items()))


random.seed(int(os.environ["SEED"]))
try:
    operate(int(os.environ["COMMANDS"]), bool(os.environ.get("SHORT")))
finally:
    if session.violations:
        print("FAILED:", counts(session.violations), flush=True)
sys.exit(bool(session.violations))
