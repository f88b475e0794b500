"""NFS-Ganesha and Samba. They run on standby nodes too, where no client can reach them."""
import json
import os
import secrets
import shutil
import signal
import subprocess
import threading
import time
from typing import Callable, Optional

import host
import network
from config import Config
from fence import Fence

PROBE_SECONDS = 5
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
        # False if the only problem is that the server is starting.
        self.has_failed = False
        # Counts the failures of a server that had been working.
        self.failures = 0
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
                elif not self.pid:
                    with self.lock:
                        self._start(config)
                    probed = reloaded = host.now()
                elif not host.is_alive(self.pid):
                    raise host.Failure("the process exited")
                elif self._needs_reload(config, host.now() - reloaded):
                    self.reload(config)
                    self.served, reloaded = self.probe(config), host.now()
                elif host.now() - probed > PROBE_SECONDS:
                    self.served, probed = self.probe(config), host.now()
                self.applied, self.problem, self.has_failed = config, "", False
            except (host.Failure, OSError) as error:
                self._fail(config, error)
            time.sleep(0.5)

    def _needs_reload(self, config: Config, age: float) -> bool:
        assert self.applied
        is_incomplete = self.served != set(config.exports_for(self.protocol))
        return self.files(config) != self.files(self.applied) or (is_incomplete and age > RETRY_SECONDS)

    def _fail(self, config: Config, error: Exception) -> None:
        problem = f"{self.title} failed ({error}); see journalctl -u {self.unit}"
        if problem != self.problem and not self.is_retired:
            host.log("server failed", unit=self.unit, error=error)
        self.problem, self.has_failed = problem, True
        if self.served:
            self.failures += 1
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
        address = str(network.Address(config.address, config.interface).ip)
        host.wait_until(
            lambda: address in network.listeners(self.port) or not host.is_alive(self.pid), START_SECONDS, 0.2)
        if address not in network.listeners(self.port):
            raise host.Failure(f"the process is not listening on port {self.port}")
        self.served = self.probe(config)

    def _stop(self) -> None:
        if self.pid:
            host.kill_group(self.pid)
        self.pid, self.served = 0, set()

    def files(self, config: Config) -> list[Optional[str]]:
        """The parts of the configuration that this server reads."""
        raise NotImplementedError

    def prepare(self, config: Config) -> None:
        raise NotImplementedError

    def reload(self, config: Config) -> None:
        """Returns when access that `config` no longer allows has ended."""
        raise NotImplementedError

    def probe(self, config: Config) -> set[int]:
        """Returns the IDs of the exports that are served. Raises Failure if the server does not respond."""
        raise NotImplementedError


class Ganesha(Server):
    protocol, title, port = "nfs", "NFS-Ganesha", 2049
    # Every Ganesha claims the same name, so each has a bus of its own (dbus-daemon(1)).
    BUS = """<busconfig><listen>unix:path={}/private/bus</listen><auth>EXTERNAL</auth><policy context="default">
        <allow own="*"/><allow send_destination="*"/><allow receive_sender="*"/></policy></busconfig>"""

    def __init__(self, gateway: str, config: Callable[[], Config], fence: Fence) -> None:
        super().__init__(gateway, config, fence)
        self._bus: Optional[subprocess.Popen[bytes]] = None
        self._log = f"{host.LOGS}/gateway-{gateway}.ganesha.log"
        self._recovery = f"{self.directory}/private/recovery"
        # The client records on shared storage, once this node is active.
        self._shared = ""

    def files(self, config: Config) -> list[Optional[str]]:
        return [config.files.get("ganesha.conf")]

    def prepare(self, config: Config) -> None:
        private = self.directory + "/private"
        host.write(private + "/ganesha.conf", config.files["ganesha.conf"])
        # The epoch is the write verifier, which must differ between nodes, or clients would not resend
        # uncommitted writes. The default is the start time in seconds (nfs_init.c, `nfs_start`).
        host.write(private + "/ganesha.env", f"EPOCH={1 + secrets.randbelow(2**31 - 1)}\n")
        shutil.rmtree(self._recovery, ignore_errors=True)
        os.mkdir(self._recovery)
        if self._shared:
            self._link()
        if self._bus is None or self._bus.poll() is not None:
            host.write(private + "/bus.conf", self.BUS.format(self.directory))
            self._bus = subprocess.Popen(
                ["dbus-daemon", "--nofork", "--print-address", f"--config-file={private}/bus.conf"],
                stdout=subprocess.PIPE, env={"PATH": os.environ["PATH"]})
            assert self._bus.stdout
            with self._bus.stdout as ready:
                ready.readline()

    def reload(self, config: Config) -> None:
        host.write(self.directory + "/private/ganesha.conf", config.files["ganesha.conf"])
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

    def probe(self, config: Config) -> set[int]:
        # Export 0 is the root of the pseudo file system.
        served = {export[0] for export in self._call("ExportMgr", "exportmgr", "ShowExports")[1]} - {0}
        if not served <= set(config.exports_for("nfs")):
            raise host.Failure("the NFS server is still serving a deleted export")
        return served

    def take_over(self, shared: str) -> None:
        """Lets the clients of the last active node reclaim their state. Call it before adding the address."""
        with self.lock:
            self._shared = shared
            if not self.pid:
                return
            # `grace NAME` reads RecoveryRoot/NAME/v4recov, and copies its records to v4old, which is emptied
            # when the grace period ends (SAL/recovery/recovery_fs.c, `fs_read_recov_clids_takeover`).
            previous = self._recovery + "/previous/v4recov"
            os.makedirs(previous)
            for name in ("v4old", "v4recov"):
                os.makedirs(f"{shared}/{name}", exist_ok=True)
                shutil.copytree(f"{shared}/{name}", previous, dirs_exist_ok=True, copy_function=shutil.copyfile)
            self._link()
            if not os.listdir(previous):
                return
            succeeded, message = self._call("admin", "admin", "grace", "s", "previous")
            if not succeeded:
                raise host.Failure(f"cannot start the NFS grace period: {message}")
            # A client that does not return now must not reclaim after a later failover (RFC 8881, 8.4.3).
            for client in os.listdir(f"{shared}/v4recov"):
                shutil.rmtree(f"{shared}/v4recov/{client}")

    def _link(self) -> None:
        for name in ("v4old", "v4recov"):
            os.makedirs(f"{self._shared}/{name}", exist_ok=True)
            shutil.rmtree(f"{self._recovery}/{name}", ignore_errors=True)
            os.symlink(f"{self._shared}/{name}", f"{self._recovery}/{name}")

    def _call(self, path: str, interface: str, *arguments: str) -> list:
        return json.loads(host.run(
            "busctl", f"--address=unix:path={self.directory}/private/bus", "--json=short", "call",
            "org.ganesha.nfsd", "/org/ganesha/nfsd/" + path, "org.ganesha.nfsd." + interface, *arguments,
            timeout=15))["data"]


