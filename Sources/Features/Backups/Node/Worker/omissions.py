"""Finds files that are missing from a backup, by listing the volume again during a drill."""
import itertools
import json
import os
import random
import re
import stat

from backup import STAGING_PREFIX
from job import Job, Json, now
from placement import TRASH
from restic import Restic, nanoseconds

DIRECTORIES, ENTRIES, LISTING_SECONDS = 200, 50_000, 60
# The suspects must fit into a node call of 64 KiB, even if each slash is escaped.
SUSPECTS_BYTES = 30_000
# Maps the path of each directory, which is empty for the root, to its entries. "." is the directory itself.
Listings = dict[str, dict[str, os.stat_result]]


def list_volume(job: Job, root: str) -> Listings:
    """Lists random directories, so the cost does not grow with the volume."""
    listings: Listings = {}
    pending, left, end = [""], ENTRIES, now() + LISTING_SECONDS
    while pending and left > 0 and len(listings) < DIRECTORIES and now() < end:
        job.check()
        directory = pending.pop(random.randrange(len(pending)))
        found = listings[directory] = {}
        try:
            found["."] = os.lstat(root + directory)
            with os.scandir(root + directory) as entries:
                for entry in itertools.islice(entries, left):
                    if is_comparable(f"{directory}/{entry.name}"):
                        found[entry.name] = entry.stat(follow_symlinks=False)
        except OSError:
            # Clients delete files meanwhile. Only the entries that were seen count as evidence.
            if not directory and len(found) < 2:
                raise
        left -= len(found)
        pending += [f"{directory}/{name}" for name, status in found.items()
                    if name != "." and stat.S_ISDIR(status.st_mode)]
    return listings


def is_comparable(path: str) -> bool:
    """restic's JSON replaces bytes that are not UTF-8, and bricks move files into the trash automatically."""
    return not (re.search("[\udc80-\udcff]", path) or path == "/" + TRASH or path.startswith("/" + STAGING_PREFIX))


def saved_ctimes(restic: Restic, snapshot: str, listings: Listings) -> dict[str, int]:
    """Returns the ctime of each listed path that the backup contains."""
    ctimes: dict[str, int] = {}

    def on_node(node: Json) -> None:
        restic.note_activity()
        path = node.get("path", "")[len("/files"):]
        directory, _, name = path.rpartition("/")
        if node.get("path") == "/files" or name in listings.get(directory, {}):
            ctimes[path] = nanoseconds(node["ctime"])

    restic.messages(["ls", "--no-lock", snapshot] + ["/files" + directory for directory in listings], on_node)
    return ctimes


def missing(listings: Listings, saved: dict[str, int], seconds: int) -> list[str]:
    """Returns the paths that look older than the backup, which started at `seconds`, but are not in `saved`.

    A directory counts only if it has the same ctime as in the backup. Otherwise, renaming it or restoring a snapshot
    may have brought in old files.
    """
    # restic skips sockets.
    return [f"{directory}/{name}" for directory, entries in listings.items()
            if "." in entries and saved.get(directory) == entries["."].st_ctime_ns
            for name, status in entries.items()
            if name != "." and f"{directory}/{name}" not in saved
            and status.st_ctime_ns < (seconds + 1) * 10**9 and not stat.S_ISSOCK(status.st_mode)]


def some(paths: list[str]) -> list[str]:
    """Returns random paths, up to SUSPECTS_BYTES of JSON."""
    shuffled = random.sample(paths, len(paths))
    totals = itertools.accumulate(len(json.dumps(path)) + 1 for path in shuffled)
    return [path for path, total in zip(shuffled, totals) if total <= SUSPECTS_BYTES]
