"""Finds files that are missing from a backup, by listing the volume again during a drill."""
import itertools
import os
import random
import re
import stat

from backup import STAGING_PREFIX
from catalog import SKEW_SECONDS
from job import Job, Json, now
from placement import TRASH
from restic import Restic, nanoseconds

DIRECTORIES, ENTRIES, LISTING_SECONDS = 200, 50_000, 60
# Maps the path of each directory, which is empty for the root, to its entries. Parents come first.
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
            with os.scandir(root + directory) as entries:
                for entry in itertools.islice(entries, left):
                    if is_comparable(f"{directory}/{entry.name}"):
                        found[entry.name] = entry.stat(follow_symlinks=False)
        except OSError:
            # Clients delete files meanwhile. Only the entries that were seen count as evidence.
            if not directory and not found:
                raise
        left -= len(found)
        pending += [f"{directory}/{name}" for name, status in found.items() if stat.S_ISDIR(status.st_mode)]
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
        if name in listings.get(directory, {}):
            ctimes[path] = nanoseconds(node["ctime"])

    restic.messages(["ls", "--no-lock", snapshot] + ["/files" + directory for directory in listings], on_node)
    return ctimes


def missing(listings: Listings, saved: dict[str, int], seconds: int) -> list[str]:
    """Returns the paths that existed when the backup started at `seconds`, but are not in `saved`.

    Creating, linking or renaming an entry sets its ctime. Renaming a directory does not set those of its entries, so
    a directory counts only if it provably had the same path during the backup. Times come from the clients' clocks.
    """
    long_before = (seconds - SKEW_SECONDS) * 10**9
    paths, unmoved, unchanged = [], {""}, set()
    for directory, entries in listings.items():
        for name, status in entries.items():
            if saved.get(f"{directory}/{name}") == status.st_ctime_ns:
                unchanged.add(f"{directory}/{name}")
                # A hard link can also be in another directory.
                if stat.S_ISDIR(status.st_mode) or status.st_nlink == 1:
                    unmoved |= {directory, f"{directory}/{name}"}
        if directory not in unmoved:
            continue
        limit = (seconds + 1) * 10**9 if directory in unchanged else long_before
        for name, status in entries.items():
            # restic skips sockets.
            if status.st_ctime_ns < limit and not stat.S_ISSOCK(status.st_mode):
                if f"{directory}/{name}" in saved:
                    unmoved.add(f"{directory}/{name}")
                else:
                    paths.append(f"{directory}/{name}")
    return sorted(paths)
