#!/usr/bin/env python3
"""Creates two tap devices and forwards frames between them with loss and delay, for kernels without netem.

Usage: link.py DEVICE DEVICE LOSS_PERCENT DELAY_MS

Loss and delay apply in each direction. Unlike a TCP proxy, this also delays acknowledgements.
"""
import collections
import fcntl
import os
import random
import select
import struct
import sys
import time

# linux/if_tun.h
TUNSETIFF, IFF_TAP, IFF_NO_PI = 0x400454CA, 0x0002, 0x1000


def tap(name: str) -> int:
    fd = os.open("/dev/net/tun", os.O_RDWR)
    fcntl.ioctl(fd, TUNSETIFF, struct.pack("16sH22x", name.encode(), IFF_TAP | IFF_NO_PI))
    return fd


def main(near: int, far: int, loss: float, delay: float) -> None:
    chance = random.Random(1)
    queue: collections.deque[tuple[float, int, bytes]] = collections.deque()
    while True:
        timeout = max(0, queue[0][0] - time.monotonic()) if queue else None
        for source in select.select([near, far], [], [], timeout)[0]:
            frame = os.read(source, 65536)
            if chance.random() >= loss:
                queue.append((time.monotonic() + delay, far if source == near else near, frame))
        while queue and queue[0][0] <= time.monotonic():
            _, target, frame = queue.popleft()
            try:
                os.write(target, frame)
            except OSError:
                pass  # The device is not up yet.


if __name__ == "__main__":
    main(tap(sys.argv[1]), tap(sys.argv[2]), float(sys.argv[3]) / 100, float(sys.argv[4]) / 1000)
