"""Restores into a hidden directory of the volume, and then moves the files into place.

restic overwrites files and follows symbolic links in its target, so it only ever gets a new directory.
"""
import contextlib
import ctypes
import errno
import json
import os
import re
import shutil
import stat
import time
from typing import Iterator, Optional

import catalog
import store
from backup import STAGING_PREFIX
from job import OPEN_DIRECTORY, Failure, Job, Json, bind, checked, counted, libc, size_text, unmount
from placement import Placement, check_parents
from quota import USAGE, Quota, has_quota, lost_limits, recount
from restic import Restic, ResticFailure, literal, nanoseconds
from volume import Mount

BLOCK_BYTES = 64 << 10
SHARD_BYTES_MIN = 4 << 20  # The minimum of features.shard-block-size.
REMOVAL_PASSES, REMOVAL_PAUSE_SECONDS = 3, 1.1
ACCESS_OPTIONS = ("auth.", "ssl.", "client.ssl", "server.ssl")
# The times of features/ctime, and the marks without which features/worm never protects a file (worm-helper.c).
KEPT_ATTRIBUTES = ("trusted.glusterfs.mdata", "trusted.worm_file", "trusted.start_time")
PUNCH_HOLE = 3  # FALLOC_FL_KEEP_SIZE | FALLOC_FL_PUNCH_HOLE


def inspect(job: Job) -> Json:
    job.progress("reading the volume's definition")
    return {"definition": definition(Restic(job))}


def definition(restic: Restic) -> Json:
    return json.loads(restic.output("dump", "--no-lock", restic.job.spec["backup"], "/volume.json"))


def measure(restic: Restic, path: str) -> list[int]:
    """Returns the number of files at or below `path`, and their size."""
    totals, found = [0, 0], []

    def on_node(node: Json) -> None:
        restic.note_activity()
        if "type" in node:
            found[:] = [node]
            totals[0] += node["type"] == "file"
            totals[1] += node.get("size", 0)

    restic.messages(["ls", "--no-lock", "--recursive", restic.job.spec["backup"], path], on_node)
    if not found:
        raise Failure(f"backup {restic.job.spec['backup'][:8]} does not contain {path[len('/files'):]}",
                      "specify the path relative to the volume's root, or choose another backup with --at")
    return totals


@contextlib.contextmanager
def mounted(job: Job) -> Iterator[Mount]:
    """Access options from another cluster can lock this node out, which looks like offline bricks."""
    with contextlib.ExitStack() as stack:
        try:
            mount = stack.enter_context(Mount(job, job.private + "/volume", is_writable=True))
        except Failure as failure:
            options = job.spec.get("definition", {}).get("options", {})
            keys = sorted(key for key, value in options.items() if key.startswith(ACCESS_OPTIONS) and value != "off")
            if keys and failure.advice:
                failure.advice += (f"; if the bricks are online, change {', '.join(keys)} to admit this node, "
                                   "then restore again without --with-options")
            raise
        yield mount


