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
        return file.read()


while not os.path.exists(stop):
    place, name, data = count % BLOCKS, f"f{count % 200}", os.urandom(BLOCK)
    assert place not in blocks or os.pread(image, BLOCK, place * BLOCK) == blocks[place], place
    os.pwrite(image, data, place * BLOCK)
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
