"""The workloads of Tests/bench/groups.sh. Usage: workloads.py STEP DIRECTORY. Prints the elapsed milliseconds."""
import concurrent.futures
import mmap
import os
import random
import sys
import time

FILES = 200
MIB = 1 << 20
IMAGE_MIB = 128
LARGE_MIB = 192
SMALL = [f"small/d{i % 4}/f{i}" for i in range(FILES)]


def create():
    for i in range(4):
        os.makedirs(f"small/d{i}")
    for i, path in enumerate(SMALL):
        with open(path, "wb") as file:
            file.write(b"x" * (1024 << i % 5))


def stat():
    for path in SMALL:
        os.stat(path)


def listing():
    for i in range(4):
        for entry in os.scandir(f"small/d{i}"):
            entry.stat()


def missing():
    """Looks for the same absent names repeatedly, like a search path."""
    for _ in range(4):
        for path in SMALL[:50]:
            assert not os.path.exists(path + ".missing")


def reread():
    for i, path in enumerate(SMALL):
        with open(path, "rb") as file:
            assert len(file.read()) == 1024 << i % 5


def fill(path, mebibytes):
    block = os.urandom(MIB)
    with open(path, "wb", buffering=0) as file:
        for _ in range(mebibytes):
            file.write(block)
        os.fsync(file.fileno())
        os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)


def image():
    """Four threads read and write 4 to 64 KiB at random with O_DIRECT, like QEMU with cache=none."""
    descriptor = os.open("image", os.O_RDWR | os.O_DIRECT)

    def guest(seed):
        generator = random.Random(seed)
        aligned = memoryview(mmap.mmap(-1, 65536))
        for i in range(400):
            size = 4096 << generator.randrange(5)
            offset = generator.randrange(IMAGE_MIB * MIB // size) * size
            transfer = os.pwritev if i % 2 else os.preadv
            assert transfer(descriptor, [aligned[:size]], offset) == size
            if i % 20 == 19:
                os.fsync(descriptor)

    with concurrent.futures.ThreadPoolExecutor(4) as pool:
        list(pool.map(guest, range(4)))
    os.close(descriptor)


def large():
    fill("large", LARGE_MIB)
    with open("large", "rb", buffering=0) as file:
        assert sum(len(block) for block in iter(lambda: file.read(MIB), b"")) == LARGE_MIB * MIB


STEPS = {
    "create": create, "stat": stat, "restat": stat, "list": listing, "missing": missing, "reread": reread,
    "prepare": lambda: fill("image", IMAGE_MIB), "image": image, "large": large,
}
os.chdir(sys.argv[2])
began = time.monotonic()
STEPS[sys.argv[1]]()
print(round((time.monotonic() - began) * 1000))
