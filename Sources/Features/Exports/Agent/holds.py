"""Decides which NFS exports make their clients wait, and when Ganesha must restart to end the wait.

An export that was unloaded, or has lost its bricks, has lost its clients' open files, locks and cached writes.
Clients restore those only after a server's restart, so such an export stays held for the rest of the process.
"""
import mmap
from typing import Callable, Optional

import host

# packaging/ganesha/hold.c reads a mode and writes an errno for each export ID.
SERVE, HOLD, PASS_ERRORS = range(3)
TABLE_BYTES = 2 * 65536
# An error that returns this soon after this many restarts in a row is passed on to the clients for a while.
# The time covers the grace period and a client's pause between retries.
RELAPSE_SECONDS, RELAPSES, PASS_SECONDS = 120, 3, 600


class Holds:
    def __init__(self, path: str) -> None:
        self.path = path
        self._table = mmap.mmap(-1, TABLE_BYTES)
        self._known: set[int] = set()
        # The exports that were not loaded at some time while clients could reach this process.
        self.missed: set[int] = set()
        self._opened: Optional[float] = None
        self._relapses: dict[int, int] = {}
        self._generations: dict[int, str] = {}
        self._passes_until: dict[int, float] = {}

    @property
    def broken(self) -> set[int]:
        return {number for number in self._known if self._table[2 * number + 1]}

    def reset(self, known: set[int]) -> None:
        """Creates the table for a new process, with every export held."""
        host.write(self.path, "\0" * TABLE_BYTES)
        with open(self.path, "r+b") as file:
            self._table = mmap.mmap(file.fileno(), TABLE_BYTES)
        self._known, self.missed, self._opened = set(), set(), None
        self.hold(known)

    def hold(self, numbers: set[int]) -> None:
        self._known = self._known | numbers
        for number in numbers:
            self._table[2 * number] = HOLD

    def update(self, known: set[int], loaded: set[int], is_active: bool) -> None:
        """`known` has all NFS exports, including the paused ones. A deleted export's handles become stale."""
        self._opened = self._opened or host.now()
        for number in self._known - known:
            self._table[2 * number:2 * number + 2] = bytes(2)
        self._known = known
        self.missed = (self.missed & known) | (known - loaded) if is_active else set()
        for number in known:
            if number not in loaded or number in self.missed:
                self._table[2 * number] = HOLD
            else:
                self._table[2 * number] = PASS_ERRORS if host.now() < self._passes_until.get(number, 0) else SERVE

    def recover(self, loaded: set[int], generation_of: Callable[[int], str]) -> set[int]:
        """Returns the held exports that a new process could serve. The caller must then restart Ganesha.

        `generation_of` returns `Volume.generation`. An error in a new generation has a new cause, so it is no relapse.
        """
        broken = {number: generation for number in self.broken & loaded if (generation := generation_of(number))}
        is_soon = host.now() - (self._opened or 0) < RELAPSE_SECONDS
        for number, generation in broken.items():
            is_relapse = is_soon and generation == self._generations.get(number)
            self._generations[number] = generation
            self._relapses[number] = self._relapses.get(number, 0) + 1 if is_relapse else 0
            if self._relapses[number] >= RELAPSES:
                self._passes_until[number] = host.now() + PASS_SECONDS
        return set(broken) | (self.missed & loaded)
