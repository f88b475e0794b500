"""Assertions that the drivers share."""
import time


def equal(actual, expected):
    assert actual == expected, f"expected {expected!r}, got {actual!r}"


def eventually(read, expected, seconds=60):
    deadline = time.monotonic() + seconds
    while (actual := read()) != expected and time.monotonic() < deadline:
        time.sleep(0.5)
    equal(actual, expected)


def bricks(name):
    return [f"h{node}:/run/bricks/{name}" for node in (1, 2, 3)]
