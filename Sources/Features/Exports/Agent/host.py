"""Files, programs and mounts. GatewayFiles.swift has the same paths."""
import ctypes
import os
import signal
import socket
import subprocess
import sys
import threading
import time
from typing import Callable, Optional

BRICKD_STATE = os.environ.get("BRICKD_STATE", "/var/lib/gd2/brickd")
RUN = "/run/gluster-gateway"
SAMBA_STATE = "/var/lib/gluster-gateway"
SETTINGS = "/etc/gd2/gateways"
LOGS = "/var/log/glusterfs"
# Prevents a crash of GlusterFS clients that use TLS (packaging/tls-guard).
TLS_GUARD = "/usr/lib/gd2/preload/libgd2-tls.so"
# Lets users enter .snaps on GlusterFS 11 (packaging/snaps-guard).
SNAPS_GUARD = "/usr/lib/gd2/preload/libgd2-snaps.so"

libc = ctypes.CDLL(None, use_errno=True)
MS_BIND, MNT_DETACH, UMOUNT_NOFOLLOW = 4096, 2, 8  # <sys/mount.h>


class Failure(Exception):
    """An expected error, with a message for the administrator."""


def now() -> float:
    """Seconds on a clock that keeps running while the machine is suspended."""
    return time.clock_gettime(time.CLOCK_BOOTTIME)


def log(message: str, **values: object) -> None:
    sys.stderr.write(message + "".join(f" {key}={value}" for key, value in values.items()) + "\n")


def run(*command: str, timeout: float = 10, stdin: str = "") -> str:
    """Returns the command's output, or raises Failure."""
    try:
        result = subprocess.run(
            command, input=stdin, capture_output=True, encoding="utf-8", errors="replace", timeout=timeout,
            env={"PATH": os.environ["PATH"], "LC_ALL": "C"})
    except (OSError, subprocess.TimeoutExpired) as error:
        raise Failure(f"cannot run {command[0]}: {error}") from error
    if result.returncode != 0:
        raise Failure(f"{command[0]} exited with status {result.returncode}: {' '.join(result.stderr.split())[:300]}")
    return result.stdout


def read(path: str) -> str:
    with open(path, encoding="utf-8", errors="surrogateescape") as file:
        return file.read()


def write(path: str, text: str, mode: int = 0o600, in_place: bool = False) -> None:
    """Replaces a file atomically, or in place if its inode must not change."""
    target = path if in_place else path + ".new"
    with open(os.open(target, os.O_WRONLY | os.O_CREAT, mode), "wb") as file:
        file.write(text.encode("utf-8", "surrogateescape"))
        file.truncate()
    if not in_place:
        os.replace(target, path)


def mount_points() -> list[str]:
    return [line.split()[4] for line in read("/proc/self/mountinfo").splitlines()]


def bind(descriptor: int, path: str) -> None:
    if libc.mount(f"/proc/self/fd/{descriptor}".encode(), path.encode(), None, ctypes.c_ulong(MS_BIND), None) != 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))


def unmount(path: str) -> None:
    """Detaches all mounts at `path`, even if they are busy or disconnected."""
    while libc.umount2(path.encode(), MNT_DETACH | UMOUNT_NOFOLLOW) == 0:
        pass


def is_alive(pid: int) -> bool:
    try:
        return read(f"/proc/{pid}/stat").rpartition(") ")[2][0] not in "ZX"
    except (FileNotFoundError, ProcessLookupError):
        return False


def kill_group(pid: int) -> None:
    try:
        os.killpg(pid, signal.SIGKILL)
    except ProcessLookupError:
        pass


def wait_until(condition: Callable[[], object], seconds: float, pause: float = 0.05) -> bool:
    end = now() + seconds
    while not condition():
        if now() >= end:
            return False
        time.sleep(pause)
    return True


def background(body: Callable[[], None]) -> None:
    threading.Thread(target=body, daemon=True).start()


def notify_systemd(message: str) -> None:
    """sd_notify(3)."""
    path: Optional[str] = os.environ.get("NOTIFY_SOCKET")
    if path:
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as sender:
            sender.sendto(message.encode(), "\0" + path[1:] if path[0] == "@" else path)
