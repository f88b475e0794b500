"""The lease that lets one node at a time serve a gateway.

Each node writes only its own record on the shared storage volume, and reads all the others. To take the
lease, a node writes a claim and then reads the records again. Of two nodes that do so at once, at least one
sees the other's claim and withdraws. A claim expires when its record has not changed for its duration.
Only the rates of the nodes' clocks must agree.
"""
import json
import os
from concurrent.futures import ThreadPoolExecutor
from dataclasses import asdict, dataclass, replace
from typing import Callable, NamedTuple, Optional, Protocol

import timeouts

IDLE, CLAIM, HOLD = "idle", "claim", "hold"
RECORD_BYTES = 512
# Each read takes four round trips to the slowest brick. One after another, they could outlast the lease.
READERS = ThreadPoolExecutor(16)


@dataclass(frozen=True)
class Record:
    state: str = IDLE
    # Counts the holders.
    term: int = 0
    # The newest configuration that the node has received.
    revision: int = 0
    # The duration of the claim.
    seconds: float = 0
    # The writer's clock before the write, and an ID of that clock.
    time: float = 0
    clock: str = ""
    # The node to which the lease was handed over.
    successor: str = ""


class Storage(Protocol):
    def read_all(self) -> dict[str, Optional[Record]]:
        """Returns the records by node. None is an unreadable record."""

    def write(self, node: str, record: Record) -> None: ...


class Directory:
    """One file for each node, overwritten in place so that no node needs a lock that another can hold."""

    def __init__(self, path: str, nodes: Callable[[], list[str]]) -> None:
        os.makedirs(path, mode=0o700, exist_ok=True)
        self._directory = os.open(path, os.O_RDONLY | os.O_DIRECTORY)
        self._nodes = nodes
        self._listed: tuple[list[str], set[str]] = ([], set())

    def read_all(self) -> dict[str, Optional[Record]]:
        nodes = self._nodes()
        # The listing finds nodes that were removed from the gateway, and may still hold the lease.
        if self._listed[0] != nodes:
            self._listed = (nodes, self._listed[1] | set(nodes) | set(os.listdir(self._directory)))
        contents = zip(self._listed[1], READERS.map(self._read, self._listed[1]))
        return {node: decode(data) for node, data in contents if data is not None}

    def _read(self, node: str) -> Optional[bytes]:
        try:
            descriptor = os.open(node, os.O_RDONLY, dir_fd=self._directory)
        except FileNotFoundError:
            return None
        try:
            return os.read(descriptor, RECORD_BYTES)
        finally:
            os.close(descriptor)

    def write(self, node: str, record: Record) -> None:
        descriptor = os.open(node, os.O_WRONLY | os.O_CREAT, 0o600, dir_fd=self._directory)
        try:
            if os.write(descriptor, json.dumps(asdict(record)).ljust(RECORD_BYTES).encode()) != RECORD_BYTES:
                raise OSError("short write")
        finally:
            os.close(descriptor)


def decode(data: bytes) -> Optional[Record]:
    """Ignores fields that a newer version has added."""
    try:
        fields = json.loads(data)
        values = {name: type(default)(fields[name]) if isinstance(default, str) else fields[name] + 0
                  for name, default in asdict(Record()).items()}
    except (ValueError, TypeError, KeyError):
        return None
    return Record(**values)


class Seen(NamedTuple):
    record: Optional[Record]
    # When a read first returned the record.
    read: float
    # The latest time at which its write can have begun.
    since: float


class Lease:
    def __init__(self, node: str, storage: Storage, seconds: float, now: Callable[[], float]) -> None:
        self._node, self._storage, self._seconds, self._now = node, storage, seconds, now
        self._clock = os.urandom(8).hex()
        self._own = Record()
        self._seen: dict[str, Seen] = {}
        self._read_at = self._created = now()
        # While this node holds the lease: when its servers must have stopped.
        self.deadline: Optional[float] = None

    @property
    def term(self) -> int:
        return max([self._own.term] + [record.term for record in self._records()])

    @property
    def revision(self) -> int:
        """The newest configuration that any node has received."""
        return max([self._own.revision] + [record.revision for record in self._records()])

    @property
    def is_superseded(self) -> bool:
        """True if another node has taken over, which happens if this node's clock was stopped."""
        return self.term > self._own.term

    def observe(self) -> None:
        began = self._now()
        records = self._storage.read_all()
        ended = self._now()
        for node, record in records.items():
            last = self._seen.get(node)
            if last and last.record == record:
                continue
            since = ended
            # The read that returns a dead holder's last record also waits for that node's brick. The
            # writer's clock dates the record without that delay.
            if last and last.record and record and record.clock == last.record.clock:
                since = min(ended, last.read + max(0, record.time - last.record.time))
            self._seen[node] = Seen(record, ended, since)
        self._read_at = began

    def publish(self, revision: int) -> None:
        """Records this node's configuration, and withdraws any claim that it left. Call it after `observe`."""
        stored = self._seen[self._node].record if self._node in self._seen else None
        own = stored or self._own
        self._own = replace(own, state=IDLE, revision=max(revision, own.revision))
        if self._own != stored:
            self._write()

    def successor(self, first: str, seconds: float) -> str:
        """Returns the node for which a free lease is reserved, if any. A new lease is reserved for `first`."""
        if self.term == 0:
            return first if self._now() - self._created < 2 * seconds else ""
        for seen in self._seen.values():
            if seen.record and seen.record.term == self.term and self._now() - seen.read < seconds:
                return seen.record.successor
        return ""

    def is_free(self) -> bool:
        return all(self._has_expired(seen) for node, seen in self._seen.items() if node != self._node)

    def acquire(self) -> bool:
        if not self.is_free():
            return False
        revision = self.revision
        self._own = replace(self._own, state=CLAIM)
        began = self._write()
        self.observe()
        if not self.is_free() or self.revision > revision or self._now() >= self._end(began):
            self.release(self._own.successor)
            return False
        self._own = replace(self._own, state=HOLD, term=self.term + 1, successor="")
        self.deadline = self._end(began)
        return True

    def renew(self, revision: int) -> None:
        """Moves the deadline, unless it has passed before the write completes."""
        assert self.deadline is not None
        self._own = replace(self._own, revision=max(revision, self._own.revision))
        if self._now() < self.deadline:
            began = self._write()
            if self._now() < self.deadline:
                self.deadline = self._end(began)

    def release(self, successor: str = "") -> None:
        """The servers must have stopped."""
        self.deadline = None
        self._own = replace(self._own, state=IDLE, successor=successor)
        self._write()

    def _end(self, began: float) -> float:
        return began + self._seconds - timeouts.MARGIN

    def _write(self) -> float:
        self._own = replace(self._own, seconds=self._seconds, time=self._now(), clock=self._clock)
        self._storage.write(self._node, self._own)
        return self._own.time

    def _records(self) -> list[Record]:
        return [seen.record for seen in self._seen.values() if seen.record]

    def _has_expired(self, seen: Seen) -> bool:
        if seen.record is None:
            return self._read_at >= seen.since + self._seconds
        return seen.record.state == IDLE or self._read_at >= seen.since + seen.record.seconds
