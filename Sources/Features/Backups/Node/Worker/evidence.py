"""Decides whether a backup is complete. A mount omits files without any error, so restic's success proves little."""
import errno
import functools
import itertools
import json
import os
import time
from typing import Iterable, Optional

from job import Job, Json, counted, now, size_text
from restic import Restic, ResticFailure

# A loss of a third is a sharp drop, unless it is smaller than these.
DROP_FILES, DROP_BYTES = 10, 64 << 20
LISTED_NAMES, LISTED_DIRECTORIES, LISTING_SECONDS = 20_000, 200, 0.5
MISSED_MAX, WATCH_SECONDS = 10_000, 1
# How much the ctimes of a file's replicas may differ. At most BackupLimits.tallyMarginSeconds.
REPLICA_SKEW_SECONDS = 2
# A directory that another client has just deleted returns ESTALE.
GONE = (errno.ENOENT, errno.ENOTDIR, errno.ESTALE)


def request(job: Job) -> None:
    """Makes gd2-rest examine the bricks (BackupInspection.swift)."""
    # A new phase is reported immediately, unless an old error of restic replaces it.
    job.needs_evidence, job.trouble = job.spec.get("awaitsEvidence", False), ""
    job.progress("checking the bricks", 0 if job.spec.get("takenSeconds") else 99)


def receive(job: Job) -> Json:
    """Returns the requested BackupEvidence. During an upgrade, there is at most the evidence from the start."""
    found: Json = job.spec.get("evidence", {})
    if job.needs_evidence:
        path = job.directory + "/evidence.json"
        job.progress("comparing the backup with the bricks", 99)
        while not os.path.exists(path):
            job.sleep(0.1)
        with open(path, encoding="utf-8") as file:
            found = json.load(file)
        job.needs_evidence, job.trouble = False, ""
        job.progress("checking the backup", 99)
        os.unlink(path)
    return found


def state_doubts(start: Json, end: Json, offline: set[str]) -> list[str]:
    """`offline` has the indices of the bricks that the mount could not reach at some time."""
    doubts = start.get("doubts", []) + end.get("doubts", [])
    if start.get("migration") != end.get("migration"):
        doubts.append("a rebalance or remove-brick started during the backup")
    doubts += [doubt for index, doubt in sorted(start.get("ifOffline", {}).items()) if index in offline]
    return list(dict.fromkeys(doubts))


def digest(text: str, value: int = 2_166_136_261) -> int:
    """Matches `NameCounts.digest` in BackupEvidence.swift. `value` is the digest of the preceding text."""
    for letter in text.replace("\ufffd", ""):
        value = (value ^ ord(letter)) * 16_777_619 & 0xffff_ffff
    return value


def bucket(name: str, count: int) -> int:
    value = digest(name)
    return (value ^ value >> 16) % count


def shortfall(restic: Restic, snapshot: str, names: Json) -> tuple[int, int]:
    """Returns how many of the unchanged and of the moved files in `names`, a NameCounts, are not in the backup."""
    moved, directory_digest = set(names.get("moved", [])), functools.lru_cache(digest)
    left: list[int] = list(names["buckets"])
    # restic has saved the times in UTC, so they compare as text, which is much faster than parsing.
    limit = time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime(names["beforeSeconds"] + REPLICA_SKEW_SECONDS))

    def on_node(node: Json) -> None:
        restic.note_activity()
        if node.get("type") == "file" and node["ctime"] < limit and node["path"].startswith("/files/"):
            left[bucket(node["name"], len(left))] -= 1
        if moved and node.get("path", "").startswith("/files/"):
            directory, _, name = node["path"][len("/files"):].rpartition("/")
            moved.discard(digest(name, directory_digest(directory + "/")))

    if moved or any(left):
        restic.messages(["ls", "--no-lock", snapshot], on_node)
    return sum(count for count in left if count > 0), len(moved)


def file_doubts(end: Json, files: int, missed: list[str], absent: int = 0, moved: int = 0) -> list[str]:
    doubts = []
    if files < end.get("files", 0):
        doubts.append(f"the bricks have at least {counted(end['files'], 'file')}, but the backup has {files:,}")
    elif absent:
        doubts.append(f"the backup is missing at least {counted(absent, 'unchanged file')} that the bricks have")
    if moved:
        doubts.append(f"{counted(moved, 'file')} moved during the backup, and may not be in it")
    elif end.get("names", {}).get("isMovedTruncated"):
        doubts.append("too many files changed during the backup to check whether they moved")
    if missed:
        doubts.append(f"{counted(len(missed), 'file')} could not be found or read by restic, such as {missed[0]}")
    return doubts


