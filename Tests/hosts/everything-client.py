"""The writers of Tests/hosts/everything, and the checks of their files. Each subcommand is a function below.

A writer has a directory with the entries of TREE, and appends numbered blocks to the file `log` there. It repeats a
block until the write is acknowledged, so one number describes all acknowledged writes. Its state is in these files:

    LEDGER.count     the number of acknowledged blocks
    LEDGER.outage    exists while the test permits errors
    LEDGER.errors    all other errors
"""
import ctypes
import importlib
import os
import stat
import struct
import sys
import time
from pathlib import Path

gateway = importlib.import_module("gateway-client")
BLOCK, block, numbers = gateway.BLOCK, gateway.block, gateway.numbers

PAUSE_SECONDS = 1
MODIFIED = 1_600_000_000
# The mode, owner and group of each entry. SMB users have the group 200000.
TREE = {
    ".": (stat.S_IFDIR | 0o2775, 1001, 200000),
    "log": (stat.S_IFREG | 0o660, 1002, 200000),
    "team": (stat.S_IFDIR | 0o1750, 1003, 2003),
    "team/a file": (stat.S_IFREG | 0o750, 1004, 2004),
}
FILE, HARD_LINK, SYMBOLIC_LINK = "team/a file", "hard", "symbolic"
# Mode 750, and the user 3000 can read (linux/posix_acl_xattr.h).
ACL = struct.pack("<I" + "HHi" * 5, 2, 1, 7, -1, 2, 5, 3000, 4, 5, -1, 16, 5, -1, 32, 0, -1)
ACLS = {"team": "system.posix_acl_default", FILE: "system.posix_acl_access"}


def attributes(name, acls):
    return {"user.name": name.encode(), **({ACLS[name]: ACL} if acls == "acl" and name in ACLS else {})}


def create(directory, acls):
    """`acls` is "acl" or "noacl", like the option of the mount."""
    root = Path(directory)
    (root / "team").mkdir(parents=True)
    (root / "log").touch()
    with open(root / FILE, "wb", buffering=0) as file:
        file.write(block(-1))
        os.fsync(file)
    os.link(root / FILE, root / HARD_LINK)
    os.symlink(FILE, root / SYMBOLIC_LINK)
    for name, (mode, owner, group) in TREE.items():
        os.chown(root / name, owner, group)
        for key, value in attributes(name, acls).items():
            os.setxattr(root / name, key, value)
        os.chmod(root / name, stat.S_IMODE(mode))
    os.utime(root / FILE, (MODIFIED, MODIFIED))


def expect(what, expected, found):
    if expected != found:
        sys.exit(f"{what}: expected {expected}, got {found}")


def verify_contents(directory, count, *reverted):
    """`reverted` has the ranges FIRST-END of the blocks that a snapshot restore may have discarded."""
    root = Path(directory)
    names = sorted(str(path.relative_to(root)) for path in (root, *root.rglob("*")))
    expect(f"entries of {root}", sorted([*TREE, HARD_LINK, SYMBOLIC_LINK]), names)
    expect(f"damaged files in {root}", [], [name for name in (FILE, HARD_LINK) if (root / name).read_bytes() != block(-1)])
    expect(root / SYMBOLIC_LINK, FILE, os.readlink(root / SYMBOLIC_LINK))
    wanted = set(range(int(count))).difference(*(range(*map(int, text.split("-"))) for text in reverted))
    assert wanted, "no write was acknowledged"
    data = (root / "log").read_bytes()
    expect(f"lost blocks of {root}/log", [], [n for n in sorted(wanted) if data[n * BLOCK:(n + 1) * BLOCK] != block(n)])


def verify(directory, acls, *blocks):
    """Checks the contents and the metadata."""
    verify_contents(directory, *blocks)
    root = Path(directory)
    for name, (mode, owner, group) in TREE.items():
        path, status = root / name, os.lstat(root / name)
        expect(path, (oct(mode), owner, group), (oct(status.st_mode), status.st_uid, status.st_gid))
        for key, value in attributes(name, acls).items():
            expect(f"{key} of {path}", value, os.getxattr(path, key))
    status = os.stat(root / FILE)
    expect(f"time of {root / FILE}", MODIFIED, status.st_mtime)
    expect(f"inode of {root / HARD_LINK}", status.st_ino, os.stat(root / HARD_LINK).st_ino)


