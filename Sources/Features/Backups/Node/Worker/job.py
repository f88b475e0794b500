"""The worker's side of its directory, which WorkerDirectory.swift describes."""
import ctypes
import fcntl
import json
import os
import signal
import subprocess
import threading
import time
from typing import Any, Callable, Optional

Json = dict[str, Any]

# BackupLimits.takeoverWait must be longer than this.
LEASE_SECONDS = 40
# restic refreshes its lock every 5 minutes, and other clients may remove it after 30.
PAUSE_SECONDS = 600
STOP_SECONDS = 30

libc = ctypes.CDLL(None, use_errno=True)
CLONE_NEWNS, CLONE_NEWUTS, PR_SET_PDEATHSIG = 0x20000, 0x4000000, 1
MS_BIND, MS_REC, MS_SLAVE, MNT_DETACH = 0x1000, 0x4000, 0x80000, 2
OPEN_DIRECTORY = os.O_RDONLY | os.O_DIRECTORY | os.O_NOFOLLOW


class Failure(Exception):
    """An expected error. The cause and the advice are clauses for the administrator."""

    def __init__(self, cause: str, advice: Optional[str] = None, command: Optional[str] = None) -> None:
        super().__init__(cause)
        self.cause, self.advice, self.command = cause, advice, command


class Stopped(Failure):
    pass


def now() -> float:
    """Seconds on a clock that keeps running while the machine is suspended."""
    return time.clock_gettime(time.CLOCK_BOOTTIME)


def size_text(count: float) -> str:
    for unit in ("B", "KiB", "MiB", "GiB", "TiB"):
        if count < 1024:
            return f"{count:.0f} B" if unit == "B" else f"{count:.1f} {unit}"
        count /= 1024
    return f"{count:.1f} PiB"


def counted(count: int, noun: str) -> str:
    return f"{count:,} {noun}{'' if count == 1 else 's'}"


def checked(result: int, what: str) -> None:
    if result != 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()), what)


def mount(source: str, path: str, kind: Optional[str], flags: int) -> None:
    checked(libc.mount(os.fsencode(source), os.fsencode(path), kind and kind.encode(), ctypes.c_ulong(flags),
                       b"mode=0700" if kind else None), "mount " + path)


def bind(descriptor: int, path: str) -> None:
    mount(f"/proc/self/fd/{descriptor}", path, None, MS_BIND)


def unmount(path: str) -> None:
    libc.umount2(os.fsencode(path), MNT_DETACH)


def spawn(command: list[str], host_name: Optional[str] = None, **options: Any) -> "subprocess.Popen[bytes]":
    """Starts a process that is killed when the worker exits."""
    def prepare() -> None:
        checked(libc.prctl(PR_SET_PDEATHSIG, signal.SIGKILL), "prctl")
        signal.signal(signal.SIGINT, signal.SIG_DFL)
        if host_name:
            checked(libc.unshare(CLONE_NEWUTS), "unshare")
            checked(libc.sethostname(host_name.encode(), len(host_name)), "sethostname")

    return subprocess.Popen(command, preexec_fn=prepare, **options)


