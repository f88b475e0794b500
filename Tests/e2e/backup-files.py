"""Files for the backup scripts.

    make DIRECTORY        create files with every kind of metadata, and awkward names
    describe DIRECTORY    print all that a restore must keep
"""
import hashlib
import os
import stat
import subprocess
import sys


def write(name, data):
    with open(name, "wb") as file:
        file.write(data)


def make():
    for directory in ("home/ann", "home/bob", "shared", "empty"):
        os.makedirs(directory)
    for name in (b"home/ann/notes", b"home/bob/[a]*?\\ $x", b"home/bob/a-other", b"home/bob/new\nline", b"home/bob/\xff",
                 b"-dash", b"shared/program"):
        write(name, name + os.urandom(2000))
    write("nothing", b"")
    write("large", os.urandom(5 << 20))
    with open("sparse", "wb") as file:
        file.write(b"start")
        file.seek(24 << 20)
        file.write(b"middle")
        file.truncate(40 << 20)
    os.link("home/ann/notes", "shared/link")
    os.symlink("../nowhere", "shared/symlink")
    os.mkfifo("shared/fifo")
    for name, owner, mode in ((".", 7, 0o775), ("home/ann", 1001, 0o700), ("home/ann/notes", 1001, 0o640),
                              ("shared", 0, 0o2775), ("shared/program", 1002, 0o4755), ("sparse", 1003, 0o600)):
        os.chown(name, owner, owner + 50)
        os.chmod(name, mode)
        os.setxattr(name, "user.note", name.encode() + b"\0binary")
    subprocess.run("setfacl -m u:1002:rw home/ann/notes && setfacl -d -m g:77:rx shared .", shell=True, check=True)
    os.utime("home/ann/notes", ns=(0, 1_500_000_000_123_456_789))


def describe(path, inodes):
    status = os.lstat(path)
    facts = [path, oct(status.st_mode), status.st_uid, status.st_gid]
    if stat.S_ISLNK(status.st_mode):
        facts.append(os.readlink(path))
    else:
        facts += [status.st_mtime_ns, [(name, os.getxattr(path, name)) for name in sorted(os.listxattr(path))]]
    if stat.S_ISREG(status.st_mode):
        with open(path, "rb") as file:
            facts += [hashlib.sha256(file.read()).hexdigest(), inodes.setdefault(status.st_ino, path)]
    print(*facts)
    for name in sorted(os.listdir(path)) if stat.S_ISDIR(status.st_mode) else []:
        describe(os.path.join(path, name), inodes)


os.chdir(sys.argv[2])
if sys.argv[1] == "make":
    make()
else:
    describe(b".", {})
