"""The gateway's own FUSE mounts. They are connected before a failover, and then need no gd2-pmap."""
import errno
import glob
import os
import re
import subprocess
import time
from typing import Callable, Optional

import host
import timeouts
from config import Config, Export
from fence import Fence

# An SMB client never repeats a write that was acknowledged, so the write must have reached the bricks.
# By default, a client looks for snapd at the address of its volfile server, which is a Unix socket here.
DATA_OPTIONS = ["--acl", "--xlator-option=*-write-behind.pass-through=true",
                "--xlator-option=*-snapd-client.remote-host=127.0.0.1"]
# Without caches, every read of the lease starts with a lookup on a quorum of bricks. A dead brick must time
# out well before the lease does.
LEASE_OPTIONS = ["--entry-timeout=0", "--attribute-timeout=0", "--direct-io-mode=enable"] + [
    "--xlator-option=" + option for option in (
        "*-write-behind.pass-through=true", "*-md-cache.pass-through=true", "*-open-behind.pass-through=true",
        "*-io-cache.pass-through=true", "*-read-ahead.pass-through=true", "*-nl-cache.pass-through=true",
        "*-quick-read.max-file-size=0", "*-replicate-*.eager-lock=off", "*-replicate-*.ensure-durability=off",
        "*-client-*.transport.socket.keepalive-time=1", "*-client-*.transport.socket.keepalive-interval=1",
        f"*-client-*.transport.tcp-user-timeout={timeouts.LEASE_BRICK}",
        f"*-client-*.ping-timeout={timeouts.LEASE_PING}")]
# How often a volume is checked while it has a problem, or while Samba may need a share to be mounted again.
PROBE_SECONDS = 2
# How long a new mount waits for its last bricks, and an unused mount for Samba.
SETTLE_SECONDS = 10


class Mount:
    def __init__(self, gateway: str, volume: str, options: list[str], fence: Fence) -> None:
        self.path = f"{host.RUN}/{gateway}/volumes/{volume}"
        self.log = f"{host.LOGS}/gateway-{gateway}-{volume}.log"
        self._volume, self._options, self._fence = volume, options, fence
        self._process: Optional[subprocess.Popen[bytes]] = None

    @property
    def is_running(self) -> bool:
        return self._process is not None and self._process.poll() is None

    @property
    def pid(self) -> int:
        return self._process.pid if self._process and self.is_running else 0

    def start(self) -> None:
        self.stop()
        os.makedirs(self.path, exist_ok=True)
        self._process = subprocess.Popen(
            ["/usr/sbin/glusterfs", "--no-daemon", "-s", "/run/glusterd.socket", "--volfile-server-transport=unix",
             "--volfile-id=" + self._volume, "--log-file=" + self.log, "--log-level=WARNING", *self._options,
             "--fuse-mountopts=nosuid,nodev", self.path],
            stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL, start_new_session=True,
            env={"LD_PRELOAD": f"{host.TLS_GUARD}:{host.SNAPS_GUARD}"})
        self._fence.protect("mount/" + self._volume, self._process.pid)
        try:
            host.wait_until(lambda: self.path in host.mount_points() or not self.is_running, 20)
            # This waits for the bricks.
            if os.stat(self.path).st_ino != 1:
                raise OSError("not mounted")
        except OSError as error:
            self.stop()
            raise host.Failure(f"cannot mount volume {self._volume}; see {self.log}") from error

    def has_all_bricks(self) -> bool:
        """xlators/protocol/client/src/client.c, `client_priv_dump`."""
        clients = glob.glob(self.path + "/.meta/graphs/active/*-client-*/private")
        return bool(clients) and all("connected = 1" in host.read(client) for client in clients)

    def has_quorum(self) -> bool:
        """Whether every set of bricks accepts writes (`afr_priv_dump`, `ec_dump_private`)."""
        graph = self.path + "/.meta/graphs/active"
        sets = [name for name in os.listdir(graph) if re.search(r"-(replicate|disperse)-\d+$", name)]
        if not sets:
            return self.has_all_bricks()
        return all(is_writable(host.read(f"{graph}/{name}/private")) for name in sets)

    def kill(self) -> None:
        if self._process:
            self._process.kill()

    def stop(self) -> None:
        self.kill()
        if self._process:
            self._process.wait()
        host.unmount(self.path)