class Job:
    def __init__(self, directory: str) -> None:
        self.directory = directory
        self._lock = open(directory + "/lock", "wb")
        fcntl.flock(self._lock, fcntl.LOCK_EX)
        with open(directory + "/spec.json", encoding="utf-8") as file:
            self.spec: Json = json.load(file)
        os.unlink(directory + "/spec.json")
        self.node: Json = self.spec["node"]
        # In memory, and visible only to this worker. The path is the same on every node.
        self.private: str = self.node["private"]
        self.scratch: str = self.node["scratch"]
        # The processes that a stop ends: restic, and the GlusterFS client.
        self.restic: Optional[subprocess.Popen[bytes]] = None
        self.client: Optional[subprocess.Popen[bytes]] = None
        # Pairs of a path that only this worker sees and the name that the user knows.
        self.aliases: list[tuple[str, str]] = []
        self.is_stopping = False
        # False while a stop would leave more disorder than finishing does.
        self.can_stop = True
        self.is_paused = False
        # The error that restic is retrying after.
        self.trouble = ""
        self.unlocked: list[str] = []
        # True while the volume may have the staging directory of this restore.
        self.has_staging = False
        # True while a backup expects evidence.json.
        self.needs_evidence = False
        # Runs before the worker exits, also after a stop.
        self.clean_up: Callable[[], None] = lambda: None
        self._began = self._reported = now()
        self._phase = ""

    def begin(self) -> None:
        checked(libc.unshare(CLONE_NEWNS), "unshare")
        # Unmounts on the host must reach this namespace, or it would keep the disks of deleted bricks busy.
        mount("none", "/", None, MS_REC | MS_SLAVE)
        mount("gd2-backup", self.private, "tmpfs", 0)
        os.makedirs(self.scratch, exist_ok=True)
        if self.spec.get("run"):
            threading.Thread(target=self._watch, daemon=True).start()

    def check(self) -> None:
        """Blocks while the lease is expired, and raises Stopped if the work must end."""
        while self.is_paused and not self.is_stopping:
            time.sleep(0.2)
        if self.is_stopping and (self.can_stop or self.is_paused):
            raise Stopped("the node lost contact with the store" if self.is_paused else "the job was stopped")

    def sleep(self, seconds: float) -> None:
        end = now() + seconds
        while now() < end:
            self.check()
            time.sleep(0.2)

    def progress(self, phase: str, percent: int = 0, detail: Optional[Callable[[], str]] = None) -> None:
        """Each new text costs a write to the store, so a long job reports less often."""
        pause = min(max(1, (now() - self._began) / 3), 15)
        if self.trouble:
            phase, detail = "retrying", lambda: self.trouble
        if phase != self._phase or now() - self._reported >= pause:
            self._phase, self._reported = phase, now()
            self.report({"state": "running", "percent": max(0, min(percent, 99)),
                         "text": phase + (": " + detail() if detail else "")})

    def report(self, values: Json) -> None:
        values = {"percent": 0, "text": "", **values, "unlocked": self.unlocked, "hasStaging": self.has_staging,
                  "needsEvidence": self.needs_evidence}
        for key in ("text", "next"):
            if values.get(key):
                values[key] = self.printable(values[key])
        with open(self.directory + "/report.new", "w", encoding="utf-8") as file:
            json.dump(values, file)
        os.replace(self.directory + "/report.new", self.directory + "/report.json")

    def printable(self, text: str) -> str:
        """Removes secrets, private paths, and the control characters that file names can contain."""
        for secret in self.spec["target"]["secrets"].values():
            # Hiding a very short secret would reveal it, wherever it is part of a word.
            if len(secret) >= 8:
                text = text.replace(secret, "(hidden)")
        for path, name in self.aliases:
            text = text.replace(path, name)
        return "".join(letter if letter.isprintable() else "?" for letter in text)[:900]

    def _watch(self) -> None:
        """Runs in a thread, because the main thread can block on a mount."""
        renewal, renewed, stopped = None, now(), None
        while True:
            try:
                latest = os.stat(self.directory + "/lease").st_mtime_ns
                must_stop = os.path.exists(self.directory + "/stop")
            except OSError:
                latest, must_stop = renewal, True
            if latest != renewal:
                renewal, renewed = latest, now()
            age, was_paused = now() - renewed, self.is_paused
            self.is_paused = age > LEASE_SECONDS
            if must_stop or age > PAUSE_SECONDS:
                self.is_stopping = True
            if self.is_stopping and (self.can_stop or self.is_paused):
                stopped = stopped or now()
                if self.is_paused or now() - stopped > STOP_SECONDS:
                    # Another node may have taken over, so nothing more may be written.
                    send(self.restic, signal.SIGKILL)
                    send(self.client, signal.SIGKILL)
            elif self.is_paused or was_paused:
                send(self.restic, signal.SIGSTOP if self.is_paused else signal.SIGCONT)
            time.sleep(0.25)


def send(process: "Optional[subprocess.Popen[bytes]]", number: int) -> None:
    if process:
        process.send_signal(number)