def restore(job: Job) -> Json:
    job.progress("reading the list of files")
    restic = Restic(job)
    restic.remove_dead_locks()
    if "mount" not in job.spec:
        return restore_store(job, restic)
    request = job.spec["restore"]
    parts = [part for part in request["path"]["description"].split("/") if part]
    source = "/".join(["/files"] + parts)
    saved = definition(restic)
    count, size = measure(restic, source)
    with mounted(job) as mount:
        job.aliases += [(job.private + "/staging/files", ""), (mount.path, "")]
        root = os.open(mount.path, OPEN_DIRECTORY)
        remove_staging(mount.path)
        check_parents(root, parts)
        quota = None
        if not request["skipsSpaceCheck"]:
            check_space(restic, mount.path, size, saved["usedBytes"])
            quota = Quota(job.check, root, parts, request["overwrites"]) if has_quota(job) else None
        staging = STAGING_PREFIX + job.spec["run"]
        placement = Placement(job.check, request["overwrites"], request["label"])
        job.has_staging = True
        try:
            extract(job, restic, mount, make_staging(job, root, staging), source, size)
            if quota:
                job.progress("checking the quota", 98)
                quota.require_room(staging)
            job.can_stop = False
            job.progress("moving the files into place", 99)
            placement.publish(root, staging, parts)
            mount.check()
        except OSError as error:
            mount.check()
            raise Failure(f"{error.filename or 'the volume'}: {error.strerror}",
                          None if job.can_stop else "some files have already been restored") from error
        finally:
            # A large tree takes long to delete.
            job.can_stop = False
            unmount(job.private + "/staging")
            if not job.is_paused:
                job.has_staging = remove_tree(f"{mount.path}/{staging}") is not None
        placement.finish(root)
        text = f"restored {counted(count, 'file')} ({size_text(size)}) {placement.summary}"
        if has_quota(job) and not request["appliesDefinition"]:
            text += lost_limits(mount.path, parts, saved["quota"])
    return {"text": text, "definition": saved}


def clean(job: Job) -> Json:
    job.progress("deleting the partly restored files", 99)
    with Mount(job, job.private + "/volume", is_writable=True) as mount:
        errors = remove_staging(mount.path)
        mount.check()
    if errors:
        raise Failure(f"cannot delete some of the partly restored files: {errors[0].strerror or errors[0]}")
    return {}


def remove_staging(root: str) -> list[OSError]:
    """Removes what earlier workers have left, and returns an error for each directory that remains.

    Only one restore at a time writes to a volume.
    """
    errors = []
    for name in os.listdir(root):
        if re.fullmatch(re.escape(STAGING_PREFIX) + r"gd2-[0-9a-f-]+", name):
            status = os.lstat(f"{root}/{name}")
            if stat.S_ISDIR(status.st_mode) and status.st_uid == 0:
                errors.append(remove_tree(f"{root}/{name}"))
    return [error for error in errors if error]


def remove_tree(path: str) -> Optional[OSError]:
    """Returns None if the tree is gone.

    A full brick can create a file without a GFID, which clients cannot delete. A lookup assigns the GFID once the
    first pass has freed space and the file is a second old (posix-helpers.c, `posix_gfid_heal`).
    """
    for number in range(REMOVAL_PASSES):
        time.sleep(REMOVAL_PAUSE_SECONDS if number else 0)
        errors: list[OSError] = []
        shutil.rmtree(path, onerror=lambda _call, _path, info: errors.append(info[1]))
        with contextlib.suppress(OSError):
            if not errors or os.path.basename(path) not in os.listdir(os.path.dirname(path)):
                return None
    return errors[0]


def check_space(restic: Restic, root: str, size: int, used: int) -> None:
    space = os.statvfs(root)
    free, is_sparse = space.f_bavail * space.f_frsize, restic.version >= (0, 15)
    needed = min(size, used) if is_sparse else size
    if needed > free:
        raise Failure(
            f"the restored files need up to {size_text(needed)}, but the volume has {size_text(free)} free",
            "grow the volume, or add --skip-space-check"
            + ("" if is_sparse or size <= used else "; restic 0.15 or newer needs less space to restore sparse files"))


def make_staging(job: Job, root: int, name: str) -> str:
    """Returns a path that stays valid if a client renames the directory."""
    os.mkdir(name, 0o700, dir_fd=root)
    descriptor = os.open(name, OPEN_DIRECTORY, dir_fd=root)
    if os.fstat(descriptor).st_uid != 0:
        raise Failure(f"cannot restore safely: a client replaced the temporary directory /{name}", "try again")
    # The restored files must not inherit anything from the volume's root.
    for attribute in os.listxattr(descriptor):
        if attribute.startswith("system.posix_acl_"):
            os.removexattr(descriptor, attribute)
    os.chmod(descriptor, 0o700)
    path = job.private + "/staging"
    os.mkdir(path)
    bind(descriptor, path)
    os.close(descriptor)
    return path


