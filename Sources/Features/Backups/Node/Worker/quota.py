"""Checks restored files against the volume's quota, before any of them is moved into place.

Bricks enforce no quota on a mount with --no-root-squash (quota.c, `quota_check_limit`), so no move fails halfway.
"""
import errno
import os
import stat
import struct
from typing import Callable, Optional, Union

from job import Failure, Job, Json, counted, size_text
from placement import is_directory, opened

PREFIX = "trusted.glusterfs.quota."
USAGE = PREFIX + "size"
LIMITS = ("limit-set", "limit-objects")
# Bytes, and the number of files and directories.
Usage = tuple[int, int]


def has_quota(job: Job) -> bool:
    return bool(job.spec.get("definition", {}).get("options", {}).get("features.quota") == "on")


def numbers(directory: Union[int, str], name: str) -> tuple[int, ...]:
    """Decodes `quota_limits_t` or `quota_meta_t` (quota-common-utils.h). Empty if the attribute is not set."""
    try:
        value = os.getxattr(directory, PREFIX + name)
    except OSError as error:
        if error.errno not in (errno.ENODATA, errno.EOPNOTSUPP):
            raise
        return ()
    return struct.unpack(f">{len(value) // 8}q", value)


def room(directory: int) -> list[Optional[int]]:
    """Returns what each of the directory's limits still allows, in the order of Usage."""
    limits = [numbers(directory, name) for name in LIMITS]
    used = numbers(directory, "size") if any(limits) else ()
    return [max(0, limit[0] - sum(counts)) if limit and limit[0] > 0 else None
            for limit, counts in zip(limits, (used[:1], used[1:]))]


def recount(directory: str) -> None:
    """Makes the bricks add up the usage again at the next lookup (marker-quota.c, `mq_inspect_directory_xattr`)."""
    os.setxattr(directory, PREFIX + "dirty", b"1\0")
    os.lstat(directory)


def stored_bytes(directory: int, name: str) -> int:
    status = os.lstat(name, dir_fd=directory)
    return status.st_blocks * 512 // max(1, status.st_nlink) if stat.S_ISREG(status.st_mode) else 0


class Quota:
    def __init__(self, check: Callable[[], None], root: int, parts: list[str], overwrites: bool) -> None:
        """Call this before writing the staging directory, which counts towards the root's usage."""
        self._check, self._root, self._parts, self._overwrites = check, root, parts, overwrites
        self._root_room = room(root)

    def require_room(self, staging: str) -> None:
        with opened(self._root, staging) as parent, opened(parent, "files") as files:
            self._growth(files, self._root, [])

    def _growth(self, source: int, destination: Optional[int], parts: list[str]) -> Usage:
        """Follows the decisions of Placement. `destination` is None for a directory that will be new."""
        merges = self._overwrites or len(parts) + 1 < len(self._parts)
        size = count = 0
        for name in os.listdir(source):
            self._check()
            kind = is_directory(source, name)
            is_merged = merges and destination is not None and is_directory(destination, name) == kind
            existing = destination if is_merged else None
            if not kind:
                added = (stored_bytes(source, name) - (0 if existing is None else stored_bytes(existing, name)), 0)
            elif existing is None:
                with opened(source, name) as inner:
                    added = self._growth(inner, None, parts + [name])
            else:
                with opened(source, name) as inner, opened(existing, name) as old:
                    added = self._growth(inner, old, parts + [name])
            size, count = size + added[0], count + added[1] + (existing is None)
        if destination is not None:
            require((size, count), room(destination) if parts else self._root_room, "/" + "/".join(parts))
        return size, count


def require(growth: Usage, allowed: list[Optional[int]], path: str) -> None:
    for needed, left, is_size in zip(growth, allowed, (True, False)):
        if left is not None and needed > left:
            amounts = [size_text(number) if is_size else counted(number, "file") for number in (needed, left)]
            raise Failure(f"the restore would add {amounts[0]} to {path}, but its quota has room for {amounts[1]}",
                          "no files were changed; raise the limit, or add --skip-space-check to exceed it")


def lost_limits(root: str, parts: list[str], saved: list[Json]) -> str:
    """Returns a warning about the restored directories whose limit is gone, or an empty string."""
    prefix = "/".join(["", *parts, ""])
    paths = [limit["path"] for limit in saved if (limit["path"] + "/").startswith(prefix)]
    lost = [path for path in paths
            if os.path.isdir(root + path) and not any(numbers(root + path, name) for name in LIMITS)]
    if not lost:
        return ""
    return (f"; not restored: {counted(len(lost), 'quota limit')} ({', '.join(lost[:3])}{', ...' if lost[3:] else ''}), "
            "which you can set again with glustercli quota set")
