"""Writes and verifies files in DIRECTORY until the file STOP exists, and fails at the first error.
One file stays open throughout, as a disk image would. Usage: writer.py DIRECTORY STOP"""
import os
import sys
import time

folder, stop = sys.argv[1:]
BLOCK, BLOCKS = 4096, 64
os.makedirs(folder)
image = os.open(f"{folder}/image", os.O_RDWR | os.O_CREAT)
blocks, files, count = {}, {}, 0


def read(name):
    with open(f"{folder}/{name}", "rb") as file:
        os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)
        return file.read()


while not os.path.exists(stop):
    place, name, data = count % BLOCKS, f"f{count % 200}", os.urandom(BLOCK)
    # The page cache would hide a lost write, and so would overwriting a file before reading it.
    os.posix_fadvise(image, 0, 0, os.POSIX_FADV_DONTNEED)
    assert name not in files or read(name) == files[name], name
    assert place not in blocks or os.pread(image, BLOCK, place * BLOCK) == blocks[place], place
    assert os.pwrite(image, data, place * BLOCK) == BLOCK, place
    os.fsync(image)
    with open(f"{folder}/{name}", "wb") as file:
        file.write(data)
    blocks[place] = files[name] = data
    count += 1
    time.sleep(0.2)
os.close(image)
files["image"] = b"".join(blocks.values())
assert count > 0 and sorted(os.listdir(folder)) == sorted(files), "files are lost or doubled"
for name, data in files.items():
    assert read(name) == data, name
print(f"{folder}: {count} rounds without an error")
