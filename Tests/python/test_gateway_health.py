"""Tests the gateway agent's holds, health checks and connections, with fakes and on loopback. Needs no root."""
import dataclasses
import errno
import os
import shutil
import socket
import struct
import sys
import unittest
from functools import partial
from unittest import mock

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
from test_gateway_pause import AgentCase, agent, host  # noqa: E402
import fence  # noqa: E402
import holds  # noqa: E402
import mounts  # noqa: E402
import probes  # noqa: E402
import servers  # noqa: E402
import timeouts  # noqa: E402


class HoldTests(AgentCase):
    def start(self, loaded=(1, 2), is_active=True):
        self.holds = self.agent.ganesha.holds
        self.holds.reset({1, 2})
        self.assertEqual(self.modes(), [holds.HOLD] * 2)
        self.holds.update({1, 2}, set(loaded), is_active)

    def modes(self):
        return [ord(mode) for mode in host.read(self.holds.path)[2:6:2]]

    def lose_bricks(self):
        with open(self.holds.path, "r+b") as file:
            os.pwrite(file.fileno(), bytes([errno.ENOTCONN]), 3)

    def test_a_missing_export_is_held_until_a_restart_if_clients_could_reach_it(self):
        for is_active, mode, recovered in ((True, holds.HOLD, {1}), (False, holds.SERVE, set())):
            self.start([2], is_active)
            self.assertEqual((self.modes(), self.holds.recover({2}, bool)), ([holds.HOLD, holds.SERVE], set()))
            self.holds.update({1, 2}, {1, 2}, is_active)
            self.assertEqual((self.modes()[0], self.holds.recover({1, 2}, bool)), (mode, recovered))

    def test_a_deleted_export_is_not_held(self):
        self.start([2])
        self.holds.update({2}, {2}, True)
        self.assertEqual(self.modes(), [holds.SERVE] * 2)

    def test_restarts_wait_for_quorum_and_end_if_they_do_not_help(self):
        for seconds, mode in ((holds.RELAPSE_SECONDS, holds.SERVE), (100, holds.PASS_ERRORS)):
            for _ in range(holds.RELAPSES):
                self.start()
                self.lose_bricks()
                self.assertEqual(self.holds.recover({1, 2}, lambda _: ""), set())
                self.time += seconds
                self.assertEqual(self.holds.recover({1, 2}, lambda _: "a"), {1})
            self.start()
            self.assertEqual(self.modes(), [mode, holds.SERVE])

    def test_a_series_of_graph_changes_or_outages_never_reaches_the_clients(self):
        volume = mounts.Volume("office", "gv0", None, None, None)
        for graph, has_quorum in [(name, True) for name in "abcde"] + [("e", False), ("e", True)] * 5:
            volume.is_whole = has_quorum
            self.start()
            self.assertEqual(self.modes(), [holds.SERVE] * 2)
            self.lose_bricks()
            with mock.patch.object(os, "readlink", return_value=graph):
                self.assertEqual(bool(self.holds.recover({1, 2}, lambda _: volume._read_generation())), has_quorum)


class RestartTests(AgentCase):
    def config(self, text=""):
        return dataclasses.replace(self.agent.config, files={"ganesha.conf": text})

    def test_a_restart_during_the_grace_period_keeps_one_record_of_each_client(self):
        shared, ganesha = host.RUN + "/nfs", self.agent.ganesha
        for record in ("v4old/idle", "v4old/busy", "v4recov/busy"):
            os.makedirs(f"{shared}/{record}")
        ganesha._bus = mock.Mock(poll=lambda: None)
        ganesha.take_over(shared, mock.Mock())
        ganesha.prepare(self.config())
        old, current = ganesha._recovery + "/v4old", ganesha._recovery + "/v4recov"
        self.assertEqual([sorted(os.listdir(each)) for each in (old, current)], [["busy", "idle"], []])
        # Ganesha reads and deletes these while its grace period runs, so they must not be on shared storage.
        self.assertFalse(os.path.islink(old))
        ganesha.started()
        self.assertEqual([os.readlink(old), os.readlink(current)], [shared + "/v4old", shared + "/v4recov"])
        self.assertEqual(sorted(os.listdir(old)), ["busy", "idle"])

    def test_a_process_that_started_on_a_standby_cannot_delete_the_shared_records(self):
        ganesha = self.agent.ganesha
        ganesha._bus = mock.Mock(poll=lambda: None)
        ganesha.prepare(self.config())
        with ganesha.lock:
            ganesha.take_over(host.RUN + "/nfs", mock.Mock())
        ganesha.started()
        self.assertEqual(os.listdir(ganesha._recovery), [])
        self.assertTrue(ganesha.restart_reason)

    def test_ganesha_restarts_when_an_upgrade_adds_the_libraries(self):
        ganesha = self.agent.ganesha
        ganesha.applied = self.config()
        with mock.patch.object(os, "kill"), mock.patch.object(host, "wait_until"):
            for text, restarts in (("EXPORT {}", False), ('Plugins_Dir = "/a";', True)):
                ganesha.reload(self.config(text))
                self.assertEqual(bool(ganesha.restart_reason), restarts)


