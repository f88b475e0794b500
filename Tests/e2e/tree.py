"""A tree of directories with mixed owners, modes and ACLs.

    tree.py create ROOT COUNT    creates the same tree for the same COUNT
    tree.py show ROOT [d]        prints the metadata of every entry, or only of the directories
    tree.py use ROOT MODEL       walks ROOT and creates directories in both trees, until MODEL.stop exists
"""
import errno
import os
import random
import stat
import struct
import sys
import time
from concurrent.futures import ThreadPoolExecutor

ACCESS, DEFAULT = "system.posix_acl_access", "system.posix_acl_default"


def acl(user):
    entries = [(1, 7, -1), (2, 7, user), (4, 5, -1), (16, 7, -1), (32, 5, -1)]
    return struct.pack("<I", 2) + b"".join(struct.pack("<HHi", *entry) for entry in entries)


def create(root, count):
    rng, paths = random.Random(count), [root]
    for number in range(int(count)):
        path = f"{rng.choice(paths[:1 + number // 4])}/d{number}" + ("\udcff \n" if number == 3 else "")
        paths.append(path)
        os.mkdir(path)
        if number % 4 == 0:
            with open(f"{path}/f{number}", "w") as file:
                file.write(str(number))
        os.chown(path, 1000 + number % 7, 2000 + number % 5)
        os.chmod(path, rng.choice([0o700, 0o750, 0o755, 0o2775, 0o1777]))
    os.mkdir(f"{root}/new")
    os.chmod(f"{root}/new", 0o777)
    # These come last, so that the entries below a default ACL have not inherited it.
    for number, path in enumerate(paths):
        if number % 5 == 0:
            os.setxattr(path, ACCESS, acl(3000 + number))
            os.setxattr(path, "user.number", b"%d" % number)
            os.setxattr(path, "security.NTACL", b"%d" % number)
        if number % 8 == 5 or number == 0:
            os.setxattr(path, DEFAULT, acl(4000 + number))


def entries(root, path=""):
    yield path
    for entry in sorted(os.scandir(root + path), key=lambda entry: entry.name):
        if not entry.name.startswith((".glusterfs", ".shard")):
            yield from entries(root, f"{path}/{entry.name}") if entry.is_dir() else [f"{path}/{entry.name}"]


def show(root, kind=None):
    for path in entries(root):
        status = os.lstat(root + path)
        if kind and not stat.S_ISDIR(status.st_mode):
            continue
        names = sorted(name for name in os.listxattr(root + path) if name.startswith(("user.", "system.posix", "security.NT")))
        content = open(root + path).read() if stat.S_ISREG(status.st_mode) else ""
        print(ascii(path), status.st_uid, status.st_gid, oct(status.st_mode), content,
              *(f"{name}={os.getxattr(root + path, name).hex()}" for name in names))


def use(root, model):
    """New directories appear only while MODEL.growing exists."""
    known = [path for path in entries(model) if os.path.isdir(model + path)]
    end = time.monotonic() + 1200

    def is_wanted():
        return time.monotonic() < end and not os.path.exists(model + ".stop")

    def list_directory(path):
        # A directory offset encodes the position of a brick in the client's graph. If the graph shrinks between two reads
        # of a listing, a dispersed set rejects the offset (ec-dir-read.c, ec_deitransform). Only that listing is repeated.
        with os.scandir(path) as listing:
            try:
                list(listing)
            except OSError as error:
                if error.errno != errno.EINVAL or not os.path.exists(model + ".shrinking"):
                    raise
                os.remove(model + ".shrinking")
                os.listdir(path)

    def walk():
        while True:
            for path in known:
                if not is_wanted():
                    return
                list_directory(root + path)
                time.sleep(0.02)

    with ThreadPoolExecutor() as pool:
        walker, names = pool.submit(walk), []
        while is_wanted() and not walker.done():
            if os.path.exists(model + ".growing"):
                names.append(f"/new/{time.time_ns()}")
                for top in (root, model):
                    os.mkdir(top + names[-1], 0o750)
                for name in names[-3:]:
                    os.stat(root + name)
            time.sleep(0.05)
        walker.result()


{"create": create, "show": show, "use": use}[sys.argv[1]](*sys.argv[2:])
