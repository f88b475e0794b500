"""Runs and counts the operator's commands, and collects violations."""
import collections
import contextlib
import json
import os
import subprocess
import sys
import time
from pathlib import Path

DISK = Path(os.environ["E2E_DISK"])
PATIENCE = int(os.environ["PATIENCE"])
# One entry for each command: true if it succeeded.
outcomes = []
is_counting = True
violations = collections.Counter()


def say(text):
    print(time.strftime("%H:%M:%S"), " ".join(text.split())[:500], flush=True)


def record(command, succeeded, output):
    if is_counting:
        outcomes.append(succeeded)
    say(f"{len(outcomes) if is_counting else '-'}: {command} => {'ok' if succeeded else 'failed'} {output}")


@contextlib.contextmanager
def uncounted():
    """Keeps the setup and retries from using up the run's commands."""
    global is_counting
    before, is_counting = is_counting, False
    yield
    is_counting = before


def violation(kind, details):
    violations[kind] += 1
    say(f"VIOLATION {kind}: {details}")
    if not os.environ.get("KEEP_GOING"):
        sys.exit(1)


def run(*command, **options):
    return subprocess.check_output(command, timeout=60 * PATIENCE, **options)


def cli(*arguments):
    return subprocess.run([os.environ["BIN"] + "/glustercli", *arguments, "--yes"], stdin=subprocess.DEVNULL,
                          capture_output=True, text=True, timeout=60 * PATIENCE)


def attempt(*arguments):
    """Runs a command that counts, and that gd2 may refuse."""
    result = cli(*arguments)
    record(" ".join(arguments), result.returncode == 0, result.stdout + result.stderr[-350:])
    return result


def must(*arguments):
    result = cli(*arguments)
    if result.returncode:
        sys.exit(f"FAILED: {' '.join(arguments)}: {result.stderr}")
    return result.stdout


def query(*arguments):
    return json.loads(must(*arguments, "-o", "json"))


def eventually(seconds, condition):
    """Returns the first true result, or the last false one."""
    end = time.monotonic() + seconds * PATIENCE
    while not (result := condition()) and time.monotonic() < end:
        time.sleep(0.4)
    return result


def wait_for(what, condition):
    if not eventually(30, condition):
        sys.exit(f"FAILED: timed out waiting for {what}")
