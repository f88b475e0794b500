"""Supervises servers, and NFS-Ganesha in particular. They run on standby nodes too, where no client can reach them."""
import contextlib
import json
import os
import re
import secrets
import shutil
import signal
import subprocess
import threading
import time
from typing import Callable, Iterator, Optional

import host
import network
import probes
import timeouts
from config import Config
from fence import Fence
from holds import Holds

# How often a server is queried through its control socket, which takes a new process.
PROBE_SECONDS = 60
START_SECONDS = 60
RELOAD_SECONDS = 40
# Ganesha disconnects from one volume at a time, which takes about 10 s (`glfs_fini`).
UNLOAD_SECONDS = 15
RETRY_SECONDS = 15


class Server:
    """Keeps one unit running with the current configuration, in a thread of its own."""
    protocol = title = ""
    port = 0

    def __init__(self, gateway: str, config: Callable[[], Config], fence: Fence) -> None:
        self.gateway, self.directory = gateway, f"{host.RUN}/{gateway}"
        self.unit = f"gluster-gateway-{self.protocol}@{gateway}"
        self._config, self._fence = config, fence
        self.pid = 0
        # The configuration that is in effect, and the IDs of the exports that work.
        self.applied: Optional[Config] = None
        self.served: set[int] = set()
        self.problem = ""
        # The exports for which the last request failed, with the cause.
        self.errors: dict[int, str] = {}
        # Set by other threads, to have the process replaced.
        self.restart_reason = ""
        # Held while the server starts or stops.
        self.lock = threading.Lock()
        self.is_retired = False

    def run(self) -> None:
        probed = reloaded = 0.0
        while not self.is_retired:
            config = self._config()
            exports = config.exports_for(self.protocol)
            try:
                if not exports:
                    with self.lock:
                        self._stop()
                elif not self.pid or self.restart_reason:
                    with self.lock:
                        if self.pid:
                            host.log("server restarting", unit=self.unit, reason=self.restart_reason)
                        self._stop()
                        self._start(config)
                    probed = reloaded = host.now()
                elif not host.is_alive(self.pid):
                    raise host.Failure("the process exited")
                elif self._needs_reload(config, host.now() - reloaded):
                    self.reload(config)
                    self.served, reloaded = self.probe(config), host.now()
                elif host.now() - probed > PROBE_SECONDS:
                    self.served, probed = self.probe(config), host.now()
                self.applied, self.problem = config, ""
                if self.pid and not self.restart_reason:
                    self.supervise(config)
            except (host.Failure, OSError) as error:
                self._fail(config, error)
            time.sleep(0.5)

    def watch(self) -> None:
        """Sends requests as a client does. That needs the address, so only the active node can."""
        while not self.is_retired:
            time.sleep(2 if self.errors else timeouts.PROBE)
            self.check()

    def check(self) -> None:
        pid, config = self.pid, self.applied
        if not config or not self.served:
            return
        try:
            errors = self.request(config.address.partition("/")[0], config)
        except (host.Failure, OSError) as error:
            errors = dict.fromkeys(self.served, f"{self.title} does not respond to requests: {error}")
            if pid == self.pid and errors == self.errors:
                self.restart_reason = f"two requests failed: {error}"
        if pid == self.pid:
            self.errors = errors

    def problem_of(self, number: int) -> str:
        if number not in self.served:
            return self.problem or f"{self.title} has not loaded the export"
        return self.errors.get(number, "")

    def _needs_reload(self, config: Config, age: float) -> bool:
        assert self.applied
        is_incomplete = self.served != set(config.exports_for(self.protocol))
        return self.files(config) != self.files(self.applied) or (is_incomplete and age > RETRY_SECONDS)

    def _fail(self, config: Config, error: Exception) -> None:
        problem = f"{self.title} failed ({error}); see journalctl -u {self.unit}"
        if problem != self.problem and not self.is_retired:
            host.log("server failed", unit=self.unit, error=error)
        self.problem = problem
        with self.lock:
            self._stop()
        self.applied = config
        time.sleep(3)

    def _start(self, config: Config) -> None:
        self.problem = self.problem or f"{self.title} is starting"
        if "*" in network.listeners(self.port):
            raise host.Failure(f"another server is listening on port {self.port}")
        self.prepare(config)
        host.run("systemctl", "restart", self.unit, timeout=30)
        self.pid = int(host.run("systemctl", "show", "--property=MainPID", "--value", self.unit))
        if not self.pid:
            raise host.Failure("the process exited")
        self._fence.protect(self.protocol, self.pid)
        if self.is_retired:
            raise host.Failure("the gateway is stopping")
        address = str(network.Address(config.address, config.interface).ip)
        host.wait_until(
            lambda: address in network.listeners(self.port) or not host.is_alive(self.pid), START_SECONDS, 0.2)
        if address not in network.listeners(self.port):
            raise host.Failure(f"the process is not listening on port {self.port}")
        self.started()
        self.served = self.probe(config)

    def _stop(self) -> None:
        if self.pid:
            host.kill_group(self.pid)
        self.pid, self.served, self.restart_reason = 0, set(), ""

    def files(self, config: Config) -> list[Optional[str]]:
        """The parts of the configuration that this server reads."""
        raise NotImplementedError

    def prepare(self, config: Config) -> None:
        raise NotImplementedError

    def started(self) -> None:
        """Runs once a new process listens."""

    def reload(self, config: Config) -> None:
        """Returns when access that `config` no longer allows has ended."""
        raise NotImplementedError

    def probe(self, config: Config) -> set[int]:
        """Returns the IDs of the exports that are served. Raises Failure if the server does not respond."""
        raise NotImplementedError

    def request(self, address: str, config: Config) -> dict[int, str]:
        """Returns the errors by export ID. Raises Failure or OSError if the server does not respond."""
        raise NotImplementedError

    def supervise(self, config: Config) -> None:
        """Runs twice a second while `config` is in effect."""
        raise NotImplementedError


