#!/usr/bin/env python3
"""Works on a mounted volume, and prints the longest operation (s), the failures and the mean operation (ms).

Usage: load.py MODE FILE CONTROL

Creates CONTROL.ready once the files are open, and runs until CONTROL.stop exists. The modes are in MODES;
`take` waits for CONTROL.go before it requests the lock.
"""
import fcntl
import mmap
import os
import sys
import threading
import time
from typing import Callable, NamedTuple

MIB = 1 << 20


def write(fd: int, turn: int) -> None:
    os.pwrite(fd, bytes(4096), turn % 256 * 4096)


def commit(fd: int, turn: int) -> None:
    write(fd, turn)
    os.fsync(fd)


def stream(fd: int, turn: int) -> None:
    os.pwrite(fd, bytes(MIB), turn % 4 * MIB)


def read(fd: int, turn: int) -> None:
    with mmap.mmap(-1, 4 * MIB) as aligned:
        os.preadv(fd, [aligned], 0)


def take(fd: int, turn: int) -> None:
    fcntl.flock(fd, fcntl.LOCK_EX)
    commit(fd, turn)


class Mode(NamedTuple):
    step: Callable[[int, int], None]
    pause_seconds: float
    files: int = 1
    holds_lock: bool = False


MODES = {
    "commit": Mode(commit, 0.1),
    "stream": Mode(stream, 0.5, files=8),
    "stream-nonstop": Mode(stream, 0, files=16),
    "trickle": Mode(stream, 2),
    "read": Mode(read, 0.5, files=8),
    # Writes without fsync also keep the file's internal lock (cluster.eager-lock, disperse.eager-lock).
    "hold-busy": Mode(write, 0.1, holds_lock=True),
    "hold-idle": Mode(lambda fd, turn: None, 0.5, holds_lock=True),
    "take": Mode(take, 0.1),
}


def prepare(mode: Mode, path: str) -> int:
    fd = os.open(path, os.O_RDWR | os.O_CREAT)
    if mode.step is read:
        os.ftruncate(fd, 4 * MIB)
        os.close(fd)
        return os.open(path, os.O_RDWR | os.O_DIRECT)
    if mode.holds_lock:
        fcntl.flock(fd, fcntl.LOCK_EX)
    return fd


def main(name: str, path: str, control: str) -> None:
    mode = MODES[name]
    seconds: list[float] = []
    failures: list[OSError] = []

    def attempt(step: Callable[[], None]) -> None:
        began = time.monotonic()
        try:
            step()
        except OSError as error:
            failures.append(error)
        seconds.append(time.monotonic() - began)

    def work(fd: int) -> None:
        turn = 0
        while mode.step is take and not os.path.exists(control + ".go"):
            time.sleep(0.05)
        while turn == 0 or not os.path.exists(control + ".stop"):
            attempt(lambda: mode.step(fd, turn))
            turn += 1
            time.sleep(mode.pause_seconds)
        attempt(lambda: os.fsync(fd))

    threads = [threading.Thread(target=work, args=(prepare(mode, f"{path}{n}"),)) for n in range(mode.files)]
    for thread in threads:
        thread.start()
    open(control + ".ready", "w").close()
    for thread in threads:
        thread.join()
    print(f"{max(seconds):.2f} {len(failures)} {1000 * sum(seconds) / len(seconds):.1f}")


if __name__ == "__main__":
    main(*sys.argv[1:])
