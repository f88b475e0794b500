"""Repeats plugin calls at bad moments, and checks that no live claim loses a file."""
import contextlib
import os
import random

from plugins import CSIClaim, DockerClaim, Failure, Missing
from session import eventually, uncounted, violation

# Enough that every set has some.
FILES = 16


class Claims:
    def __init__(self, pool):
        self._pool, self._serial = pool, 0
        # Maps each live claim to its directory in the pool.
        self._live = {}
        # A container on the second Docker host uses this claim.
        self._held = None
        self._replenish()

    def while_set_is_down(self):
        bricks = random.choice(self._pool.sets)
        self._pool.take_down(bricks)
        changes = self._repeat_calls()
        self._pool.bring_up(bricks)
        self._recover(*changes)

    def while_migrating(self):
        with self._pool.migration():
            changes = self._repeat_calls()
        self._recover(*changes)

    def finish(self):
        for claim in list(self._live):
            self._retry(claim, claim.get, lambda: self._use(claim, 0))

    def _repeat_calls(self):
        """Any call may fail. Returns a claim whose deletion has been requested, and one whose creation has."""
        for claim in self._live:
            for call in random.sample([claim.create, claim.get, claim.find_in_list, lambda: self._start_container(claim)], 4):
                try:
                    call()
                except Missing as error:
                    violation(f"live-claim-missing/{claim.plugin}", f"{claim.name}: {error}")
                except Failure:
                    pass
        if self._held in self._live:
            with contextlib.suppress(Failure):
                self._held.delete()
                violation("used-claim-removed", self._held.name)
        old = random.choice([claim for claim in self._live if claim is not self._held])
        new = self._new(type(old))
        del self._live[old]
        for call in old.delete, new.create:
            with contextlib.suppress(Failure):
                call()
        return old, new

    def _start_container(self, claim):
        root = claim.mount()
        # An error is better than an empty directory.
        with contextlib.suppress(OSError):
            if not os.listdir(root):
                violation(f"mount-empty/{claim.plugin}", claim.name)
        claim.unmount()

    def _recover(self, old, new):
        self._retry(old, old.delete)
        self._add(new)
        for claim, directory in list(self._live.items()):
            if wrong := claim.model.differences(directory):
                del self._live[claim]
                violation(f"claim-lost-files/{claim.plugin}", f"{claim.name}: {wrong}")
        self._replenish()
        claim = random.choice(list(self._live))
        self._retry(claim, lambda: self._use(claim, 3))

    def _replenish(self):
        for kind, count in (CSIClaim, 3), (DockerClaim, 2):
            for _ in range(count - sum(isinstance(claim, kind) for claim in self._live)):
                self._add(self._new(kind))
        if self._held not in self._live:
            self._held = next(claim for claim in reversed(self._live) if isinstance(claim, DockerClaim))
            self._retry(self._held, lambda: self._held.mount("b"))

    def _new(self, kind):
        self._serial += 1
        return kind(f"{kind.plugin}{self._serial}")

    def _add(self, claim):
        # While the plugin cannot read the pool, Docker's Create may succeed without creating the claim.
        if self._retry(claim, claim.create, lambda: self._use(claim, FILES)):
            self._pool.remount()
            self._live[claim] = next(self._pool.root.glob(f"claims/*.*/data/{claim.name}-0")).parent

    def _use(self, claim, saves):
        root = claim.mount()
        # The plugin's client may still be reconnecting.
        if eventually(3, lambda: not claim.model.differences(root)):
            for number in range(saves):
                claim.model.save(root, f"{claim.name}-{number}")
        else:
            self._live.pop(claim, None)
            violation(f"mount-wrong/{claim.plugin}", f"{claim.name}: {claim.model.differences(root)}")
        claim.unmount()

    def _retry(self, claim, *calls):
        """Repeats calls on the healthy pool, as Kubernetes does. Returns true once all have succeeded."""
        def succeeds():
            with contextlib.suppress(Failure):
                for call in calls:
                    call()
                return True

        with uncounted():
            if eventually(4, succeeds):
                return True
        self._live.pop(claim, None)
        violation(f"claim-stuck/{claim.plugin}", f"{claim.name}: calls still fail on the healthy pool")
        return False