def sharp_drop(before: Json, after: Json) -> Optional[str]:
    def has_dropped(key: str, least: int) -> bool:
        return bool(before.get(key, 0) - after[key] >= max(least, before.get(key, 0) / 3))

    if has_dropped("files", DROP_FILES):
        return counted(before["files"], "file")
    return size_text(before["size"]) if has_dropped("size", DROP_BYTES) else None


def existing(job: Job, paths: Iterable[str]) -> list[str]:
    """Returns the paths that keep existing while they are watched. Temporary files and lock files come and go."""
    names: dict[str, set[str]] = {}
    for path in paths:
        names.setdefault(os.path.dirname(path), set()).add(os.path.basename(path))
    end = now() + WATCH_SECONDS
    while any(names.values()) and now() < end:
        for directory, left in names.items():
            job.check()
            # A lookup or a listing can miss a file that is being replaced, so both must agree.
            absent = {name for name in left if not os.path.lexists(f"{directory}/{name}")}
            if absent:
                left -= {name for name in absent - listing(directory) if not os.path.lexists(f"{directory}/{name}")}
        time.sleep(0.01)
    return sorted(f"{directory}/{name}" for directory, left in names.items() for name in left)


def listing(directory: str) -> set[str]:
    try:
        return set(os.listdir(directory))
    except OSError as error:
        if error.errno not in GONE:
            raise
        return set()


class KnownNames:
    """The names that a live volume had before a backup: those in the last backup, and those near the root.

    A file that is replaced by rename(2) can move to a part of its directory that restic has already listed. The bricks
    cannot tell that file from a new one.
    """

    def __init__(self, directory: str, excluded: list[str]) -> None:
        """The volume is mounted on `directory`/files. Paths are stored as in restic."""
        self._directory = directory
        self._paths: set[str] = set()
        pending, end = ["/files"], now() + LISTING_SECONDS
        for parent in itertools.islice(pending, LISTED_DIRECTORIES):
            try:
                with os.scandir(directory + parent) as entries:
                    for entry in entries:
                        path = f"{parent}/{entry.name}"
                        if len(self._paths) >= LISTED_NAMES or now() > end:
                            return
                        # restic's JSON replaces bytes that are not UTF-8.
                        if not path.isprintable() or path[len("/files"):].startswith(tuple(excluded)):
                            continue
                        if entry.is_dir(follow_symlinks=False):
                            pending.append(path)
                        elif entry.is_symlink() or entry.is_file():
                            self._paths.add(path)
            except OSError:
                # restic reports the directories that cannot be read.
                continue

    def add(self, missed: list[str]) -> None:
        """The next pass may skip these paths without an error. Each can add an argument to `restic ls`."""
        self._paths.update(path[len(self._directory):] for path in missed[:LISTED_DIRECTORIES])

    def absent_from(self, restic: Restic, snapshot: str, previous: Optional[str]) -> set[str]:
        absent = set(self._paths)
        deleted = "\0"

        def on_node(node: Json) -> None:
            restic.note_activity()
            absent.discard(node.get("path", ""))

        def on_change(change: Json) -> None:
            nonlocal deleted
            restic.note_activity()
            path = change.get("path", "")
            if change.get("modifier") != "-" or path.startswith(deleted) or len(absent) >= LISTED_NAMES + MISSED_MAX:
                return
            # A directory ends with a slash, and precedes its contents (cmd/restic/cmd_diff.go).
            if path.endswith("/"):
                deleted = path
            if os.path.lexists(self._directory + path):
                absent.add(path.rstrip("/"))

        if absent:
            restic.messages(["ls", "--no-lock", snapshot, *sorted({os.path.dirname(path) for path in absent})], on_node)
        if previous:
            try:
                restic.messages(["diff", "--no-lock", previous, snapshot], on_change)
            except ResticFailure as failure:
                # Otherwise no backup could ever replace a damaged one. Drills report the damage.
                if failure.kind != "damaged":
                    raise
        return {self._directory + path for path in absent}