class Samba(Server):
    protocol, title, port = "smb", "Samba", 445

    def files(self, config: Config) -> list[Optional[str]]:
        return [config.files.get(name) for name in ("smb.conf", "smbpasswd", "passwd", "group")]

    def prepare(self, config: Config) -> None:
        # The unit mounts these two files over those in /etc, so the accounts exist only for smbd.
        for name in ("passwd", "group"):
            own = config.files[name].splitlines()
            names = {line.split(":")[0] for line in own}
            others = [line for line in host.read("/etc/" + name).splitlines() if line.split(":")[0] not in names]
            host.write(f"{self.directory}/{name}", "\n".join(own + others) + "\n", 0o644, in_place=True)
        host.write(self.directory + "/private/smbpasswd", config.files["smbpasswd"])
        host.write(self.directory + "/smb.conf", config.files["smb.conf"], 0o644)

    def reload(self, config: Config) -> None:
        assert self.applied
        self.prepare(config)
        self._tool("smbcontrol", "smbd", "reload-config")
        self.probe(config)
        self._close({old["name"] for number, old in self.applied.exports_for("smb").items() if number in config.paused})
        # smbd checks access only when a client connects, so disconnect those whose share or user has changed.
        new = config.exports_for("smb")
        shares = {old["name"] for number, old in self.applied.exports_for("smb").items() if new.get(number) != old}
        uids = set()
        for name, column in (("smbpasswd", 1), ("passwd", 2)):
            changed = set(self.applied.files[name].splitlines()) - set(config.files[name].splitlines())
            uids |= {int(line.split(":")[column]) for line in changed}
        if not shares and not uids:
            return
        status = self._status()
        connections = [tree for tree in status["tcons"].values() if tree["service"] in shares]
        connections += [session for session in status["sessions"].values() if session["uid"] in uids]
        for pid in {int(connection["server_id"]["pid"]) for connection in connections}:
            try:
                if os.getpgid(pid) == self.pid:
                    os.kill(pid, signal.SIGTERM)
                    if not host.wait_until(lambda: not host.is_alive(pid), 5):
                        os.kill(pid, signal.SIGKILL)
            except ProcessLookupError:
                pass

    def probe(self, config: Config) -> set[int]:
        self._tool("smbcontrol", str(self.pid), "ping")
        return set(config.exports_for("smb"))

    def uses(self, volume: str) -> bool:
        return self.applied is not None and volume in self.applied.volumes

    def _close(self, shares: set[str]) -> None:
        """Closes the shares but not their clients' connections, which may carry other shares."""
        def in_use() -> set[str]:
            return shares & {tree["service"] for tree in self._status()["tcons"].values()}

        if not shares:
            return
        for share in in_use():
            self._tool("smbcontrol", "smbd", "close-share", share)
        host.wait_until(lambda: not in_use(), 3, 0.2)
        # A process keeps the definition of a share that was in use during the last reload.
        self._tool("smbcontrol", "smbd", "reload-config")

    def _status(self) -> dict:
        return json.loads(self._tool("smbstatus", "--json", "--numeric"))

    def _tool(self, program: str, *arguments: str) -> str:
        return host.run(program, f"--configfile={self.directory}/smb.conf", *arguments, timeout=15)
