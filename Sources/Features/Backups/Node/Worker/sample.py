"""Fingerprints of a few files. A backup takes them from the volume, without restic, and a drill compares them."""
import hashlib
import itertools
import os
import random
import stat
from typing import Optional

from job import Json

FILES, LARGE_FILES = 24, 2
# Only this much of a large file is compared.
HEAD_BYTES = 4 << 20
ENTRIES_LISTED, DIRECTORIES_LISTED = 1000, 500


def attributes(path: str) -> Json:
    """The ACLs and the user's extended attributes."""
    names = [name for name in os.listxattr(path) if name.startswith(("user.", "system.posix_acl_"))]
    return {name: hashlib.sha256(os.getxattr(path, name)).hexdigest() for name in names}


def fingerprint(path: str) -> Optional[Json]:
    """The keys name what differs, in a drill's error."""
    with open(os.open(path, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK), "rb") as file:
        status = os.fstat(file.fileno())
        if not stat.S_ISREG(status.st_mode):
            return None
        return {"size": status.st_size, "content": hashlib.sha256(file.read(HEAD_BYTES)).hexdigest(),
                "owner": [status.st_uid, status.st_gid], "mode": status.st_mode,
                "modification time": status.st_mtime_ns, "extended attributes": attributes(path)}


def version(path: str) -> tuple[int, ...]:
    status = os.lstat(path)
    return status.st_ino, status.st_size, status.st_mtime_ns, status.st_ctime_ns


class Sample:
    """Chooses files by random descents, so its cost does not grow with the volume."""

    def __init__(self, root: str, excluded: list[str]) -> None:
        self._root, self._excluded = root, excluded
        self._listings: dict[str, list[os.DirEntry[str]]] = {}
        self._versions: dict[str, tuple[int, ...]] = {}
        self.files: dict[str, Json] = {}
        for _ in range(4 * FILES):
            if len(self.files) < FILES:
                try:
                    self._add(self._descend(root))
                except OSError:
                    # restic reports the files that cannot be read.
                    continue

    def _descend(self, directory: str) -> Optional[str]:
        if directory not in self._listings:
            if len(self._listings) >= DIRECTORIES_LISTED:
                return None
            with os.scandir(directory) as entries:
                self._listings[directory] = [
                    entry for entry in itertools.islice(entries, ENTRIES_LISTED)
                    if not entry.is_symlink() and not entry.path[len(self._root):].startswith(tuple(self._excluded))]
        entries = self._listings[directory]
        while entries:
            entry = random.choice(entries)
            found = self._descend(entry.path) if entry.is_dir() else entry.path if entry.is_file() else None
            if not (found and entry.is_dir()):
                entries.remove(entry)
            if found:
                return found
        return None

    def _add(self, path: Optional[str]) -> None:
        if path is None:
            return
        before = version(path)
        if before[1] > HEAD_BYTES and sum(file["size"] > HEAD_BYTES for file in self.files.values()) >= LARGE_FILES:
            return
        found = fingerprint(path)
        if found:
            name = path[len(self._root):]
            self.files[name], self._versions[name] = found, before

    def drop_changed(self) -> None:
        """Keeps the files that were the same before and after restic read them."""
        for name in list(self.files):
            try:
                if version(self._root + name) == self._versions[name]:
                    continue
            except OSError:
                pass
            del self.files[name]
