"""Decides when this node serves the gateway.

    standby --(elected by VRRP, and the lease is free)--> active --(a lost lease, or a move)--> exit

A process is active at most once. systemd then starts a new one with new servers, so no cache or lock
survives from an earlier term. A server that fails is restarted alone, which spares the other protocol.
"""
import errno
import json
import os
import random
import select
import signal
import threading
import time
import traceback
from typing import NoReturn, Optional

import clients
import host
import network
import timeouts
from cleanup import clean
from config import Config
from election import COMPLETE_BONUS, FAULT, HOLDER_BONUS, PAUSED_BONUS, Election
from fence import Fence, discard_unsent_at_exit
from lease import Directory, Lease
from mounts import LEASE_OPTIONS, Mount, Volume
from resumption import Resumption
from servers import Ganesha
from smb import Samba

TICK_SECONDS = 1
# How long a node waits for a missing export or a newer configuration, before it acts without it.
GRACE_SECONDS = 20
# When the address is announced, in seconds after the takeover.
ANNOUNCEMENTS = (0, 1, 2, 5, 10, 30)


class Timer:
    """Measures for how long a condition has been true."""

    def __init__(self) -> None:
        self._since: Optional[float] = None

    def seconds(self, condition: object) -> float:
        self._since = (self._since or host.now()) if condition else None
        return host.now() - self._since if self._since else 0


