#!/usr/bin/python3
"""The programs of Tests/hosts/kernel/library. Each subcommand is a function below. Any I/O error ends the program."""
import contextlib
import errno
import fcntl
import hashlib
import itertools
import os
import sqlite3
import sys
import time

BLOCK = 2048


def block(number):
    return hashlib.sha256(str(number).encode()).digest() * (BLOCK // 32)


def lock(file):
    fcntl.lockf(file, fcntl.LOCK_EX | fcntl.LOCK_NB, 100)


def write_locked(ledger, path, writes, pause):
    """Opens and locks the file once, as QEMU does. Prints the duration of each write, until LEDGER.stop exists."""
    # After a reconnection, Linux 6.1 repeats an SMB write, but fails a flush with EAGAIN (smb2pdu.c, `SMB2_flush`).
    # These flags, which exports.md recommends, request write-through instead of a flush.
    through = os.O_DIRECT | os.O_SYNC if path.startswith("/run/smb/") else 0
    file = os.open(path, os.O_RDWR | os.O_CREAT | os.O_TRUNC | through, 0o664)
    lock(file)
    for offset, data in writes:
        if os.path.exists(ledger + ".stop"):
            break
        start = time.monotonic()
        assert os.pwrite(file, data, offset) == len(data), "short write"
        if not through:
            os.fsync(file)
        print(f"{time.monotonic() - start:.1f}", flush=True)
        time.sleep(pause)
    os.close(file)


def append(ledger, path, pause):
    write_locked(ledger, path, ((number * BLOCK, block(number)) for number in itertools.count()), float(pause))


def flood(ledger, path):
    data = os.urandom(4 << 20)
    write_locked(ledger, path, ((number % 8 * len(data), data) for number in itertools.count()), 0)


def verify(path, count):
    assert int(count) > 0, "no write was acknowledged"
    with open(path, "rb") as file:
        lost = [number for number in range(int(count)) if file.read(BLOCK) != block(number)]
    assert not lost, f"lost blocks of {path}: {lost}"


def is_locked(path):
    file = os.open(path, os.O_RDWR)
    try:
        lock(file)
    except OSError as error:
        if error.errno not in (errno.EACCES, errno.EAGAIN):
            raise
    else:
        sys.exit(f"{path} is not locked")


def database(path):
    with contextlib.closing(sqlite3.connect(path)) as connection:
        connection.execute("CREATE TABLE blocks (data)")
        for number in range(20):
            with connection:
                connection.execute("INSERT INTO blocks VALUES (?)", (block(number),))
    with contextlib.closing(sqlite3.connect(path)) as connection:
        assert connection.execute("PRAGMA integrity_check").fetchall() == [("ok",)]
        assert connection.execute("SELECT data FROM blocks").fetchall() == [(block(number),) for number in range(20)]


if __name__ == "__main__":
    globals()[sys.argv[1].replace("-", "_")](*sys.argv[2:])
