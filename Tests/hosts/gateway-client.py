"""The clients of gateways.sh. Each subcommand is a function below, and takes its arguments.

libnfs 4 speaks only NFS 4.0 and does not reclaim locks, so `Session` is a minimal client for 4.1 and 4.2 (RFC 8881).
"""
import collections
import contextlib
import ctypes
import errno
import hashlib
import itertools
import os
import random
import socket
import struct
import subprocess
import sys
import threading
import time

# libnfs 4.0.0 cannot encode a larger NFSv4 write.
BLOCK = 2048
# A new verifier makes the server drop the state of an earlier process.
BOOT = os.urandom(8)


def block(number):
    return hashlib.sha256(str(number).encode()).digest() * (BLOCK // 32)


def is_open(address, port):
    try:
        socket.create_connection((address, port), 0.2).close()
        return True
    except OSError:
        time.sleep(0.05)
        return False


def smb(address, share, command):
    return subprocess.run(["smbclient", "-A", "/data/ann", "-t", "5", f"//{address}/{share}", "-c", command],
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)


def record_error(name, text):
    """Saves a writer's error for `verify`."""
    with open(f"/data/{name}.errors", "a") as file:
        print(" ".join(text.split()), file=file)


def write_nfs(address, export, name):
    """Writes and commits blocks with libnfs, and prints the number of each acknowledged block.

    libnfs cannot recover an open file, so this records each error and mounts again. `hold_lock` tests the recovery."""
    nfs = ctypes.CDLL("libnfs.so")
    nfs.nfs_init_context.restype = ctypes.c_void_p
    nfs.nfs_get_error.restype = ctypes.c_char_p
    number = 0
    while True:
        while not is_open(address, 2049):
            pass
        context, file = ctypes.c_void_p(nfs.nfs_init_context()), ctypes.c_void_p()
        nfs.nfs_set_version(context, 4)
        nfs.nfs_set_timeout(context, 8000)
        nfs.nfs_set_autoreconnect(context, 0)
        nfs.nfs4_set_client_name(context, b"writer")
        path = b"/" + name.encode()
        # With libnfs, O_CREAT fails if the file exists. A file with acknowledged blocks must still exist.
        flags = (0,) if number else (0, os.O_CREAT)
        if nfs.nfs_mount(context, address.encode(), b"/" + export.encode()) == 0 and any(
                nfs.nfs_open2(context, path, os.O_WRONLY | flag, 0o644, ctypes.byref(file)) == 0 for flag in flags):
            while nfs.nfs_pwrite(context, file, ctypes.c_uint64(number * BLOCK), ctypes.c_uint64(BLOCK), block(number)) == BLOCK \
                    and nfs.nfs_fsync(context, file) == 0:
                print(number, flush=True)
                number += 1
                time.sleep(0.05)
        record_error(name, "NFS remounted after: " + (nfs.nfs_get_error(context) or b"").decode(errors="replace"))
        time.sleep(1)


def write_smb(address, share, name):
    """Puts files with smbclient, and prints the number of each acknowledged file."""
    for number in itertools.count():
        with open("/tmp/block", "wb") as file:
            file.write(block(number))
        if is_open(address, 445):
            put = smb(address, share, f"put /tmp/block {name}-{number}")
            if put.returncode == 0:
                print(number, flush=True)
            else:
                record_error(name, f"SMB failed: {put.stdout}")
        time.sleep(0.2)


def verify(address, export, share, name):
    """Reads all acknowledged writes through the gateway, and prints the errors that the writers saw."""
    if os.path.exists(f"/data/{name}.errors"):
        for error, count in collections.Counter(open(f"/data/{name}.errors")).items():
            print(f"{count} x {error}", end="")
    blocks, files = ([int(line) for line in open(f"/data/{name}.{kind}")] for kind in ("nfs", "smb"))
    data = subprocess.check_output(["nfs-cat", f"nfs://{address}/{export}/{name}?version=4"])
    fetch = subprocess.run(["smbclient", "-A", "/data/ann", "-t", "100", f"//{address}/{share}", "-c", f"lcd /tmp; prompt; mget {name}-*"],
                           capture_output=True, text=True)
    assert fetch.returncode == 0, fetch.stdout
    lost = [f"block {n}" for n in blocks if data[n * BLOCK:(n + 1) * BLOCK] != block(n)]
    lost += [f"file {n}" for n in files if open(f"/tmp/{name}-{n}", "rb").read() != block(n)]
    assert blocks and files and not lost, lost
    print(f"{len(blocks)} NFS blocks and {len(files)} SMB files were acknowledged, and none is lost")


def answers(address, export, share, since):
    """Prints how long after the Unix time `since` each protocol listed a directory."""
    def wait(title, port, lists):
        while not (is_open(address, port) and lists()):
            pass
        print(f"{title} {time.time() - float(since):.1f}", flush=True)

    listing = ["nfs-ls", f"nfs://{address}/{export}?version=4"]
    threading.Thread(target=wait, args=("NFS", 2049, lambda: subprocess.run(listing, capture_output=True).returncode == 0)).start()
    wait("SMB", 445, lambda: smb(address, share, "ls").returncode == 0)


def numbers(*values):
    return struct.pack(f">{len(values)}I", *values)


def opaque(data):
    return numbers(len(data)) + data + bytes(-len(data) % 4)


def connect(address):
    """Connects from a reserved port, which exports require by default."""
    while True:
        try:
            return socket.create_connection((address, 2049), 3, ("", random.randrange(665, 1024)))
        except OSError as error:
            if error.errno != errno.EADDRINUSE:
                raise


class Refused(Exception):
    pass


class Session:
    def __init__(self, address, owner, minor):
        self.socket, self.minor, self.sequence = connect(address), minor, 0
        self.socket.settimeout(10)
        reply = self.call(numbers(42) + BOOT + opaque(owner) + numbers(0, 0, 0))[8:]  # EXCHANGE_ID
        self.client = reply[:8]
        self.server = reply[28:32 + struct.unpack(">I", reply[28:32])[0]]
        channel = numbers(0, 1 << 20, 1 << 20, 4096, 16, 4, 0)
        self.id = self.call(numbers(43) + reply[:12] + numbers(0) + channel * 2 + numbers(0x40000000, 1, 0))[8:24]  # CREATE_SESSION

    def send(self, *operations):
        credentials = opaque(numbers(0) + opaque(b"client") + numbers(0, 0, 0))
        message = numbers(int.from_bytes(os.urandom(4), "big"), 0, 2, 100003, 4, 1, 1) + credentials + numbers(0, 0)
        message += numbers(0, self.minor, len(operations)) + b"".join(operations)
        self.socket.sendall(numbers(0x80000000 | len(message)) + message)

    def receive(self, count):
        data = b""
        while len(data) < count:
            more = self.socket.recv(count - len(data))
            if not more:
                raise ConnectionResetError()
            data += more
        return data

    def call(self, *operations):
        self.send(*operations)
        reply = self.receive(struct.unpack(">I", self.receive(4))[0] & 0x7fffffff)[24:]
        if reply[:4] != numbers(0):
            raise Refused(struct.unpack(">I", reply[:4])[0])
        return reply[12:]

    def next(self):
        self.sequence += 1
        return numbers(53) + self.id + numbers(self.sequence, 0, 0, 0)  # SEQUENCE

    def run(self, *operations):
        """Returns the results after that of SEQUENCE. Waits for the end of a grace period."""
        while True:
            try:
                return self.call(self.next(), *operations)[44:]
            except Refused as error:
                if error.args[0] not in (10008, 10013):  # NFS4ERR_DELAY, NFS4ERR_GRACE
                    raise
                time.sleep(0.5)

    def handle(self, *names):
        """Returns a PUTFH operation."""
        reply = self.run(numbers(24), *(numbers(15) + opaque(name.encode()) for name in names), numbers(10))
        return numbers(22) + reply[8 * (len(names) + 2):]

    def lock(self, handle, reclaims):
        claim = numbers(1, 0) if reclaims else numbers(4)  # CLAIM_PREVIOUS, CLAIM_FH
        state = self.run(handle, numbers(18, 0, 3, 0) + self.client + opaque(b"open") + numbers(0) + claim)[16:32]
        self.run(handle, numbers(12, 2, reclaims, 0, 0, 0, 100, 1, 0) + state + numbers(0) + self.client + opaque(b"lock"))

    def complete(self):
        self.run(numbers(58, 0))  # RECLAIM_COMPLETE

    def verifier(self, handle):
        return self.run(handle, numbers(5, 0, 0, 0))[16:24]  # COMMIT


def hold_lock(address, export, name, minor):
    """Locks a file, and reclaims the lock with the same file handle after each failover."""
    owner = b"locker " + name.encode()
    session = Session(address, owner, int(minor))
    session.complete()
    handle = session.handle(export, name)
    session.lock(handle, False)
    server, verifiers = session.server, [session.verifier(handle)]
    print("locked", flush=True)
    while True:
        try:
            while True:
                session.run(handle)
                time.sleep(0.5)
        except OSError:
            pass
        while not is_open(address, 2049):
            pass
        session = Session(address, owner, int(minor))
        assert session.server == server, "the server's owner has changed"
        session.lock(handle, True)
        session.complete()
        print("reclaimed", flush=True)
        verifiers.append(session.verifier(handle))
        assert len(set(verifiers)) == len(verifiers), "the write verifier has not changed"


def is_locked(address, export, name):
    session = Session(address, b"second locker", 1)
    session.complete()
    try:
        session.lock(session.handle(export, name), False)
    except Refused as error:
        sys.exit(error.args[0] != 10010)  # NFS4ERR_DENIED
    sys.exit(1)


def lookup(address, export):
    session = Session(address, b"lookup", 2)
    session.complete()
    session.handle(export)


@contextlib.contextmanager
def brief_session(address):
    """Leaves no client record, for which a later grace period would wait."""
    session = Session(address, b"brief", 2)
    session.complete()
    try:
        yield session
    finally:
        session.call(numbers(44) + session.id)  # DESTROY_SESSION
        session.call(numbers(57) + session.client)  # DESTROY_CLIENTID


def test_lock(address, export, name):
    """Like `is_locked`, but leaves no client record."""
    with brief_session(address) as session:
        try:
            session.run(session.handle(export, name), numbers(13, 2, 0, 0, 0, 100) + session.client + opaque(b"test"))  # LOCKT
        except Refused as error:
            if error.args[0] != 10010:  # NFS4ERR_DENIED
                raise
        else:
            sys.exit(f"{name} is not locked")


def remove(address, export, name):
    with brief_session(address) as session:
        session.run(session.handle(export), numbers(28) + opaque(name.encode()))  # REMOVE


def print_handle(address, export, name):
    with brief_session(address) as session:
        print(session.handle(export, name).hex())


def read_handle(address, handle):
    """Prints the start of a file, given the output of `print_handle`. Checks the cached size too."""
    with brief_session(address) as session:
        size = struct.unpack(">Q", session.run(bytes.fromhex(handle), numbers(9, 1, 1 << 4))[-8:])[0]  # GETATTR
        reply = session.run(bytes.fromhex(handle), numbers(25) + bytes(16) + numbers(0, 0, BLOCK))[20:]  # READ
        assert reply[:4] == numbers(min(size, BLOCK)), "the size is stale"
        sys.stdout.buffer.write(reply[4:4 + min(size, BLOCK)])


def throughput(address, export, name, mebibytes):
    """Writes a file in large requests and commits it, then reads it with libnfs. Prints both speeds in MiB/s."""
    session, count, size = Session(address, b"throughput", 2), int(mebibytes) * 2, 512 << 10
    session.complete()
    handle, data = session.handle(export, name), opaque(os.urandom(size))
    start = time.monotonic()
    for number in range(count):
        session.run(handle, numbers(38) + bytes(16) + struct.pack(">QI", number * size, 0) + data)
    session.verifier(handle)
    written = time.monotonic()
    reader = subprocess.Popen(["nfs-cat", f"nfs://{address}/{export}/{name}?version=4"], stdout=subprocess.PIPE)
    assert sum(map(len, iter(lambda: reader.stdout.read(size), b""))) == count * size and reader.wait() == 0
    print(f"{count / 2 / (written - start):.1f} {count / 2 / (time.monotonic() - written):.1f}")


def write_on_request(address, export, name):
    """Opens a session. Once /data/go exists, sends a write and does not wait for the response."""
    session = Session(address, b"late writer", 1)
    session.complete()
    handle = session.handle(export, name)

    def write(data):
        return numbers(38) + bytes(16) + numbers(0, 0, 2) + opaque(data)

    session.run(handle, write(b"first"))
    print("ready", flush=True)
    while not os.path.exists("/data/go"):
        time.sleep(0.05)
    session.send(session.next(), handle, write(b"stale"))
    print("sent", flush=True)
    time.sleep(3600)


if __name__ == "__main__":
    globals()[sys.argv[1].replace("-", "_")](*sys.argv[2:])