def copy_record(source: str, target: str) -> None:
    """A client's record consists only of names. shutil.copytree would also copy metadata, with many more requests."""
    with contextlib.suppress(FileExistsError):
        os.mkdir(target, 0o700)
    with os.scandir(source) as entries:
        for entry in entries:
            if entry.is_dir():
                copy_record(entry.path, f"{target}/{entry.name}")
            else:
                host.write(f"{target}/{entry.name}", "", in_place=True)


class Ganesha(Server):
    protocol, title, port = "nfs", "NFS-Ganesha", 2049
    # Every Ganesha claims the same name, so each has a bus of its own (dbus-daemon(1)).
    BUS = """<busconfig><listen>unix:path={}/private/bus</listen><auth>EXTERNAL</auth><policy context="default">
        <allow own="*"/><allow send_destination="*"/><allow receive_sender="*"/></policy></busconfig>"""

    def __init__(self, gateway: str, config: Callable[[], Config], fence: Fence,
                 generation_of: Callable[[str], str]) -> None:
        super().__init__(gateway, config, fence)
        self._generation_of = generation_of
        self.holds = Holds(self.directory + "/private/holds")
        self._bus: Optional[subprocess.Popen[bytes]] = None
        self._log = f"{host.LOGS}/gateway-{gateway}.ganesha.log"
        self._recovery = f"{self.directory}/private/recovery"
        # The client records on shared storage, once this node is active.
        self._shared = ""
        self._reclaim_deadline = 0.0

    @property
    def is_restarting_for_reclaim(self) -> bool:
        """Such a restart is expected after a volume's graph changes, so it does not count as a failure."""
        return host.now() < self._reclaim_deadline

    def files(self, config: Config) -> list[Optional[str]]:
        return [config.files.get("ganesha.conf")]

    def prepare(self, config: Config) -> None:
        private = self.directory + "/private"
        self._write(config)
        self.holds.reset(config.nfs)
        # The epoch is the write verifier, which must differ between nodes, or clients would not resend
        # uncommitted writes. The default is the start time in seconds (nfs_init.c, `nfs_start`).
        environment = f"EPOCH={1 + secrets.randbelow(2**31 - 1)}\nGD2_HOLDS={self.holds.path}\n"
        for plugins in self._plugins(config):
            environment += f"LD_PRELOAD={plugins}/libgd2-hold.so:{host.TLS_GUARD}\n"
        host.write(private + "/ganesha.env", environment)
        shutil.rmtree(self._recovery, ignore_errors=True)
        os.mkdir(self._recovery)
        if self._shared:
            # The grace period runs while Ganesha reads its records, so it gets local copies. It deletes those in v4old,
            # and waits twice for a client that is in both directories (`fs_read_recov_clids_recover`).
            self._collect(self._recovery + "/v4old", lambda: None)
            self._link("v4recov")
        if self._bus is None or self._bus.poll() is not None:
            host.write(private + "/bus.conf", self.BUS.format(self.directory))
            self._bus = subprocess.Popen(
                ["dbus-daemon", "--nofork", "--print-address", f"--config-file={private}/bus.conf"],
                stdout=subprocess.PIPE, env={"PATH": os.environ["PATH"]})
            assert self._bus.stdout
            with self._bus.stdout as ready:
                ready.readline()

    def started(self) -> None:
        # If this node became active after `prepare`, the process must not delete the records that it has not read.
        if os.path.islink(self._recovery + "/v4recov"):
            self._link("v4old")

    @staticmethod
    def _plugins(config: Config) -> list[str]:
        """A file from an older gd2-brickd has no such line."""
        return re.findall(r'(?m)^ *Plugins_Dir = "(.*)";', config.files["ganesha.conf"])

    def reload(self, config: Config) -> None:
        self.holds.hold(config.nfs & config.paused)
        self._write(config)
        start = os.path.getsize(self._log) if os.path.exists(self._log) else 0

        def is_complete() -> bool:
            """Only the log shows the end of a reload (support/exports.c, `reread_exports`)."""
            if not host.is_alive(self.pid):
                raise host.Failure("the process exited")
            with open(self._log, "ab+") as file:
                file.seek(start if file.tell() >= start else 0)
                return b"Reread exports complete" in file.read()

        assert self.applied
        unloaded = self.applied.volumes - config.volumes
        os.kill(self.pid, signal.SIGHUP)
        if not host.wait_until(is_complete, RELOAD_SECONDS + UNLOAD_SECONDS * len(unloaded), 0.1):
            raise host.Failure("the reload timed out")
        if self._plugins(config) != self._plugins(self.applied):
            self.restart_reason = "a reload cannot replace the libraries"

    def probe(self, config: Config) -> set[int]:
        # Export 0 is the root of the pseudo file system.
        served = {export[0] for export in self._call("ExportMgr", "exportmgr", "ShowExports")[1]} - {0}
        if not served <= set(config.exports_for("nfs")):
            raise host.Failure("the NFS server is still serving a deleted export")
        return served

    def request(self, address: str, config: Config) -> dict[int, str]:
        statuses = {number: probes.nfs(address, self.port, export["name"])
                    for number, export in config.exports_for("nfs").items() if number in self.served}
        return {number: f"an NFS request failed with status {status}; see {self._log}"
                for number, status in statuses.items() if status not in (0, probes.NFS4ERR_DELAY)}

    def supervise(self, config: Config) -> None:
        exports = config.exports_for("nfs")
        self._reclaim_deadline = 0
        self.holds.update(config.nfs, self.served, bool(self._shared))
        for number in self.holds.recover(self.served, lambda number: self._generation_of(exports[number]["volume"])):
            self.restart_reason = f"the clients of export {exports[number]['name']} must reclaim their files"
            self._reclaim_deadline = host.now() + START_SECONDS

    def _fail(self, config: Config, error: Exception) -> None:
        self._reclaim_deadline = 0
        super()._fail(config, error)

    def problem_of(self, number: int) -> str:
        return super().problem_of(number) or (f"{self.title} is starting" if number in self.holds.missed else "")

    def _write(self, config: Config) -> None:
        """Adds the rule that lets `request` read attributes."""
        rule = (f"    CLIENT {{ Clients = {config.address.partition('/')[0]}; Protocols = 4; "
                "Access_Type = MDONLY_RO; PrivilegedPort = true; }\n")
        text = re.sub(r"(?m)^(?= *FSAL \{$)", rule, config.files["ganesha.conf"])
        host.write(self.directory + "/private/ganesha.conf", text)

    def take_over(self, shared: str, progress: Callable[[], None]) -> None:
        """Lets the clients of the last active node reclaim their state. Call it before adding the address.

        A record takes seconds if a brick has a slow link, so `progress` is called before each. It may raise Failure.
        """
        self._shared = shared
        if not self.lock.acquire(timeout=0.5):
            # SMB must not wait for a slow start. The exports stay held until the next process has read the records.
            self.restart_reason = "this node became active"
            return
        try:
            if not self.pid:
                return
            previous = self._recovery + "/previous/v4recov"
            self._collect(previous, progress)
            progress()
            # `grace NAME` reads RecoveryRoot/NAME/v4recov, and copies its records to v4old (SAL/recovery/recovery_fs.c,
            # `fs_read_recov_clids_takeover`). v4old is still local, so that this uses up none of the grace period.
            if os.listdir(previous):
                succeeded, message = self._call("admin", "admin", "grace", "s", "previous")
                if not succeeded:
                    raise host.Failure(f"cannot start the NFS grace period: {message}")
            self._link("v4old", "v4recov")
        finally:
            self.lock.release()

    def _collect(self, target: str, progress: Callable[[], None]) -> None:
        """Copies all shared records to the new directory `target`, and leaves them in the shared v4old."""
        os.makedirs(target)
        with self._records() as records:
            for client in os.listdir(records + "/v4old"):
                progress()
                copy_record(f"{records}/v4old/{client}", f"{target}/{client}")
            # A client that does not return now must not reclaim after a later failover (RFC 8881, 8.4.3).
            # Ganesha empties v4old when the grace period ends.
            for client in os.listdir(records + "/v4recov"):
                progress()
                copy_record(f"{records}/v4recov/{client}", f"{target}/{client}")
                copy_record(f"{target}/{client}", f"{records}/v4old/{client}")
                progress()
                shutil.rmtree(f"{records}/v4recov/{client}")

    @contextlib.contextmanager
    def _records(self) -> Iterator[str]:
        """Yields a short path to the shared records. On their mount, each component costs requests to every brick."""
        try:
            directory = os.open(self._shared, os.O_PATH)
        except FileNotFoundError:
            os.makedirs(self._shared, exist_ok=True)
            directory = os.open(self._shared, os.O_PATH)
        try:
            for name in ("v4old", "v4recov"):
                with contextlib.suppress(FileExistsError):
                    os.mkdir(name, dir_fd=directory)
            yield f"/proc/self/fd/{directory}"
        finally:
            os.close(directory)

    def _link(self, *names: str) -> None:
        for name in names:
            shutil.rmtree(f"{self._recovery}/{name}", ignore_errors=True)
            os.symlink(f"{self._shared}/{name}", f"{self._recovery}/{name}")

    def _call(self, path: str, interface: str, *arguments: str) -> list:
        return json.loads(host.run(
            "busctl", f"--address=unix:path={self.directory}/private/bus", "--json=short",
            "call", "org.ganesha.nfsd", "/org/ganesha/nfsd/" + path, "org.ganesha.nfsd." + interface, *arguments,
            timeout=15))["data"]
