"""Moves restored files from the staging directory to their places.

Clients control the volume's symbolic links, so every step is relative to an open directory and follows none.
"""
import contextlib
import errno
import itertools
import os
import re
import stat
from typing import Callable, Iterator, Optional

from job import OPEN_DIRECTORY, Failure, counted

NAME_BYTES = 255
# GlusterFS creates this directory in every volume that has the trash feature.
TRASH = ".trashcan"


@contextlib.contextmanager
def opened(parent: int, name: str) -> Iterator[int]:
    descriptor = os.open(name, OPEN_DIRECTORY, dir_fd=parent)
    try:
        yield descriptor
    finally:
        os.close(descriptor)


def is_directory(parent: int, name: str) -> Optional[bool]:
    """None if the name does not exist."""
    try:
        return stat.S_ISDIR(os.lstat(name, dir_fd=parent).st_mode)
    except FileNotFoundError:
        return None


def check_parents(directory: int, parts: list[str], path: str = "") -> None:
    if len(parts) < 2 or is_directory(directory, parts[0]) is None:
        return
    path += "/" + parts[0]
    if not is_directory(directory, parts[0]):
        raise Failure(f"{path} is a directory in the backup, but is now a file or a symbolic link",
                      f"restore the whole directory with --path {path}")
    with opened(directory, parts[0]) as child:
        check_parents(child, parts[1:], path)


def is_claim_link(parent: int, name: str, path: str) -> bool:
    """True for the link that reserves the name of a claim or snapshot in a pool (PoolArea.swift)."""
    if path not in ("/claims", "/snapshots"):
        return False
    try:
        return bool(re.fullmatch(re.escape(name) + r"\.[0-9a-f]{16}", os.readlink(name, dir_fd=parent)))
    except OSError as error:
        if error.errno not in (errno.EINVAL, errno.ENOENT):
            raise
        return False


class Metadata:
    def __init__(self, directory: int) -> None:
        self._status = os.fstat(directory)
        self._attributes = {name: os.getxattr(directory, name) for name in self._names(directory)}

    @staticmethod
    def _names(directory: int) -> list[str]:
        return [name for name in os.listxattr(directory) if not name.startswith(("trusted.", "glusterfs."))]

    def apply(self, directory: int) -> None:
        for name in set(self._names(directory)) - set(self._attributes):
            os.removexattr(directory, name)
        os.chown(directory, self._status.st_uid, self._status.st_gid)
        os.chmod(directory, stat.S_IMODE(self._status.st_mode))
        for name, value in self._attributes.items():
            os.setxattr(directory, name, value)
        os.utime(directory, ns=(self._status.st_atime_ns, self._status.st_mtime_ns))


class Placement:
    def __init__(self, check: Callable[[], None], overwrites: bool, label: str) -> None:
        self._check, self._overwrites, self._label = check, overwrites, label
        self._root_metadata: Optional[Metadata] = None
        self._place = "/"
        self._renamed_count, self._renamed = 0, ""

    @property
    def summary(self) -> str:
        if self._renamed_count == 0:
            return f"to {self._place}"
        if self._renamed.startswith(self._place + "/") or self._place == "/":
            return (f"to {self._place}; {counted(self._renamed_count, 'item')} had to be restored under a new "
                    f"name (such as {self._renamed}) because the original name is in use")
        return f"to {self._renamed}, because {self._place} already exists"

    def publish(self, root: int, staging: str, parts: list[str]) -> None:
        self._place = "/" + "/".join(parts)
        with opened(root, staging) as parent, opened(parent, "files") as files:
            if parts:
                self._descend(files, root, parts, "")
            elif self._overwrites or not set(os.listdir(root)) - {staging, TRASH}:
                self._root_metadata = Metadata(files)
                self._merge(files, root, "")
            else:
                self._place = "/" + self._add(parent, "files", root, self._label)

    def finish(self, root: int) -> None:
        """Call this after removing the staging directory, which changes the root's times."""
        if self._root_metadata:
            self._root_metadata.apply(root)

    def _descend(self, source: int, destination: int, parts: list[str], path: str) -> None:
        if len(parts) == 1 or not is_directory(destination, parts[0]):
            self._move(source, destination, parts[0], path)
        else:
            with opened(source, parts[0]) as inner, opened(destination, parts[0]) as existing:
                self._descend(inner, existing, parts[1:], f"{path}/{parts[0]}")

    def _merge(self, source: int, destination: int, path: str) -> None:
        for name in os.listdir(source):
            if not (path == "" and name == TRASH and is_directory(destination, name)):
                self._move(source, destination, name, path)

    def _move(self, source: int, destination: int, name: str, path: str) -> None:
        self._check()
        kind = is_directory(source, name)
        # The name may belong to a newer claim, and the plugins would take a renamed link for a broken claim.
        if is_claim_link(source, name, path) and is_claim_link(destination, name, path):
            return
        # A file never replaces a directory, nor a directory a file.
        if not self._overwrites or is_directory(destination, name) != kind:
            given = self._add(source, name, destination, name)
            if given != name:
                self._renamed_count, self._renamed = self._renamed_count + 1, f"{path}/{given}"
        elif kind:
            with opened(source, name) as inner, opened(destination, name) as existing:
                metadata = Metadata(inner)
                self._merge(inner, existing, f"{path}/{name}")
                metadata.apply(existing)
        else:
            os.rename(name, name, src_dir_fd=source, dst_dir_fd=destination)

    def _add(self, source: int, name: str, destination: int, wanted: str) -> str:
        """Moves an item without replacing anything, and returns its new name."""
        for number in itertools.count():
            suffix = "" if number == 0 else "." + self._label + ("" if number == 1 else f"-{number}")
            if wanted == self._label and number:
                suffix = f"-{number + 1}"
            given = os.fsdecode(os.fsencode(wanted)[:NAME_BYTES - len(suffix)]) + suffix
            if is_directory(destination, given) is not None:
                continue
            # GlusterFS has no RENAME_NOREPLACE. link(2) replaces nothing, and rename(2) only an empty directory.
            try:
                if is_directory(source, name):
                    os.rename(name, given, src_dir_fd=source, dst_dir_fd=destination)
                else:
                    os.link(name, given, src_dir_fd=source, dst_dir_fd=destination, follow_symlinks=False)
                    os.unlink(name, dir_fd=source)
                return given
            except OSError as error:
                if error.errno not in (errno.EEXIST, errno.ENOTEMPTY) or number > 1000:
                    raise
        raise AssertionError
