"""Tests how the gateway agent pauses and resumes exports, with fake servers and mounts. Needs no root."""
import json
import os
import sys
import tempfile
import unittest
from unittest import mock

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)) + "/../../Sources/Features/Exports/Agent")
import agent  # noqa: E402
import host  # noqa: E402
import resumption  # noqa: E402

EXPORT = {"id": 1, "name": "a", "volume": "gv0", "path": {"description": "/"}, "nfs": True, "smb": True}


class FakeVolume:
    is_finished = is_connected = False
    is_whole = True
    failures = 0

    def __init__(self, *_):
        pass

    def problem(self, _):
        return "" if self.is_connected else "starting"


class AgentCase(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.time = 1.0
        election = mock.Mock(problem="", state="MASTER")
        for patch in (
            mock.patch.multiple(host, RUN=directory.name, BRICKD_STATE=directory.name, now=lambda: self.time,
                                log=mock.Mock(), notify_systemd=mock.Mock(), background=mock.Mock()),
            mock.patch.multiple(agent, clean=mock.Mock(), Fence=lambda: mock.Mock(has_fired=False), network=mock.Mock(),
                                Election=lambda _: election, Volume=FakeVolume),
        ):
            patch.start()
            self.addCleanup(patch.stop)
        os.makedirs(directory.name + "/gateways/office")
        self.configure(is_paused=True)
        self.agent = agent.Agent("office")
        self.agent.newest_revision = 1
        self.apply()

    def configure(self, is_paused):
        exports = {"exports": [], "paused": [EXPORT]} if is_paused else {"exports": [EXPORT]}
        host.write(agent.Config.path("office"), json.dumps({
            "id": "x", "revision": 1, "node": "h1", "nodes": ["h1"], "moves": 0, "address": "192.0.2.1/24",
            "interface": "eth0", "files": {}, **exports}))

    def apply(self):
        """Does the work of the servers' threads, and returns the IDs that they serve."""
        for server in self.agent.servers:
            server.applied = server._config()
            server.served = set(server.applied.exports_for(server.protocol))
        return self.agent.ganesha.served

    def tick(self, seconds=0.5):
        self.time += seconds
        self.agent.storage_state = (self.time, "")
        self.agent._tick()
        status = json.loads(host.read(self.agent.directory + "/status.json"))
        return status["state"], list(status["failedExports"]), status["paused"]

    def resume(self):
        self.configure(is_paused=False)
        self.assertEqual(self.tick(), ("standby", [], [1]))
        self.assertEqual(self.apply(), set())
        self.agent.volumes["gv0"].is_connected = True
        self.assertEqual(self.tick(), ("standby", [], [1]))
        self.assertEqual(self.apply(), {1})
        self.assertEqual(self.tick(), ("standby", [], []))


class PauseTests(AgentCase):
    def test_a_paused_node_takes_over_and_stays_active(self):
        self.assertEqual(self.tick(), ("standby", [], [1]))
        self.agent.deadline = 1000
        for _ in range(3):
            self.assertEqual(self.tick(60), ("active", [], [1]))

    def test_a_volume_that_does_not_return_is_reported(self):
        self.configure(is_paused=False)
        self.tick()
        self.assertEqual(self.tick(resumption.VOLUME_SECONDS + resumption.LOAD_SECONDS), ("unready", ["a"], []))
        self.assertEqual(self.apply(), {1})

    def test_a_short_pause_still_unloads_the_volume(self):
        self.resume()
        for is_paused in (True, False):
            self.configure(is_paused)
            self.assertEqual(self.tick(), ("standby", [], [1]))
        self.assertEqual(self.apply(), set())
        self.tick()
        self.assertEqual(self.apply(), set())
        self.agent.volumes["gv0"].is_finished = True
        self.tick()
        self.resume()

    def test_a_holder_that_missed_the_start_gives_way(self):
        self.agent.deadline = 1000
        self.tick()
        # The priorities of a gateway's nodes differ by up to 7.
        self.assertLess(self.agent.election.set_bonus.call_args.args[0] + 7, agent.COMPLETE_BONUS)
        self.agent.election.state = "BACKUP"
        self.tick()
        self.assertRaises(host.Failure, self.tick, agent.GRACE_SECONDS + 1)