class CannotLock(Exception):
    pass


def extract(job: Job, restic: Restic, mount: Mount, staging: str, source: str, size: int) -> None:
    command = ["restore", job.spec["backup"], "--target=" + staging, "--include=" + literal(source)]
    command += ["--sparse"] if restic.version >= (0, 15) else []
    command += ["--exclude-xattr=trusted.*", "--exclude-xattr=glusterfs.*"] if restic.version >= (0, 18) else []

    def on_error(line: str) -> None:
        if "Save(<lock/" in line:
            raise CannotLock
        # restic would go on with the next file.
        if line.startswith("ignoring error") and re.search("no space left|quota exceeded", line, re.IGNORECASE):
            raise Failure("the volume is full", "grow the volume or raise its quota")

    def on_tick() -> None:
        mount.check()
        done = min(restic.written, size)
        job.progress("writing", 95 * done // max(size, 1), lambda: f"{size_text(done)} of {size_text(size)}")

    try:
        try:
            restic.run(command, None, on_error, on_tick)
        except ResticFailure as failure:
            if failure.kind != "locked" and any("unable to create lock" in line for line in failure.lines):
                raise CannotLock from failure
            raise
    except CannotLock:
        # The target is full or read-only.
        restic.run(command + ["--no-lock"], None, on_error, on_tick)
    if restic.version < (0, 18):
        job.progress("finalizing the restored files", 95)
        punched: set[str] = set()
        finish_tree(job, staging + "/files", punched if restic.version < (0, 15) else None)
        if punched:
            restore_times(restic, staging, source, punched)
    if job.spec["mount"]["layout"] == "disperse" or "shardBytes" in job.spec["mount"]:
        job.progress("flushing the restored files", 95)
        finish_shards(job, staging + "/files")
    mount.check()


def finish_shards(job: Job, directory: str) -> None:
    """Creates the shards of holes, and syncs each file that is large enough to have shards.

    Reading a hole creates its shard (shard.c, `shard_post_lookup_shards_readv_handler`), which fails once the volume is
    read-only. Without the sync, dispersed shards would read as zeros after the unmount: cluster/ec records a new size only
    on a flush, on an fsync or when its eager lock expires (ec-common.c, `ec_flush_size_version`), and close(2) flushes
    only the first shard (shard.c, `shard_flush`).
    """
    shard_bytes = job.spec["mount"].get("shardBytes")
    for entry in list(os.scandir(directory)):
        job.check()
        if entry.is_dir(follow_symlinks=False):
            finish_shards(job, entry.path)
        elif entry.is_file(follow_symlinks=False) and entry.stat().st_size > SHARD_BYTES_MIN:
            with open(entry.path, "rb") as file:
                if shard_bytes is not None:
                    step = max(shard_bytes, SHARD_BYTES_MIN)
                    for offset in range(step, entry.stat().st_size, step):
                        job.check()
                        os.pread(file.fileno(), 1, offset)
                os.fsync(file)


def finish_tree(job: Job, path: str, punched: Optional[set[str]]) -> None:
    """Does what older versions of restic cannot: omits GlusterFS's namespaces of attributes, and keeps holes.

    `punched` receives the files that get holes. With None, restic has already made them.
    """
    job.check()
    status = os.lstat(path)
    if not (stat.S_ISDIR(status.st_mode) or stat.S_ISREG(status.st_mode)):
        return
    attributes = os.listxattr(path)
    kept = KEPT_ATTRIBUTES + ((USAGE,) if has_quota(job) else ())
    for name in attributes:
        if name.startswith(("trusted.", "glusterfs.")) and name not in kept:
            os.removexattr(path, name)
    if stat.S_ISDIR(status.st_mode):
        for name in os.listdir(path):
            finish_tree(job, f"{path}/{name}", punched)
        # restic may have replaced the usage with the value in the backup.
        if USAGE in attributes and has_quota(job):
            recount(path)
    elif punched is not None and status.st_size >= BLOCK_BYTES and punch_holes(job, path):
        os.chmod(path, stat.S_IMODE(status.st_mode))
        os.utime(path, ns=(status.st_atime_ns, status.st_mtime_ns))
        punched.add(path)


def restore_times(restic: Restic, staging: str, source: str, paths: set[str]) -> None:
    """Takes the times from the backup. On a sharded volume, the client that wrote a file never reports an earlier
    time than that of the write (shard.h, `SHARD_TIME_UPDATE`)."""
    # Go's JSON encoder replaces each byte that is not UTF-8. restic lists a directory's names in byte order.
    listed: dict[str, list[str]] = {}
    for path in sorted(paths, key=os.fsencode):
        listed.setdefault(re.sub("[\udc80-\udcff]", "\ufffd", path), []).append(path)

    def on_node(node: Json) -> None:
        restic.note_activity()
        if node.get("type") == "file" and (matches := listed.get(staging + node["path"])):
            os.utime(matches.pop(0), ns=(nanoseconds(node["atime"]), nanoseconds(node["mtime"])))

    restic.messages(["ls", "--no-lock", "--recursive", restic.job.spec["backup"], source], on_node)


def punch_holes(job: Job, path: str) -> bool:
    """Turns each run of blocks with only zeros into a hole. Returns False if there is none."""
    zeros, start, offset, has_holes = bytes(BLOCK_BYTES), 0, 0, False
    with open(path, "r+b", buffering=16 * BLOCK_BYTES) as file:
        while True:
            job.check()
            block = file.read(BLOCK_BYTES)
            if block != zeros:
                if offset > start:
                    try:
                        checked(libc.fallocate(file.fileno(), PUNCH_HOLE, ctypes.c_int64(start),
                                               ctypes.c_int64(offset - start)), path)
                    except OSError as error:
                        # The bricks' file system has no holes.
                        if error.errno != errno.EOPNOTSUPP:
                            raise
                    has_holes = True
                start = offset + len(block)
            offset += len(block)
            if not block:
                return has_holes


def restore_store(job: Job, restic: Restic) -> Json:
    origins = [backup["tags"]["origin"] for backup in catalog.read(restic)[0] if backup["id"] == job.spec["backup"]]
    is_foreign = origins != [store.cluster()["id"]]
    # Only a newly installed node can take over another cluster (ClusterAdoption.swift).
    if is_foreign and (len(store.request("GET", "/v1/peers")) > 1 or store.request("GET", "/v1/volumes")):
        raise Failure("cannot restore the store: the backup is from a different cluster",
                      "choose a store backup from this cluster, or restore it on a newly installed node")
    place = job.scratch + "/restored"
    restic.run(["restore", "--no-lock", job.spec["backup"], "--target=" + place])
    names = [name for name in os.listdir(place + "/files") if re.fullmatch(r"\d+-\d+-\d+\.db", name)]
    if len(names) != 1:
        raise Failure("the backup contains no store snapshot")
    name, (directory, path) = names[0], store.open_snapshots()
    if not os.path.lexists(f"{path}/{name}"):
        owner = os.fstat(directory)
        with open(os.open(".", os.O_TMPFILE | os.O_WRONLY, 0o600, dir_fd=directory), "wb") as copy, \
                open(os.open(f"{place}/files/{name}", os.O_RDONLY | os.O_NOFOLLOW), "rb") as original:
            shutil.copyfileobj(original, copy)
            copy.flush()
            os.fchown(copy.fileno(), owner.st_uid, owner.st_gid)
            os.fsync(copy.fileno())
            os.link(f"/proc/self/fd/{copy.fileno()}", name, dst_dir_fd=directory, follow_symlinks=True)
    return {"text": f"restored {path}/{name}; to apply it, run glustercli cluster snapshot restore {name}"}