class MountedFile:
    """Stays open until a call fails."""

    def __init__(self, path):
        self.path, self.descriptor = path, None

    def write(self, offset, data):
        if self.descriptor is None:
            self.descriptor = os.open(self.path, os.O_WRONLY)
        try:
            expect("bytes written", len(data), os.pwrite(self.descriptor, data, offset))
            os.fsync(self.descriptor)
        except OSError:
            descriptor, self.descriptor = self.descriptor, None
            os.close(descriptor)
            raise


class NFSFile:
    """Looks up its file handle only once. Like a hard mount, it waits for the server and replaces a lost session."""
    SESSION_LOST = (10011, 10022, 10052)  # NFS4ERR_EXPIRED, NFS4ERR_STALE_CLIENTID, NFS4ERR_BADSESSION
    COMPLETE_ALREADY = 10054

    def __init__(self, address, path):
        self.address, self.names, self.session, self.handle = address, path.split("/"), None, None

    def write(self, offset, data):
        while True:
            try:
                self.session = self.session or self.connect()
                self.handle = self.handle or self.session.handle(*self.names)
                # WRITE with the anonymous state ID and FILE_SYNC4.
                reply = self.session.run(self.handle, numbers(38) + bytes(16) + struct.pack(">QI", offset, 2) + gateway.opaque(data))
                return expect("count and stability of a write", numbers(len(data), 2), reply[16:24])
            except (OSError, gateway.Refused) as error:
                if isinstance(error, gateway.Refused) and error.args[0] not in self.SESSION_LOST:
                    raise
                print(f"new session after {error!r}", flush=True)
                self.session = None
                time.sleep(PAUSE_SECONDS)

    def connect(self):
        session = gateway.Session(self.address, b"everything", 2)
        session.socket.settimeout(60)
        try:
            session.complete()
        except gateway.Refused as error:
            if error.args[0] != self.COMPLETE_ALREADY:
                raise
        return session


class SMBFile:
    """Stays open until a call fails. The URL has the user and the password (libsmbclient.h)."""
    NO_PROMPT = ctypes.CFUNCTYPE(None)(lambda: None)

    def __init__(self, url):
        self.url, self.descriptor = url.encode(), None
        self.library = ctypes.CDLL("libsmbclient.so.0", use_errno=True)
        self.call("init", self.NO_PROMPT, 0)
        self.library.smbc_set_context.restype = ctypes.c_void_p
        self.library.smbc_getFunctionPurgeCachedServers.restype = ctypes.CFUNCTYPE(ctypes.c_int, ctypes.c_void_p)
        self.context = ctypes.c_void_p(self.library.smbc_set_context(None))

    def call(self, name, *arguments):
        result = getattr(self.library, "smbc_" + name)(*arguments)
        if result < 0:
            raise OSError(ctypes.get_errno(), f"{name}: {os.strerror(ctypes.get_errno())}")
        return result

    def write(self, offset, data):
        if self.descriptor is None:
            # The library would reuse a connection whose share the server has closed.
            self.library.smbc_getFunctionPurgeCachedServers(self.context)(self.context)
            self.descriptor = self.call("open", self.url, os.O_WRONLY, 0)
        try:
            self.call("lseek", self.descriptor, ctypes.c_int64(offset), os.SEEK_SET)
            expect("bytes written", len(data), self.call("write", self.descriptor, data, ctypes.c_size_t(len(data))))
        except OSError:
            self.library.smbc_close(self.descriptor)
            self.descriptor = None
            raise


def write(ledger, kind, *arguments):
    file = {"mount": MountedFile, "nfs": NFSFile, "smb": SMBFile}[kind](*arguments)
    count = int(Path(ledger + ".count").read_text())
    while True:
        try:
            file.write(count * BLOCK, block(count))
        except (OSError, gateway.Refused) as error:
            print(f"block {count}: {error!r}", flush=True)
            if not os.path.exists(ledger + ".outage"):
                with open(ledger + ".errors", "a") as errors:
                    print(f"{time.strftime('%T')} block {count}: {error!r}", file=errors)
        else:
            count += 1
            Path(ledger + ".new").write_text(f"{count}\n")
            os.replace(ledger + ".new", ledger + ".count")
        time.sleep(PAUSE_SECONDS)


if __name__ == "__main__":
    globals()[sys.argv[1].replace("-", "_")](*sys.argv[2:])