class Agent:
    def __init__(self, name: str) -> None:
        clean(name)
        self.name, self.directory = name, f"{host.RUN}/{name}"
        self._stamp = os.stat(Config.path(name))
        self.config = Config.load(name)
        for part, mode in (("", 0o755), ("/private", 0o700), ("/volumes", 0o700), ("/shares", 0o755)):
            os.makedirs(self.directory + part, mode)
        host.write(self.directory + "/address", self.config.address)
        self.address = network.Address(self.config.address, self.config.interface)
        self.address.prepare()
        self.fence = Fence()
        self.election = Election(name)
        self.resumption = Resumption(self.config, host.now)
        self.ganesha = Ganesha(name, lambda: self.resumption.config, self.fence, self._generation_of)
        self.samba = Samba(name, lambda: self.resumption.config, self.fence)
        self.servers = [self.ganesha, self.samba]
        self.volumes: dict[str, Volume] = {}
        self.storage = Mount(name, "gluster_shared_storage", LEASE_OPTIONS, self.fence)
        self.shared = f"{self.storage.path}/gateways/{self.config.id}"
        self._wake = os.pipe2(os.O_NONBLOCK | os.O_CLOEXEC)
        self._timers = {key: Timer() for key in ("incomplete", "outdated", "outranked", "free")}
        self._status: tuple[float, dict] = (0, {})

        # Shared with the lease's thread, which is the only one that waits for shared storage on every tick.
        self.is_eligible = False
        self.ticked = host.now()
        self.deadline: Optional[float] = None
        self.term = self.newest_revision = 0
        self.storage_state = (host.now(), "shared storage is not mounted yet")
        self.exit_reason = ""
        self.successor = ""
        self._may_release = threading.Event()
        self._wake_lease = threading.Event()
        self._alert_until = 0.0
        self.released = threading.Event()

        # Set at the takeover.
        self.active_since: Optional[float] = None
        self._moves = self._failures = 0
        self._announcements = list(ANNOUNCEMENTS)
        self._held_until = 0.0

    def run(self) -> NoReturn:
        signal.signal(signal.SIGTERM, lambda *_: self.request_exit("the unit is stopping"))
        threading.excepthook = self._crashed
        for body in (self._keep_lease, lambda: self.election.run(lambda: self.config),
                     *(server.run for server in self.servers)):
            host.background(body)
        host.notify_systemd("READY=1")
        try:
            while not self.exit_reason:
                self._tick()
                ready = select.select([self.election.fifo, self._wake[0]], [], [], TICK_SECONDS)[0]
                if self.election.fifo in ready:
                    self.election.read()
                    self._alert()
                if self._wake[0] in ready:
                    os.read(self._wake[0], 64)
        except (host.Failure, OSError) as error:
            self.exit_reason = self.exit_reason or str(error)
        self._exit()

    def request_exit(self, reason: str) -> None:
        self.exit_reason = self.exit_reason or reason
        os.write(self._wake[1], b".")

    def _alert(self) -> None:
        """Makes a standby read the lease often for a while, because a handover may follow."""
        self._alert_until = host.now() + timeouts.STANDBY_READ
        self._wake_lease.set()

    def _crashed(self, thread: "threading.ExceptHookArgs") -> None:
        traceback.print_exception(thread.exc_type, thread.exc_value, thread.exc_traceback)
        self.request_exit(f"internal error: {thread.exc_value}")

    def _begin_step(self) -> None:
        """Shows the lease's thread that the main thread is alive."""
        self.ticked = host.now()
        if self.fence.has_fired:
            raise host.Failure("this node did not renew its lease on the gateway address in time")

    def _tick(self) -> None:
        self._begin_step()
        self._follow_config()
        config = self.config
        failed = self._failed_exports(config)
        self.resumption.advance(config, {name for name, volume in self.volumes.items() if volume.is_connected},
                                {export["id"] for export in config.exports if export["name"] not in failed})
        resuming = self.resumption.pending
        for export in config.exports:
            if export["id"] in resuming:
                del failed[export["name"]]
        incomplete = self._timers["incomplete"].seconds(failed)
        state, problem = self._condition(config)
        if state == "standby" and failed and (incomplete < GRACE_SECONDS or not (resuming or self._serves_any(config))):
            # A client that finds its export missing gets errors, whereas it waits for a missing address.
            state, problem = "unready", "export {}: {}".format(*next(iter(failed.items())))
        self.is_eligible = state == "standby"
        is_partial = bool(config.paused) or not all(volume.is_whole for volume in self.volumes.values())
        if self.deadline is not None:
            if self.active_since is None:
                self._take_over(config)
            self._check_holder(config, state, is_partial or bool(failed and not self.ganesha.is_restarting_for_reclaim))
            self._hold_address()
            problem = self._follow_volumes(config) or problem
            state = "active"
        bonus = 0 if failed else PAUSED_BONUS if is_partial or resuming else COMPLETE_BONUS
        bonus += HOLDER_BONUS if state == "active" else 0
        self.election.set_bonus(bonus if state in ("active", "standby") else FAULT)
        problem = problem or self.samba.warning
        self._report({"state": state, "problem": problem or None, "failedExports": failed, "term": self.term,
                      "revision": config.revision if self._is_applied(config) else 0, "vrrp": self.election.state,
                      "paused": sorted(config.paused | resuming)})

    def _follow_config(self) -> None:
        stamp = os.stat(Config.path(self.name))
        if (stamp.st_ino, stamp.st_mtime_ns) != (self._stamp.st_ino, self._stamp.st_mtime_ns):
            config = Config.load(self.name)
            if any(getattr(config, key) != getattr(self.config, key) for key in ("id", "node", "address", "interface")):
                raise host.Failure("the gateway was recreated, or its address or interface changed")
            # Even a short pause must drop every cache, because a snapshot may have been restored.
            is_unloaded = set(self.volumes) <= self.config.volumes and not any(
                server.applied and server.applied.resumed_since(self.config) for server in self.servers)
            if is_unloaded or not config.resumed_since(self.config):
                self._stamp, self.config = stamp, config
                self._alert()
        self.volumes = {name: volume for name, volume in self.volumes.items() if not volume.is_finished}
        for name in self.config.volumes - set(self.volumes):
            self.volumes[name] = Volume(self.name, name, lambda: self.config, self.fence, self.samba.uses)

    def _failed_exports(self, config: Config) -> dict[str, str]:
        failed = {}
        for export in config.exports:
            problem = self.volumes[export["volume"]].problem(export)
            for server in self.servers:
                if not problem and export[server.protocol]:
                    problem = server.problem_of(export["id"])
            if problem:
                failed[export["name"]] = problem
        return failed

    def _serves_any(self, config: Config) -> bool:
        return any(not self.volumes[export["volume"]].problem(export) and not server.problem_of(number)
                   for server in self.servers for number, export in config.exports_for(server.protocol).items())

    def _generation_of(self, name: str) -> str:
        volume = self.volumes.get(name)
        return volume.generation if volume else ""

    def _follow_volumes(self, config: Config) -> str:
        """Returns the active node's problem, if NFS clients are waiting for a volume."""
        broken = self.ganesha.holds.broken
        awaited = {export["volume"] for export in config.exports if export["id"] in broken}
        for name, volume in self.volumes.items():
            volume.is_active, volume.is_awaited = True, name in awaited
        failures, self._failures = self._failures, self._count_failures()
        if self._failures > failures:
            self.samba.restart_reason = "a volume mount failed"
        return f"NFS clients are waiting for the bricks of volume {min(awaited)}" if awaited else ""

    def _guard_connections(self) -> None:
        """Covers each new connection to a brick before the fence can fire."""
        try:
            while True:
                for pid in filter(None, [self.ganesha.pid, *(each.mount.pid for each in list(self.volumes.values()))]):
                    discard_unsent_at_exit(pid)
                time.sleep(timeouts.LEASE_PING)
        except OSError as error:
            host.log("failed to guard the connections to the bricks", error=error)

    def _is_applied(self, config: Config) -> bool:
        return self.newest_revision >= config.revision and all(
            server.applied and server.applied.revision == config.revision for server in self.servers)

    def _condition(self, config: Config) -> tuple[str, str]:
        """Returns the state that this node has unless it is active, and the cause."""
        if os.path.exists(host.BRICKD_STATE + "/maintenance"):
            return "maintenance", ""
        if self.newest_revision > config.revision:
            return "outdated", "this node has not received the latest gateway configuration"
        checked, storage = self.storage_state
        problems = [
            "" if self.address.has_link() else f"interface {config.interface} is down",
            storage,
            "shared storage is not responding" if host.now() - checked > timeouts.STORAGE_UNRESPONSIVE else "",
            self.election.problem,
            "" if self._is_applied(config) else "the gateway configuration is still being applied"]
        return next((("unready", problem) for problem in problems if problem), ("standby", ""))

    def _take_over(self, config: Config) -> None:
        self._moves, self._failures = config.moves, self._count_failures()
        began = host.now()

        def progress() -> None:
            self._begin_step()
            if self.exit_reason:
                raise host.Failure(self.exit_reason)
            if self._condition(config)[0] == "maintenance":
                raise host.Failure("the node is in maintenance")
            # While no node is active, a command that revokes access does not wait for this node.
            if max(self.newest_revision, Config.load(self.name).revision) > config.revision:
                raise host.Failure("the gateway configuration changed during the takeover")
            if host.now() - began > timeouts.LEASE:
                self._report({**self._status[1], "state": "unready",
                              "problem": "this node is taking over the NFS clients, and shared storage is slow"})

        self.ganesha.take_over(self.shared + "/nfs", progress)
        progress()
        self.active_since = host.now()
        self._hold_address()
        for body in (lambda: clients.run(self.address.ip, self.shared + "/connections"), self._guard_connections,
                     *(server.watch for server in self.servers)):
            host.background(body)
        host.log("gateway active", address=config.address, term=self.term)

    def _check_holder(self, config: Config, state: str, is_incomplete: bool) -> None:
        """Raises Failure if the address must leave this node."""
        timers = self._timers
        if config.moves != self._moves and config.nodes[0] != config.node:
            self.successor = config.nodes[0]
            raise host.Failure("the gateway is being moved")
        self._moves = config.moves
        is_outranked = is_incomplete and self.election.state == "BACKUP"
        for is_met, reason in (
            (state == "maintenance", "the node is in maintenance"),
            (not self.address.has_link(), f"interface {config.interface} is down"),
            (timers["outdated"].seconds(state == "outdated") > GRACE_SECONDS,
             "this node has not received the latest gateway configuration"),
            (timers["outranked"].seconds(is_outranked) > GRACE_SECONDS,
             "some exports are unavailable on this node, and another node can serve them"),
        ):
            if is_met:
                raise host.Failure(reason)

    def _count_failures(self) -> int:
        return sum(volume.failures for volume in self.volumes.values())

    def _hold_address(self) -> None:
        assert self.deadline is not None and self.active_since is not None
        seconds = int(self.deadline - host.now())
        if seconds >= 1 and host.now() + seconds > self._held_until + 0.7:
            self.address.hold(seconds)
            self._held_until = host.now() + seconds
        if seconds >= 1 and self._announcements and host.now() - self.active_since >= self._announcements[0]:
            del self._announcements[0]
            self.address.announce()

    def _report(self, status: dict) -> None:
        """Writes a GatewayReport (GatewayCalls.swift)."""
        written, last = self._status
        if status == last and host.now() - written < 3:
            return
        if (status["state"], status["problem"]) != (last.get("state"), last.get("problem")):
            host.log("gateway state changed", state=status["state"], problem=status["problem"] or "none")
        host.write(self.directory + "/status.json", json.dumps({**status, "unixSeconds": int(time.time())}))
        host.notify_systemd(f"WATCHDOG=1\nSTATUS={status['state']}")
        self._status = (host.now(), status)

    def _exit(self) -> NoReturn:
        self.is_eligible = False
        host.log("gateway stopping", reason=self.exit_reason)
        try:
            # The clients get a TCP reset while the address is still here, and reconnect at once.
            pids = [server.pid for server in self.servers if server.pid]
            for server in self.servers:
                server.is_retired = True
            for pid in pids:
                host.kill_group(pid)
            for volume in self.volumes.values():
                volume.mount.kill()
            self.election.set_bonus(FAULT)
            is_stopped = host.wait_until(lambda: not any(map(host.is_alive, pids)), 2, pause=0.02)
            self.address.drop()
            if is_stopped and self.deadline is not None and not self.fence.has_fired:
                self._may_release.set()
                self._wake_lease.set()
                self.released.wait(2)
        finally:
            self.storage.kill()
            os._exit(0)

    def _keep_lease(self) -> None:
        lease: Optional[Lease] = None
        while True:
            began = host.now()
            self._wake_lease.clear()
            try:
                if lease is None or (lease.deadline is None and not self.storage.is_running):
                    lease = None
                    self.storage.start()
                    records = Directory(self.shared + "/lease", lambda: self.config.nodes)
                    lease = Lease(self.config.node, records, timeouts.LEASE, host.now)
                if lease.deadline is None:
                    self._stand_by(lease)
                elif self._may_release.is_set():
                    lease.release(self.successor)
                    return self.released.set()
                else:
                    self._renew(lease)
                self.term, self.newest_revision = lease.term, lease.revision
                self.storage_state = (host.now(), "")
            except (host.Failure, OSError) as error:
                self.storage_state = (host.now(), f"shared storage is unavailable: {error}")
                if lease is None or lease.deadline is None:
                    time.sleep(2)
                elif getattr(error, "errno", None) == errno.ENOTCONN:
                    # The bricks have dropped this node. If it was paused, its clock may not show that.
                    return self.request_exit("shared storage is unreachable")
            self._wake_lease.wait(max(0, began + self._lease_interval(lease) - host.now()))

    def _lease_interval(self, lease: Optional[Lease]) -> float:
        if lease is None or lease.deadline is not None:
            return timeouts.RENEW
        is_candidate = self.election.state == "MASTER" or lease.is_free() or host.now() < self._alert_until
        return timeouts.CANDIDATE_READ if self.is_eligible and is_candidate else timeouts.STANDBY_READ

    def _stand_by(self, lease: Lease) -> None:
        config = self.config
        lease.observe()
        lease.publish(config.revision)
        successor = lease.successor(config.nodes[0], timeouts.HANDOVER)
        is_chosen = successor == config.node if successor else self.election.state == "MASTER"
        # The elected node may be unable to take the lease.
        is_chosen |= self._timers["free"].seconds(lease.is_free() and not successor) > GRACE_SECONDS
        if not (is_chosen and self.is_eligible and lease.revision <= config.revision and lease.is_free()):
            return
        if not lease.acquire():
            time.sleep(random.uniform(0, 1))
            return
        assert lease.deadline is not None
        self.fence.extend(lease.deadline)
        self.term, self.deadline = lease.term, lease.deadline
        os.write(self._wake[1], b".")

    def _renew(self, lease: Lease) -> None:
        # If the main thread hangs, the address expires, so the lease must expire too.
        if host.now() - self.ticked > 2 * timeouts.LEASE:
            return
        lease.observe()
        if lease.is_superseded:
            return self.request_exit("another node has taken over the gateway")
        lease.renew(self.config.revision)
        assert lease.deadline is not None
        self.fence.extend(lease.deadline)
        self.deadline = lease.deadline
        os.write(self._wake[1], b".")