class TakeoverTests(AgentCase):
    """Each deletion of a record takes 5 s, and the lease's thread then runs."""
    CLIENTS = {f"client{number}" for number in range(40)}

    def setUp(self):
        super().setUp()
        self.resume()
        self.agent.shared, self.agent.deadline = host.RUN + "/shared", 1000
        self.records, self.lease, self.states = self.agent.shared + "/nfs/", mock.Mock(is_superseded=False, deadline=1000), []
        for client in self.CLIENTS:
            os.makedirs(f"{self.records}v4recov/{client}/rest of a long name")
        self.ganesha = self.agent.ganesha
        self.ganesha.pid, self.ganesha._call = 1, mock.Mock(return_value=[True, ""])
        patch = mock.patch.object(shutil, "rmtree", partial(self.delete, shutil.rmtree))
        patch.start()
        self.addCleanup(patch.stop)

    def delete(self, rmtree, path, **options):
        rmtree(path, **options)
        if "/client" in path:
            self.time += 5
            self.agent._renew(self.lease)
            self.states.append(self.agent._status[1]["state"])

    def names(self, directory):
        return {name for name in os.listdir(directory) if os.listdir(f"{directory}/{name}") == ["rest of a long name"]}

    def assert_abandoned(self):
        self.assertRaises(host.Failure, self.tick)
        self.agent.address.hold.assert_not_called()
        self.assertEqual(self.names(self.records + "v4old") | self.names(self.records + "v4recov"), self.CLIENTS)

    def test_a_slow_takeover_keeps_the_lease_and_the_whole_grace_period(self):
        recovery = self.ganesha._recovery

        def start_grace(*_):
            self.assertEqual((self.names(recovery + "/previous/v4recov"), len(self.states)), (self.CLIENTS, 40))
            self.assertFalse(os.path.islink(recovery + "/v4old"))
            return [True, ""]

        self.ganesha._call.side_effect = start_grace
        self.assertEqual(self.tick()[0], "active")
        self.assertEqual((self.ganesha._call.call_count, self.lease.renew.call_count, self.states[-1]), (1, 40, "unready"))
        self.assertEqual((self.names(recovery + "/v4old"), os.listdir(recovery + "/v4recov")), (self.CLIENTS, []))

    def test_a_hung_takeover_loses_the_lease(self):
        self.time += 2 * timeouts.LEASE + 1
        self.agent._renew(self.lease)
        self.lease.renew.assert_not_called()

    def test_a_superseded_node_leaves_the_other_records_and_the_address_alone(self):
        self.lease.is_superseded = True
        self.assert_abandoned()
        self.assertEqual(len(self.states), 1)

    def test_a_node_that_enters_maintenance_does_not_add_the_address(self):
        def enter(*_):
            host.write(host.BRICKD_STATE + "/maintenance", "")
            return [True, ""]
        self.ganesha._call = enter
        self.assert_abandoned()

    def test_a_revoked_export_is_not_served_after_the_takeover(self):
        def revoke(*_):
            path = agent.Config.path("office")
            host.write(path, host.read(path).replace('"revision": 1', '"revision": 2'))
            return [True, ""]

        self.ganesha._call.side_effect = revoke
        self.assert_abandoned()


