"""Tests the gateway agent's lease in simulated time, and its fence with real processes. Needs no root."""
import heapq
import os
import random
import signal
import subprocess
import sys
import threading
import unittest

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)) + "/../../Sources/Features/Exports/Agent")
import host  # noqa: E402
import lease  # noqa: E402
from fence import Fence  # noqa: E402


class World:
    """Runs one node at a time, in the order of simulated time. Every storage call takes a random time."""

    def __init__(self, seed):
        self.random, self.time, self.queue, self.records = random.Random(seed), 0.0, [], {}
        self.idle = threading.Semaphore(0)
        self.terms = []  # [start, end] of each node's turn

    def sleep(self, seconds):
        turn = threading.Semaphore(0)
        heapq.heappush(self.queue, (self.time + seconds, self.random.random(), turn))
        self.idle.release()
        turn.acquire()

    def delay(self):
        self.sleep(self.random.uniform(0, 9 if self.random.random() < 0.02 else 0.05))

    def read_all(self):
        records = {}
        for node in "abc":
            self.delay()
            if node in self.records:
                records[node] = self.records[node]
        self.delay()
        return records

    def write(self, node, record):
        self.delay()
        self.records[node] = record
        self.delay()

    def node(self, name, kind):
        """Acts as in a partition, where VRRP elects every node."""
        while self.time < 200:
            offset = self.random.uniform(0, 1e6)
            own = kind(name, self, 7, lambda: self.time + offset)
            while own.deadline is None and self.time < 200:
                own.observe()
                own.publish(1)
                if not own.acquire():
                    self.sleep(self.random.uniform(0, 1))
            if own.deadline is None:
                break
            term = [self.time, own.deadline - offset]
            self.terms.append(term)
            while self.time < term[1] and self.random.random() > 0.05:
                own.renew(1)
                term[1] = own.deadline - offset
                self.sleep(0.5)
            if self.random.random() < 0.5:
                term[1] = min(term[1], self.time)
                own.release()
            self.sleep(max(0, term[1] - self.time) + self.random.uniform(0, 12))
        self.idle.release()

    def has_overlap(self, kind=lease.Lease):
        for name in "abc":
            threading.Thread(target=self.node, args=(name, kind), daemon=True).start()
            assert self.idle.acquire(timeout=60)
        while self.queue:
            self.time, _, turn = heapq.heappop(self.queue)
            turn.release()
            assert self.idle.acquire(timeout=60)
        assert len(self.terms) > 2
        return any(later[0] < earlier[1] for earlier, later in zip(self.terms, self.terms[1:]))


class Memory:
    def __init__(self):
        self.time, self.records, self.stall = 100.0, {}, 0

    def read_all(self):
        self.time, self.stall = self.time + self.stall, 0
        return dict(self.records)

    def write(self, node, record):
        self.records[node] = record

    def join(self, name, revision=1):
        own = lease.Lease(name, self, 7, lambda: self.time)
        own.observe()
        own.publish(revision)
        return own


class Tests(unittest.TestCase):
    def test_two_nodes_never_hold_the_lease(self):
        for seed in range(int(os.environ.get("ROUNDS", 10))):
            self.assertFalse(World(seed).has_overlap(), f"seed {seed}")

    def test_the_simulation_finds_a_claim_that_is_not_verified(self):
        class Careless(lease.Lease):
            def observe(self):
                if self._own.state != lease.CLAIM:
                    super().observe()

        self.assertTrue(any(World(seed).has_overlap(Careless) for seed in range(20)))

    def test_a_stalled_read_does_not_delay_the_takeover(self):
        memory = Memory()
        holder, standby = memory.join("a"), memory.join("b")
        self.assertTrue(holder.acquire())
        standby.observe()
        memory.time += 0.5
        holder.renew(1)
        memory.stall = 3
        for memory.time, is_free in ((100.5, False), (107.4, False), (107.5, True)):
            standby.observe()
            self.assertEqual(standby.is_free(), is_free)

    def test_a_newer_revision_or_holder_is_noticed(self):
        memory = Memory()
        old = memory.join("a")
        new = memory.join("b", revision=2)
        self.assertFalse(old.acquire())
        self.assertTrue(new.acquire())
        memory.records["c"] = lease.Record(lease.HOLD, term=2)
        new.observe()
        self.assertTrue(new.is_superseded)

    def test_a_damaged_record_counts_as_a_claim(self):
        generator = random.Random(1)
        valid = b'{"state":"idle","term":1,"revision":2,"seconds":7,"time":1.5,"clock":"","successor":"","new":1}'
        self.assertEqual(lease.decode(valid).revision, 2)
        for _ in range(2000):
            bent = bytearray(valid)
            bent[generator.randrange(len(bent))] = generator.randrange(256)
            lease.decode(bytes(bent[generator.choice((0, 0, 9)):]))
        memory = Memory()
        memory.records["b"] = lease.decode(b"")
        self.assertFalse(memory.join("a").acquire())

    def test_the_fence_kills_stopped_processes(self):
        server, fence = subprocess.Popen(["sleep", "600"], start_new_session=True), Fence()
        self.addCleanup(server.kill)
        fence.protect("server", server.pid)
        fence.extend(host.now() + 600)
        self.assertIsNone(server.poll())
        server.send_signal(signal.SIGSTOP)
        fence.extend(host.now() + 2)
        fence._guard.send_signal(signal.SIGSTOP)
        self.assertEqual(server.wait(60), -signal.SIGKILL)
        fence._guard.communicate()
