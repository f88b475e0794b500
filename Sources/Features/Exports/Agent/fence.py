"""Makes the kernel kill a gateway's servers when its lease ends, even if all processes are frozen.

The guard is a process of its own, because a process that is blocked in a FUSE call cannot exit. A timer
sends it SIGKILL at the deadline (timer_create(2)). For each server it holds both ends of a pipe, set up so
that closing either end sends SIGKILL to the server's process group (fcntl(2), F_SETSIG).
"""
import contextlib
import ctypes
import errno
import fcntl
import os
import signal
import socket
import subprocess
import sys
import threading
import time

SYS_PIDFD_GETFD = 438


class Fence:
    """The agent's connection to the guard. The guard also exits when the agent does."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._guard = subprocess.Popen(
            [sys.executable, "-IS", __file__], stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0)

    def protect(self, name: str, group: int) -> None:
        """Adds a process group. An earlier group with this name is killed."""
        self._send(f"{name} {group}")

    def extend(self, deadline: float) -> None:
        """Sets the deadline, on CLOCK_BOOTTIME."""
        self._send(f"@ {deadline}")

    @property
    def has_fired(self) -> bool:
        return self._guard.poll() is not None

    def _send(self, line: str) -> None:
        assert self._guard.stdin and self._guard.stdout
        with self._lock:
            self._guard.stdin.write(line.encode() + b"\n")
            if not self._guard.stdout.read(1):
                raise BrokenPipeError("this node did not renew its lease on the gateway address in time")


def discard_unsent_at_exit(pid: int) -> None:
    """Makes the kernel reset the process's current connections when it dies (socket(7), SO_LINGER).

    The kernel would otherwise keep retransmitting a killed server's writes. After a partition, those could reach
    a brick later than the next active node's writes.
    """
    libc = ctypes.CDLL(None, use_errno=True)
    linger = (ctypes.c_int * 2)(1, 0)
    with contextlib.suppress(ProcessLookupError, FileNotFoundError), contextlib.ExitStack() as stack:
        process = os.pidfd_open(pid)
        stack.callback(os.close, process)
        for name in os.listdir(f"/proc/{pid}/fd"):
            with contextlib.suppress(FileNotFoundError):
                if not os.readlink(f"/proc/{pid}/fd/{name}").startswith("socket:"):
                    continue
                copy = libc.syscall(SYS_PIDFD_GETFD, process, int(name), 0)
                if copy >= 0:
                    libc.setsockopt(copy, socket.SOL_SOCKET, socket.SO_LINGER, linger, ctypes.sizeof(linger))
                    os.close(copy)
                elif ctypes.get_errno() != errno.EBADF:
                    raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))


def guard() -> None:
    librt = ctypes.CDLL("librt.so.1", use_errno=True)
    # struct sigevent and struct itimerspec on 64-bit Linux. SIGEV_SIGNAL is 0, and TIMER_ABSTIME is 1.
    event = (ctypes.c_int * 16)(0, 0, signal.SIGKILL, 0)
    timer = ctypes.c_void_p()
    if librt.timer_create(time.CLOCK_BOOTTIME, event, ctypes.byref(timer)) != 0:
        raise OSError(ctypes.get_errno(), "timer_create")
    pipes: dict[str, tuple[int, int]] = {}
    for line in sys.stdin:
        name, value = line.split()
        if name == "@":
            expiry = (ctypes.c_long * 4)(0, 0, *divmod(int(float(value) * 1e9), 10**9))
            if librt.timer_settime(timer, 1, expiry, None) != 0:
                raise OSError(ctypes.get_errno(), "timer_settime")
        else:
            for end in pipes.pop(name, ()):
                os.close(end)
            pipes[name] = os.pipe()
            try:
                for end in pipes[name]:
                    fcntl.fcntl(end, fcntl.F_SETOWN, -int(value))
                    fcntl.fcntl(end, fcntl.F_SETSIG, signal.SIGKILL)
                    fcntl.fcntl(end, fcntl.F_SETFL, os.O_ASYNC)
            except ProcessLookupError:
                pass
        os.write(1, b".")


if __name__ == "__main__":
    guard()