class HealthTests(AgentCase):
    def test_a_node_without_samba_serves_nfs_until_it_is_outranked(self):
        self.resume()
        self.agent.samba.served, self.agent.samba.problem = set(), "Samba failed"
        self.assertEqual(self.tick(), ("unready", ["a"], []))
        self.assertEqual(self.tick(agent.GRACE_SECONDS), ("standby", ["a"], []))
        self.agent.deadline = 1000
        self.assertEqual(self.tick(60), ("active", ["a"], []))
        self.agent.election.state = "BACKUP"
        self.tick()
        self.assertRaises(host.Failure, self.tick, agent.GRACE_SECONDS + 1)

    def test_an_outranked_node_releases_the_address_only_if_it_has_lost_a_set(self):
        self.resume()
        self.agent.deadline, self.agent.election.state = 1000, "BACKUP"
        self.tick()
        self.assertEqual(self.tick(agent.GRACE_SECONDS + 1), ("active", [], []))
        self.agent.volumes["gv0"].is_whole = False
        self.tick()
        self.assertRaises(host.Failure, self.tick, agent.GRACE_SECONDS + 1)

    def begin_reclaim(self):
        self.resume()
        ganesha = self.agent.ganesha
        self.agent.deadline, self.agent.election.state = 1000, "BACKUP"
        ganesha.holds.reset({1})
        with mock.patch.object(ganesha.holds, "recover", return_value={1}):
            ganesha.supervise(self.agent.config)
        ganesha._stop()
        self.tick()
        return ganesha

    def test_a_slow_restart_for_a_reclaim_keeps_the_address_for_a_limited_time(self):
        self.begin_reclaim()
        self.assertEqual(self.tick(servers.START_SECONDS - 1), ("active", ["a"], []))
        self.tick(1)
        self.assertRaises(host.Failure, self.tick, agent.GRACE_SECONDS + 1)

    def test_a_failed_restart_for_a_reclaim_gets_no_extra_time(self):
        ganesha = self.begin_reclaim()
        with mock.patch.object(servers.time, "sleep"):
            ganesha._fail(self.agent.config, host.Failure("the process exited"))
        self.tick()
        self.assertRaises(host.Failure, self.tick, agent.GRACE_SECONDS + 1)

    def test_a_node_that_loses_a_set_during_a_reclaim_gets_no_extra_time(self):
        self.begin_reclaim()
        self.agent.volumes["gv0"].is_whole = False
        self.tick()
        self.assertRaises(host.Failure, self.tick, agent.GRACE_SECONDS + 1)

    def test_failed_requests_are_reported_and_restart_only_their_server(self):
        self.resume()
        for status, failed in ((10006, ["a"]), (probes.NFS4ERR_DELAY, []), (0, [])):
            with mock.patch.object(probes, "nfs", return_value=status):
                self.agent.ganesha.check()
            self.assertEqual(self.tick()[1], failed)
        with mock.patch.object(probes, "smb", side_effect=TimeoutError()):
            for restarts in (False, True):
                self.agent.samba.check()
                self.assertEqual([bool(server.restart_reason) for server in self.agent.servers], [False, restarts])

    def test_samba_gets_the_sid_and_keeps_the_administrators_modules(self):
        files = {"passwd": "", "group": "", "smbpasswd": "", "sid": "S-1", "smb.conf": "vfs objects = shadow_copy2"}
        with mock.patch.multiple(host, SAMBA_STATE=host.RUN, run=mock.Mock(return_value="catia fruit\n")):
            self.agent.samba.prepare(dataclasses.replace(self.agent.config, files=files))
            self.assertEqual(host.run.call_args.args[2:], ("setlocalsid", "S-1"))
        self.assertEqual(host.read(self.agent.directory + "/smb.conf"), "vfs objects = catia fruit shadow_copy2")

    def test_only_a_candidate_reads_the_lease_often(self):
        self.tick()
        lease = mock.Mock(deadline=None, is_free=lambda: False)
        for self.agent.election.state, seconds in (("BACKUP", timeouts.STANDBY_READ), ("MASTER", timeouts.CANDIDATE_READ)):
            self.assertEqual(self.agent._lease_interval(lease), seconds)

    def test_mounts_ignore_setuid_bits_and_devices(self):
        with mock.patch.object(mounts.subprocess, "Popen") as start, mock.patch.object(host, "unmount"):
            self.assertRaises(host.Failure, self.agent.storage.start)
        self.assertIn("--fuse-mountopts=nosuid,nodev", start.call_args.args[0])


class ConnectionTests(unittest.TestCase):
    def setUp(self):
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.addCleanup(self.listener.close)

    def respond(self, reply):
        def serve():
            with self.listener.accept()[0] as connection:
                connection.recv(4096)
                connection.sendall(struct.pack("!I", len(reply)) + reply)

        host.background(serve)
        return self.listener.getsockname()

    def test_an_open_port_is_not_health(self):
        self.assertEqual(probes.nfs(*self.respond(struct.pack("!2I16xI", 1, 1, 70)), "a"), 70)
        for reply in (b"", b"x" * 80):
            self.assertRaises(host.Failure, probes.nfs, *self.respond(reply), "a")
            self.assertRaises(host.Failure, probes.smb, *self.respond(reply))

    def test_a_guarded_connection_ends_with_a_reset(self):
        with socket.create_connection(self.listener.getsockname()):
            fence.discard_unsent_at_exit(os.getpid())
        with self.listener.accept()[0] as brick:
            self.assertRaises(ConnectionResetError, brick.recv, 1)