class Volume:
    """Checks the exported directories of one volume, and provides them to Samba."""

    def __init__(self, gateway: str, name: str, config: Callable[[], Config], fence: Fence,
                 is_served: Callable[[str], bool]) -> None:
        self._name, self._config, self._is_served = name, config, is_served
        self._mounted = 0.0
        # True once the mount works, and the bricks that are starting have had time to connect.
        self.is_connected = False
        self._shares = f"{host.RUN}/{gateway}/shares"
        self._bound: set[int] = set()
        # The inode that each NFS export's directory had at first. Ganesha keeps serving it after a rename.
        self._inodes: dict[int, int] = {}
        self._results: tuple[float, dict[int, str]] = (host.now(), {})
        self.mount = Mount(gateway, name, DATA_OPTIONS, fence)
        self.is_finished = False
        # Counts the times that the mount has died under Samba.
        self.failures = 0
        self.is_active = False
        # Whether every set had its quorum at the last check. statvfs(3) succeeds if any set has it.
        self.is_whole = False
        # Set while NFS clients wait for the volume.
        self.is_awaited = False
        # Empty unless the volume is awaited and has quorum. It differs after a graph change or an outage.
        self.generation = ""
        self._outages = 0
        host.background(self._run)

    def problem(self, export: Export) -> str:
        """Returns why the export's directory is unavailable, or an empty string."""
        checked, problems = self._results
        if host.now() - checked > timeouts.UNRESPONSIVE:
            return f"volume {self._name} is not responding"
        return problems.get(export["id"], "starting")

    def _run(self) -> None:
        while True:
            config, role = self._config(), (self.is_active, self.is_awaited)
            exports = [export for export in config.exports if export["volume"] == self._name]
            if not exports:
                # Samba closes the shares first, because smbd can abort when a share's mount disappears.
                host.wait_until(lambda: not self._is_served(self._name), SETTLE_SECONDS)
            for number in self._bound - {export["id"] for export in exports if export["smb"]}:
                self._unbind(number)
            if not exports:
                self.mount.stop()
                self.is_finished = True
                return
            try:
                if not self.mount.is_running:
                    self.failures += bool(self._bound)
                    for number in list(self._bound):
                        self._unbind(number)
                    self.mount.start()
                    self._mounted = host.now()
                # No cache answers this call.
                os.statvfs(self.mount.path)
                problems = {export["id"]: self._check(export) for export in exports}
                self.is_whole = self.mount.has_quorum()
                self.generation = self._read_generation() if self.is_awaited else ""
                if not self.is_connected:
                    self.is_connected = host.now() - self._mounted > SETTLE_SECONDS or self.mount.has_all_bricks()
            except (host.Failure, OSError) as error:
                cause = f"volume {self._name}: {error.strerror}" if isinstance(error, OSError) else str(error)
                problems = {export["id"]: cause for export in exports}
                self.generation, self._outages = "", self._outages + 1
                time.sleep(1)
            self._results = (host.now(), problems)
            is_urgent = (any(problems.values()) or not (self.is_connected and self.is_whole) or self.is_awaited
                         or (self.is_active and self._bound))
            was_running = self.mount.is_running
            host.wait_until(
                lambda: self._config() is not config or role != (self.is_active, self.is_awaited)
                or was_running != self.mount.is_running, PROBE_SECONDS if is_urgent else timeouts.PROBE, pause=0.5)

    def _read_generation(self) -> str:
        if not self.is_whole:
            self._outages += 1
            return ""
        return f"{os.readlink(self.mount.path + '/.meta/graphs/active')}/{self._outages}"

    def _check(self, export: Export) -> str:
        try:
            directory = open_directory(self.mount.path, export["path"])
        except OSError as error:
            if error.errno in (errno.ENOENT, errno.ENOTDIR, errno.ELOOP):
                self._unbind(export["id"])
            return f"cannot open the exported directory: {error.strerror}"
        try:
            inode = os.fstat(directory).st_ino
            if not export["nfs"]:
                self._inodes.pop(export["id"], None)
            elif self._inodes.setdefault(export["id"], inode) != inode:
                self._unbind(export["id"])
                return ("the exported directory was replaced by a different directory "
                        "with the same name; "
                        "move the original back, or delete the export and create it again")
            if export["smb"]:
                self._bind(export["id"], directory)
        finally:
            os.close(directory)
        return ""

    def _bind(self, number: int, directory: int) -> None:
        """Samba would follow a symbolic link in a share's path, to any directory of the node."""
        share = f"{self._shares}/{number}"
        if number not in self._bound:
            # Mode 0 keeps every SMB user out of the bare mount point.
            os.makedirs(share, 0, exist_ok=True)
        elif is_current(share, directory):
            return
        # Nothing can be mounted on a directory that has lost its name.
        host.unmount(share)
        host.bind(directory, share)
        self._bound.add(number)

    def _unbind(self, number: int) -> None:
        share = f"{self._shares}/{number}"
        host.unmount(share)
        self._bound.discard(number)
        if os.path.isdir(share):
            os.rmdir(share)


def is_writable(dump: str) -> bool:
    """`up` is always 1 for a replica set whose quorum is turned off."""
    lines = dump.splitlines()
    bricks = [line for line in lines if line.startswith("child_up[")]
    return "up = 1" in lines and (not bricks or any(line.endswith("= 1") for line in bricks))


def open_directory(root: str, path: str) -> int:
    """Opens a directory below `root` without following symbolic links."""
    flags = os.O_PATH | os.O_DIRECTORY | os.O_NOFOLLOW
    descriptor = os.open(root, flags)
    for part in filter(None, path.encode().split(b"/")):
        parent = descriptor
        try:
            descriptor = os.open(part, flags, dir_fd=parent)
        finally:
            os.close(parent)
    return descriptor


def is_current(share: str, directory: int) -> bool:
    """False if the directory was replaced, or if the kernel has dropped its name.

    That happens when a volume's graph changes. getcwd(3) then fails in the share, and smbd aborts.
    """
    try:
        bound = os.open(share, os.O_PATH)
        try:
            return os.readlink(f"/proc/self/fd/{bound}") == share and os.path.sameopenfile(bound, directory)
        finally:
            os.close(bound)
    except OSError as error:
        if error.errno not in (errno.ENOENT, errno.ESTALE):
            raise
        return False
