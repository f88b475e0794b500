"""Workarounds for gsyncd in GlusterFS 10.3 and 11.1."""
import configparser
import contextlib
import errno
import io
import logging
import os
import re
import stat
import struct
import subprocess
import sys
import threading
import time
from importlib import import_module
from importlib.machinery import PathFinder, SourceFileLoader
from itertools import islice
from pathlib import Path
from typing import Any, Callable, Iterator, Optional
from urllib.parse import quote, unquote_to_bytes

# gsyncdconfig.py calls readfp, which Python 3.12 removed.
if not hasattr(configparser.RawConfigParser, "readfp"):
    setattr(configparser.RawConfigParser, "readfp", configparser.RawConfigParser.read_file)


def log_failure(child: Any) -> None:
    logging.error("%s exited with status %s", " ".join(child.args), child.returncode)
    chunks = (chunk.decode(errors="replace") if isinstance(chunk, bytes) else chunk for chunk in child.elines)
    for line in "".join(chunks).splitlines():
        logging.error("%s> %s", child.args[0], line)


def patch_subclass(subclass: Any) -> None:
    if hasattr(subclass, "errlog"):
        subclass.errlog = log_failure


# Popen.errlog in syncdutils.py mixes bytes and str, so it raises TypeError instead of logging why ssh or rsync failed.
setattr(subprocess.Popen, "__init_subclass__", classmethod(patch_subclass))

# rsync 3.5 opens a directory to set its extended attributes and ACLs, and skips them if that fails, as it always does
# below .gfid (gfid-access.c, ga_opendir). The worker therefore sends them over gsyncd's own RPC connection.
# gsyncd's mounts ignore other attributes than these (fuse-helpers.c, fuse_ignore_xattr_set).
PREFIXES = {"sync-xattrs": "user.", "sync-acls": "system.posix_acl_access"}
DELETED = (errno.ENOENT, errno.ESTALE)
# The exit status of rsync that makes gsyncd retry a batch.
PARTIAL_TRANSFER = 23


def read_attributes(path: str, prefixes: tuple[str, ...]) -> dict[str, bytes]:
    names = os.listxattr(path, follow_symlinks=False)
    return {name: os.getxattr(path, name, follow_symlinks=False) for name in names if name.startswith(prefixes)}


def write_attributes(gfid: str, wanted: dict[str, bytes], prefixes: tuple[str, ...]) -> int:
    """Runs at the secondary. Returns 0 or an errno."""
    path = os.path.join(".gfid", os.path.basename(gfid))
    try:
        current = read_attributes(path, prefixes)
        for name in {*current, *wanted}:
            if name not in wanted:
                os.removexattr(path, name, follow_symlinks=False)
            elif wanted[name] != current.get(name):
                os.setxattr(path, name, wanted[name], follow_symlinks=False)
    except OSError as error:
        return error.errno or errno.EIO
    return 0


def send_attributes(server: Any, paths: list[str], prefixes: tuple[str, ...]) -> bool:
    """Copies the attributes of the directories among the paths. Returns false if any of them failed."""
    is_complete = True
    for path in paths if prefixes else []:
        try:
            if not stat.S_ISDIR(os.lstat(path).st_mode):
                continue
            code = server.write_attributes(os.path.basename(path), read_attributes(path, prefixes), prefixes)
        except OSError as error:
            code = error.errno
        if code and code not in DELETED:
            logging.error("cannot copy the extended attributes of directory %s: %s", path, os.strerror(code))
            is_complete = False
    return is_complete


def has_name(entry: dict[str, Any]) -> bool:
    """Whether the primary, which is the working directory, still has the name of a changelog entry for the same file."""
    try:
        gfid = os.getxattr(entry["entry"], "glusterfs.gfid.string", follow_symlinks=False)
    except OSError as error:
        # The file may be on the set that is offline.
        if error.errno == errno.ENOTCONN:
            raise
        return False
    return bool(gfid.rstrip(b"\0").decode() == entry["gfid"])


def without_migrations(entries: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Drops the deletions of names that the primary still has.

    A changelog omits what a rebalance does, but not what a heal does (changelog-helpers.h, CHANGELOG_NOT_ACTIVE_THEN_GOTO).
    If a replica was down while a file migrated to another set, its changelog therefore says that the file was deleted.
    """
    kept = []
    # A name must be free for another file that takes it later.
    next_owners: dict[str, str] = {}
    for entry in reversed(entries):
        if entry["op"] != "UNLINK":
            next_owners[entry.get("entry1", entry["entry"])] = entry["gfid"]
        elif next_owners.get(entry["entry"], entry["gfid"]) == entry["gfid"] and has_name(entry):
            continue
        kept.append(entry)
    return kept[::-1]


def with_checked_deletions(entries: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Fails if a name may only seem deleted, because its set has gone offline since gsyncd looked the file up."""
    deleted = [entry["gfid"] for entry in entries if entry["op"] == "UNLINK"]
    for gfid in deleted if deleted and not has_all_sets() else ():
        sys.modules["primary"].lstat(f".gfid/{gfid}")
    return entries


def with_healed_links(entries: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Turns each MKNOD of a symbolic link into a LINK, or drops it if the link has been deleted.

    The heal guard links with a mknod (heal-guard/crawl.c). That record has no target, so it fails at a secondary that
    does not have the link yet (resource.py, entry_ops).
    """
    kept = []
    for entry in entries:
        if entry["op"] == "MKNOD" and stat.S_ISLNK(entry["mode"]):
            path = f".gfid/{entry['gfid']}"
            status = sys.modules["primary"].lstat(path)
            if isinstance(status, int):
                continue
            attributes = {"uid": status.st_uid, "gid": status.st_gid, "mode": status.st_mode}
            entry = {**entry, "op": "LINK", "link": os.readlink(path), "stat": attributes}
        kept.append(entry)
    return kept


NO_PARENT = ".gfid/00000000-0000-0000-0000-000000000000/"


def handle_of(brick: str, gfid: str) -> str:
    return f"{brick}/.glusterfs/{gfid[:2]}/{gfid[2:4]}/{gfid}"


def recorded_places(brick: str, gfid: str) -> set[str]:
    """Returns the names that a brick has recorded for a file, as .gfid/PARENT-GFID/NAME, or none if the file has left it.

    A name that a rename has replaced stays on record (posix-entry-ops.c, posix_rename). If its directory is gone, a
    query for glusterfs.gfidtopath crashes the bricks of GlusterFS 10.3 (posix-gfid-path.c), so this reads the disk.
    """
    handle = handle_of(brick, gfid)
    try:
        if stat.S_IMODE(os.lstat(handle).st_mode) == stat.S_ISVTX:
            return set()
        return {".gfid/" + os.fsdecode(value) for value in read_attributes(handle, ("trusted.gfid2path.",)).values()}
    except FileNotFoundError:
        return set()


def new_places(entry: dict[str, Any], brick: str) -> Optional[list[str]]:
    """Returns the entries that a renamed file has under its new name at the primary, or None if they cannot be found."""
    gfid, old, name = entry["gfid"], entry["entry"], os.path.basename(entry["entry1"])
    recorded = recorded_places(brick, gfid)
    candidates = sorted(place for place in {*recorded, f"{os.path.dirname(old)}/{name}"} if os.path.basename(place) == name)
    places = [place for place in candidates if has_name({"entry": place, "gfid": gfid})]
    # With storage.gfid2path off, a rename leaves the record unchanged.
    if places or recorded - {old} or (recorded and has_name(entry)):
        return places
    status = sys.modules["primary"].lstat(f".gfid/{gfid}")
    return [] if isinstance(status, int) or not status.st_nlink else None


def with_known_parents(entries: list[dict[str, Any]], brick: str, keeps_deleted: bool, skipped: set[str]) -> list[dict[str, Any]]:
    """Completes the record of a rename onto a sharded file, which would end the worker at each start.

    If the new name belongs to another set, that record has no new directory (shard.c, shard_rename_src_base_file, and
    dht-rename.c). If the file has lost the new name since, only its old name is removed, and a later rename creates it
    again. If the directory stays unknown, the rename is left out, and its old name is added to skipped.
    """
    renames = {index: entry for index, entry in enumerate(entries) if entry.get("entry1", "").startswith(NO_PARENT)}
    found = {index: new_places(entry, brick) if entry["stat"] else [] for index, entry in renames.items()}
    if unknown := [index for index, places in found.items() if places is None]:
        # A file that has just been deleted looks like one that has migrated, because FUSE caches attributes for a second.
        time.sleep(2)
        found.update({index: new_places(renames[index], brick) for index in unknown})
    kept = []
    for index, entry in enumerate(entries):
        if index not in found:
            kept.append(entry)
            continue
        places = found[index]
        if places is None:
            skipped.add(entry["entry"])
        elif places:
            kept += [{**entry, "entry1": place} for place in places]
        elif not keeps_deleted:
            kept.append({"op": "UNLINK", "gfid": entry["gfid"], "entry": entry["entry"], "skip_entry": False})
    return kept


def with_own_targets(entries: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """gsyncd reads a renamed symbolic link by its new name, which another link may have by now (primary.py, process_change)."""
    for entry in entries:
        if entry["op"] == "RENAME" and entry.get("link"):
            with contextlib.suppress(FileNotFoundError):
                entry["link"] = os.readlink(f".gfid/{entry['gfid']}")
    return entries


def may_have_migrated(brick: str, gfid: str, since: int) -> bool:
    """False only if the brick has had the file since that time. A migration creates a new inode (dht-rebalance.c)."""
    command = ["stat", "--format=%W %a", handle_of(brick, gfid)]
    fields = subprocess.run(command, capture_output=True, text=True).stdout.split()
    # An unknown birth time is 0, and DHT's link files have mode 1000.
    return not fields or not 0 < int(fields[0]) <= since or fields[1] == "1000"


def has_missed_name(brick: str, entry: dict[str, Any]) -> bool:
    """A brick that was down during a migration keeps its copy until it heals, but without the file's later names."""
    _, parent, name = entry["entry"].split("/")
    try:
        return not os.path.samestat(os.lstat(handle_of(brick, entry["gfid"])), os.lstat(f"{handle_of(brick, parent)}/{name}"))
    except OSError:
        return True


def apply_with_names(apply: Callable[[Any], Any], entries: list[dict[str, Any]], has_migrated: Callable[[Any], bool]) -> list[Any]:
    """Ends a batch with a LINK for each name that a RENAME leaves a file with, if the primary agrees. Returns the failures.

    The workers of different sets keep no common order. If another worker has removed the old name, gsyncd silently
    skips a rename onto an existing file (resource.py, entry_ops). If the file has migrated, another worker may already
    have renamed it back. A LINK that finds a different file makes gsyncd replace that file.
    """
    links = {}
    last_uses = {entry[key]: (entry, key) for entry in entries for key in ("entry", "entry1") if key in entry}
    for entry in with_own_targets(entries):
        if entry["op"] != "RENAME" or not entry["stat"] or stat.S_ISDIR(entry["stat"]["mode"]):
            continue
        for name in entry["entry"], entry["entry1"]:
            link = {**entry, "op": "LINK", "entry": name, "stat": {**entry["stat"]}, "skip_entry": False, "is_added": True}
            if has_name(link) and (last_uses[name] == (entry, "entry1") or has_migrated(link)):
                links[name] = {**link, "link": os.readlink(name) if stat.S_ISLNK(entry["stat"]["mode"]) else None}
    failures = apply([*entries, *links.values()])
    # A later changelog moves that directory or its contents away, but gsyncd's repair would delete them.
    return [failure for failure in failures if not ("is_added" in failure[0] and failure[2]["secondary_isdir"])]


def with_directory_removals(server: Any, repairs: list[dict[str, Any]], keeps_deleted: bool) -> list[dict[str, Any]]:
    """gsyncd's repair of a conflict can unlink a directory, which ends the worker each time (resource.py, entry_purge)."""
    kept = []
    for entry in repairs:
        remote = server("lstat", entry["entry"]) if entry["op"] == "UNLINK" else errno.ENOENT
        if isinstance(remote, int) or not stat.S_ISDIR(remote.st_mode):
            kept.append(entry)
        elif not keeps_deleted and isinstance(sys.modules["primary"].lstat(f".gfid/{entry['gfid']}"), int):
            kept.append({**entry, "op": "RMDIR"})
    return kept


def has_all_sets() -> bool:
    """Whether every set of the volume that is the working directory is online.

    DHT counts a replica set without quorum as online, so this also reads AFR's state (afr-common.c, afr_priv_dump).
    """
    xlators = Path(".meta/graphs/active").iterdir()
    states = [(path / "private").read_text() for path in xlators if re.search(r"-replicate-\d+$", path.name)]
    return os.getxattr(".", "dht.subvol.status").startswith(b"1") and not any("\nup = 0" in state for state in states)


def count_reconnections(position: int = 0) -> list[str]:
    """Returns a value that changes when a set of the working directory's volume returns (dht-shared.c, dht_priv_dump).

    Fails if the set at that position, counted from 1, is offline. Without a position, fails if any set is.
    """
    xlators = Path(".meta/graphs/active")
    dump = "".join((path / "private").read_text() for path in xlators.iterdir() if path.name.endswith("-dht"))
    if position:
        name = re.search(rf"subvolumes\[{position - 1}\] = [^.]+\.(.+)", dump)
        state = (xlators / name[1] / "private").read_text() if name else ""
        if f"subvolume_status[{position - 1}] = 0" in dump or "\nup = 0" in state:
            raise OSError(errno.EIO, "cannot copy files: this brick's set is offline or has no quorum")
    elif not has_all_sets():
        raise OSError(errno.EIO, "cannot copy files: a set of the secondary volume is offline or has no quorum")
    return re.findall(r"\ngen = (\d+)", dump)


def checked_lstat(lstat: Callable[[str], Any], path: str) -> Any:
    """gsyncd drops the changes of a file that is missing at the primary. It may have migrated to an offline set instead.

    Like gsyncd's lstat, returns an errno if the file is missing. The second lookup allows for a set that has just returned.
    """
    for _ in range(2):
        result = lstat(path)
        if not isinstance(result, int):
            break
        if not has_all_sets():
            raise OSError(errno.EIO, f"cannot copy {path}: it may be on a set that is offline or has no quorum")
    return result


def without_heal_directory(paths: set[str], volume_id: str) -> set[str]:
    """A heal creates this hidden directory on some sets only, so rsync fails on it (afr.c, afr_handle_anon_inode_options)."""
    return paths - {f".gfid/{int(volume_id[:2], 16) ^ 1:02x}{volume_id[2:]}"}


NEW_NAMES = ("CREATE", "MKNOD", "LINK")


def lasting_failures(failures: list[Any]) -> list[Any]:
    """Drops the failures that only show that another set's worker was faster (resource.py, entry_ops).

    That worker may have deleted the directory of a name that the primary no longer has. The file's later rename or link
    creates it. Or it may have given a deleted name to the file that now has it at the primary.
    """
    def is_lasting(failure: Any) -> bool:
        entry = failure[0]
        if entry["op"] == "UNLINK" and failure[2]["gfid_mismatch"]:
            return not has_name({**entry, "gfid": failure[2]["secondary_gfid"]})
        # A later file has the old name. The LINK from apply_with_names fails if the new name is wrong.
        if entry["op"] == "RENAME" and failure[2]["gfid_mismatch"] and not failure[2]["dst"]:
            return bool(entry["stat"] and stat.S_ISDIR(entry["stat"]["mode"]))
        return entry["op"] not in NEW_NAMES or has_name(entry)

    return list(filter(is_lasting, failures))


def retry_new_names(crawler: Any, failures: list[Any]) -> list[Any]:
    """Repairs and repeats only the failed entries that add a name, and returns the remaining failures.

    gsyncd repeats the whole changelog after a repair, which can give the name to the wrong file again (primary.py,
    process_change).
    """
    retried = [failure for failure in failures if failure[0]["op"] in NEW_NAMES]
    if not retried:
        return failures
    entries = [failure[0] for failure in retried]
    crawler.handle_entry_failures(retried, entries)
    others = [failure for failure in failures if failure[0]["op"] not in NEW_NAMES]
    return [*others, *crawler.secondary.server.entry_ops(entries)]


def retry_last_renames(server: Any, failures: list[Any]) -> list[Any]:
    """Repeats the failed renames that agree with the primary, once their new names are right. That removes the old names."""
    def is_last(entry: dict[str, Any]) -> bool:
        is_file = entry["op"] == "RENAME" and entry["stat"] and not stat.S_ISDIR(entry["stat"]["mode"])
        return bool(is_file and has_name({**entry, "entry": entry["entry1"]}) and not has_name(entry))

    retried = {id(failure): failure[0] for failure in failures if is_last(failure[0])}
    others = [failure for failure in failures if id(failure) not in retried]
    return [*others, *server.entry_ops([*retried.values()])] if retried else failures


def process_batch(crawler: Any, process: Callable[[], None], position: int, lstat: Callable[[str], Any]) -> None:
    """The files of an offline set seem to be deleted, so rsync skips them and succeeds (resource.py, --existing).

    During an outage, the worker therefore exits, and repeats the batch later. gsyncd also skips a batch after
    max-rsync-retries failed transfers (primary.py, process). That only counts as a failure, because one bad file must
    not stop the session.
    """
    def reconnections() -> tuple[list[str], list[str]]:
        return count_reconnections(position), crawler.secondary.count_reconnections()

    wait, is_copied, latest = crawler.syncdata_wait, True, reconnections()

    def wait_and_check() -> bool:
        nonlocal is_copied, latest
        is_copied, earlier = bool(wait()), latest
        # rsync does not report missing files (--ignore-missing-args).
        for path in crawler.datas_in_batch if crawler.datas_in_batch and not has_all_sets() else ():
            checked_lstat(lstat, path)
        latest = reconnections()
        is_copied = is_copied and latest == earlier
        return is_copied

    crawler.syncdata_wait = wait_and_check
    try:
        process()
    finally:
        crawler.syncdata_wait = wait
    if not is_copied:
        crawler.status.inc_value("failures", 1)


def process_changelog(crawler: Any, process: Callable[[], None]) -> None:
    """Leaves the owner, mode and mtime of regular files to rsync.

    gsyncd sets a file's current mtime before it copies the data (resource.py, meta_ops). rsync would then skip a file
    that was overwritten without a change of size.
    """
    server = crawler.secondary.server
    apply = server.meta_ops
    files: set[str] = set()

    def apply_except_to_files(changes: list[dict[str, Any]]) -> Any:
        files.update(change["go"] for change in changes if stat.S_ISREG(change["stat"]["mode"]))
        return apply([change for change in changes if change["go"] not in files])

    server.meta_ops = apply_except_to_files
    process()
    server.meta_ops = apply
    # A file that is queued twice could be sent by two rsync processes at once.
    crawler.a_syncdata(files - crawler.datas_in_batch)
    crawler.datas_in_batch.update(files)


def patch_batches(module: Any) -> None:
    primary: Any = sys.modules["primary"]
    crawlers, lstat = primary.GPrimaryChangelogMixin, primary.lstat
    process, log_failures, repair = crawlers.process, crawlers.log_failures, crawlers.handle_entry_failures
    process_change, errno_wrap = crawlers.process_change, primary.errno_wrap

    def process_with_checks(crawler: Any, *arguments: Any) -> None:
        process_batch(crawler, lambda: process(crawler, *arguments), module.rconf.args.subvol_num, lstat)

    def process_change_with_names(crawler: Any, path: str, *arguments: Any) -> None:
        def has_migrated(link: dict[str, Any]) -> bool:
            return has_missed_name(brick, link) or may_have_migrated(brick, link["gfid"], int(path.rpartition(".")[2]))

        server, brick = crawler.secondary.server, module.rconf.args.local_path
        apply, keeps_deleted = server.entry_ops, module.gconf.get("ignore-deletes")
        skipped: set[str] = set()
        server.entry_ops = lambda entries: apply_with_names(apply, with_known_parents(entries, brick, keeps_deleted, skipped), has_migrated)
        if module.gconf.get("sync-method") == "tarssh":
            process_change(crawler, path, *arguments)
        else:
            process_changelog(crawler, lambda: process_change(crawler, path, *arguments))
        server.entry_ops = apply
        for name in skipped:
            logging.error("cannot copy the rename of %r, because its new directory is unknown; resync the session", name)
            crawler.status.inc_value("failures", 1)

    def allow_replaced_links(call: Any, arguments: Any = (), errnos: Any = (), *rest: Any) -> Any:
        """A renamed symbolic link's new name may belong to another type of file by now, which would end the worker."""
        return errno_wrap(call, arguments, [*errnos, errno.EINVAL] if call is os.readlink else errnos, *rest)

    def repair_directories_too(crawler: Any, *arguments: Any) -> None:
        server = crawler.secondary.server
        apply, keeps_deleted = server.entry_ops, module.gconf.get("ignore-deletes")
        server.entry_ops = lambda repairs: apply(with_directory_removals(server, repairs, keeps_deleted))
        repair(crawler, *arguments)
        server.entry_ops = apply

    def log_lasting_failures(crawler: Any, failures: list[Any], *rest: Any) -> None:
        failures = lasting_failures(failures)
        if module.gconf.get("gfid-conflict-resolution"):
            failures = retry_last_renames(crawler.secondary.server, retry_new_names(crawler, failures))
        log_failures(crawler, failures, *rest)

    def patch_engine(engine: Any) -> None:
        copy = engine.a_syncdata
        engine.a_syncdata = lambda crawler, paths: copy(crawler, without_heal_directory(set(paths), crawler.uuid))

    crawlers.process, crawlers.handle_entry_failures = process_with_checks, repair_directories_too
    crawlers.process_change, crawlers.log_failures = process_change_with_names, log_lasting_failures
    primary.lstat = lambda path: checked_lstat(lstat, path)
    primary.errno_wrap = allow_replaced_links
    patch_engine(primary.RsyncEngine)
    patch_engine(primary.TarSSHEngine)


def patch_resource(module: Any) -> None:
    connect, rsync = module.SSH.connect_remote, module.SSH.rsync

    def connect_with_attributes(ssh: Any) -> None:
        connect(ssh)
        ssh.server.entry_ops = lambda entries: ssh.server(
            "entry_ops", with_checked_deletions(without_migrations(with_healed_links(entries))))
        ssh.prefixes, ssh.count_reconnections = (), list
        try:
            ssh.server.accepts_attributes()
        except AttributeError:
            logging.warning(
                "directories lose their extended attributes and ACLs if the secondary has rsync 3.5; "
                "run glustercli geo-replication accept there again")
            return
        ssh.prefixes = tuple(prefix for option, prefix in PREFIXES.items() if module.gconf.get(option))

        # A secondary that accepted the key with an older gd2 cannot report its outages.
        with contextlib.suppress(AttributeError):
            ssh.server.counts_reconnections()
            ssh.count_reconnections = ssh.server.count_reconnections

        # The first crawl passes no directories to rsync (primary.py, Xcrawl).
        def meta_ops(entries: list[Any]) -> Any:
            send_attributes(ssh.server, [entry["go"] for entry in entries], ssh.prefixes)
            return ssh.server("meta_ops", entries)

        ssh.server.meta_ops = meta_ops

    def rsync_with_attributes(ssh: Any, paths: list[str], *arguments: Any, **keywords: Any) -> Any:
        child = rsync(ssh, paths, *arguments, **keywords)
        if not send_attributes(ssh.server, paths, ssh.prefixes):
            child.returncode = child.returncode or PARTIAL_TRANSFER
        return child

    module.SSH.connect_remote, module.SSH.rsync = connect_with_attributes, rsync_with_attributes
    module.Server.accepts_attributes = staticmethod(lambda: True)
    module.Server.counts_reconnections = staticmethod(lambda: True)
    module.Server.write_attributes = staticmethod(write_attributes)
    module.Server.count_reconnections = staticmethod(count_reconnections)


# The name in the attribute of the secondary's root that records the last resync whose deletions are complete.
# It is stored as an xtime, so the secondary needs no workarounds.
RESYNC_MARK = "gd2-resync"
UNSYNCED = (0, 0)
PROBE = ".gd2-resync-probe"


def inode(path: str) -> int:
    """Returns 0 if the path does not exist."""
    try:
        return os.lstat(path).st_ino
    except FileNotFoundError:
        return 0


def require_primary_sets() -> None:
    """Files can seem to be deleted while their set is offline."""
    if not has_all_sets():
        raise OSError(errno.ENOTCONN, "cannot resync: a set of the primary volume is offline or has no quorum")


def require_secondary_sets(server: Any) -> None:
    """A listing silently omits the files of an offline set, but rmdir then fails (dht-common.c, dht_rmdir)."""
    server("mkdir", PROBE)
    server("purge", PROBE)


def prune(server: Any, keeps_deleted: bool) -> None:
    """Deletes the secondary's entries that the primary, which is the working directory, does not have.

    GlusterFS derives an inode number from the GFID, so a file has the same number at both sites.
    """
    directories = ["."]
    while directories:
        directory = directories.pop()
        require_secondary_sets(server)
        names = server("entries", directory)
        require_secondary_sets(server)
        if directory == ".":
            # A listing omits .shard, and gsyncd's deletions leave shards behind (shard.c).
            internal = {name for name in names if name.startswith(".glusterfs-anonymous-inode")}
            names = {*names, ".shard"} - internal - {".trashcan"}
        for name in names:
            path = os.path.join(directory, name)
            remote = server("lstat", path)
            if isinstance(remote, int):
                require_secondary_sets(server)
                continue
            own = inode(path)
            if own != remote.st_ino:
                # Only a lookup between two checks counts, because a set can fail or return at any time.
                require_primary_sets()
                own = inode(path)
                require_primary_sets()
            if own == remote.st_ino:
                if stat.S_ISDIR(remote.st_mode):
                    directories.append(path)
            elif own or not keeps_deleted:
                server("purge", path)


def crawl_strictly(crawler: Any, crawl: Callable[[Any], None]) -> None:
    """Fails where gsyncd would skip a batch that it cannot copy, and still report success (primary.py, process)."""
    process, wait = crawler.process, crawler.syncdata_wait
    is_copied = False

    def wait_and_record() -> bool:
        nonlocal is_copied
        is_copied = bool(wait())
        require_primary_sets()
        return is_copied

    def process_or_fail(*arguments: Any) -> None:
        require_primary_sets()
        process(*arguments)
        if not is_copied:
            raise OSError(errno.EIO, "cannot resync: some files were not copied to the secondary volume")

    crawler.process, crawler.syncdata_wait = process_or_fail, wait_and_record
    crawl(crawler)
    crawler.process, crawler.syncdata_wait = process, wait


def resync(crawler: Any, crawl: Callable[[Any], None], requested: int, is_first_set: bool, keeps_deleted: bool) -> None:
    """Adds deletions to a full crawl, which only creates and overwrites (primary.py, Xcrawl).

    The other sets wait for the first set's deletions, which could otherwise remove files that they have just copied.
    """
    server, mark = crawler.secondary.server, (requested, 0)

    def is_pruned() -> bool:
        return bool(server("xtime", ".", RESYNC_MARK) == mark)

    crawler.status.set_worker_crawl_status("Hybrid Crawl")
    # Only an explicit zero overrides the sync times of subdirectories.
    server.set_stime(".", crawler.uuid, UNSYNCED)
    if is_first_set and not is_pruned():
        prune(server, keeps_deleted)
        root = os.stat(".")
        server("setattr", ".", {"own": (root.st_uid, root.st_gid), "mode": root.st_mode})
        server("set_xtime_remote", ".", RESYNC_MARK, mark)
        crawl_strictly(crawler, crawl)
        return
    while not is_pruned():
        time.sleep(2)
    # This process may have started after the deletions began. If the brick has changed since the request, the next
    # process must replay its changelogs from that time, or files that clients deleted meanwhile would stay.
    has_changed = crawler.xtime(".") >= mark
    if has_changed:
        crawler.live_changelog_start_time = mark
    crawl_strictly(crawler, crawl)
    if has_changed:
        logging.info("restarting to replay the changes made during the resync")
        sys.exit(0)


GFID = rb"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}"


def logged_files(changelog: bytes) -> dict[str, set[bytes]]:
    """Returns the GFIDs in a brick's changelog, each with the names that its records have, as PARENT-GFID/NAME.

    A record starts with its type and GFID, and each field ends with a NUL (changelog-encoders.c, changelog_encode_ascii).
    """
    files: dict[str, set[bytes]] = {}
    names: set[bytes] = set()
    for field in changelog.partition(b"\n")[2].split(b"\0"):
        if re.fullmatch(rb"[DME]" + GFID, field):
            names = files.setdefault(field[1:].decode(), set())
        elif re.fullmatch(GFID + rb"/[^/]+", field):
            names.add(field)
    return files


def closed_changelogs(brick: Path, start: int, end: int) -> Iterator[Path]:
    """GlusterFS keeps them in a directory for each day (changelog-helpers.c, changelog_rollover_changelog)."""
    root = brick / ".glusterfs/changelogs"
    first_day = root / time.strftime("%Y/%m/%d", time.gmtime(start))
    for day in sorted(day for day in root.glob("[0-9]*/*/*") if day >= first_day):
        closed = (path for path in day.glob("CHANGELOG.*") if path.suffix[1:].isdecimal())
        yield from sorted(path for path in closed if start <= int(path.suffix[1:]) <= end)


def copy_records(changelogs: Iterator[Path]) -> Iterator[tuple[str, list[str]]]:
    """Returns records that copy the current state of each file. gsyncd ignores a LINK of a name that is gone."""
    for changelog in changelogs:
        for gfid, names in logged_files(changelog.read_bytes()).items():
            status = sys.modules["primary"].lstat(f".gfid/{gfid}")
            if isinstance(status, int) or stat.S_ISDIR(status.st_mode):
                continue
            yield from (("E", [gfid, "LINK", quote(name)]) for name in names)
            if stat.S_ISREG(status.st_mode):
                yield "D", [gfid]


def copy_logged_files(crawler: Any, changelogs: Iterator[Path]) -> None:
    records = copy_records(changelogs)
    while batch := list(islice(records, crawler.XSYNC_MAX_ENTRIES)):
        for record in batch:
            crawler.write_entry_change(*record)
        crawler.close()
        crawler.process([crawler.fname()], 0)
        os.remove(crawler.fname())


def crawl_with_changelogs(crawler: Any, crawl: Callable[[Any], None], brick: Path, first_start: int) -> None:
    """Adds the files that have migrated off the brick to a crawl, before the crawl stores its sync time.

    Only the changelogs that the crawl replaces show those files (resource.py, service_loop). Replaying their renames and
    deletions would undo later changes that another set has already copied.
    """
    position, store = crawler.get_data_stime(), crawler.upd_stime
    start = first_start if position in (None, UNSYNCED) else position[0]

    def copy_and_store(synced: tuple[int, int], path: Any = None) -> None:
        # The worker receives the changelogs that close after its start.
        if path == "." and crawler.live_changelog_start_time:
            copy_logged_files(crawler, closed_changelogs(brick, start, crawler.live_changelog_start_time[0]))
        store(synced, path)

    crawler.upd_stime = copy_and_store
    crawl(crawler)
    crawler.upd_stime = store


def patch_crawl(module: Any) -> None:
    xsync = sys.modules["primary"].GPrimaryXsyncMixin
    crawl = xsync.crawl

    def crawl_or_resync(crawler: Any) -> None:
        requested = module.gconf.get("gd2-resync")
        if requested and crawler.get_data_stime() in (None, UNSYNCED):
            is_first_set = module.rconf.args.subvol_num == 1
            resync(crawler, crawl, int(requested), is_first_set, module.gconf.get("ignore-deletes"))
        else:
            brick, first_start = Path(module.rconf.args.local_path), int(module.gconf.get("gd2-first-start") or 0)
            crawl_with_changelogs(crawler, crawl, brick, first_start)

    xsync.crawl = crawl_or_resync


# The sync time of a brick that has none yet. A zero would make each restart of the first crawl begin at the top.
UNCRAWLED = (0, 1)


def mark_uncrawled(brick: str, name: str) -> None:
    if name not in os.listxattr(brick):
        os.setxattr(brick, name, struct.pack("!II", *UNCRAWLED))


def only_from_all_sets(read: Callable[..., Any]) -> Callable[..., Any]:
    """Makes the query for the volume's sync time return ENODATA, unless every set has contributed a time."""
    accepted = None

    def read_checked(*arguments: Any) -> Any:
        nonlocal accepted
        position = read(*arguments)
        # The sets of an idle volume need no check.
        if position == UNCRAWLED or (position != accepted and not has_all_sets()):
            return errno.ENODATA
        accepted = position
        return position

    return read_checked


def patch_sync_times(module: Any) -> None:
    """Keeps a set from inheriting another set's sync time.

    A passive worker copies the earliest sync time of all sets to its brick (primary.py, crawlwrap), but DHT ignores a
    set that has none or is offline (dht-common.c, dht_getxattr_cbk). After a takeover, that worker would skip the files
    that its set has not copied yet.
    """
    crawlers = sys.modules["primary"].GPrimaryCommon
    connect, read = module.SSH.connect_remote, crawlers.get_data_stime

    def mark_and_connect(ssh: Any) -> None:
        mark_uncrawled(module.rconf.args.local_path, module.gconf.get("stime-xattr-prefix") + ".stime")
        connect(ssh)

    module.SSH.connect_remote = mark_and_connect
    module.Server.stime_mnt = classmethod(only_from_all_sets(module.Server.stime_mnt.__func__))
    crawlers.get_data_stime = lambda crawler: None if (position := read(crawler)) == UNCRAWLED else position


def is_reading_history() -> bool:
    for thread in Path("/proc/self/task").iterdir():
        with contextlib.suppress(OSError):
            if (thread / "comm").read_text() == "glfs_cloghcon\n":
                return True
    return False


def scan_or_exit(scan: Callable[[], int], interval: float = 5) -> int:
    """Exits, so that gd2-brickd restarts the worker, if the scan waits for a reader thread that has ended.

    gf_history_changelog starts that thread before it marks the history as incomplete. If the thread finishes first, the
    mark stays, and gf_history_changelog_scan never returns (gf-history-changelog.c).
    """
    has_returned = threading.Event()

    def watch() -> None:
        had_ended = False
        while not has_returned.wait(interval):
            if had_ended:
                logging.warning("restarting, because the history crawl is stuck")
                # Python cannot raise an exception in a thread that is running C code.
                os._exit(1)
            had_ended = not is_reading_history()

    threading.Thread(target=watch, daemon=True).start()
    try:
        return scan()
    finally:
        has_returned.set()


def patch_history() -> None:
    library: Any = sys.modules["libgfchangelog"]
    scan = library.history_scan
    library.history_scan = lambda: scan_or_exit(scan)


def open_changelog(path: str, mode: str) -> Any:
    """Reads a changelog with every unusual byte escaped, or writes one with the bytes of the names.

    A changelog escapes only spaces, newlines and % (gf-changelog-journal-handler.c). gsyncd fails on a name that is not
    UTF-8, splits a line at a carriage return, and strips white space from its end (primary.py, process_change).
    """
    if mode != "r":
        return open(path, mode, encoding=sys.getfilesystemencoding(), errors="surrogateescape")
    return io.StringIO(re.sub(rb"[^\n -~]", lambda byte: b"%%%02X" % ord(byte[0]), Path(path).read_bytes()).decode())


class Name(str):
    """gsyncd encodes names as strict UTF-8 before it passes them to GlusterFS (py2py3.py)."""

    def encode(self, encoding: str = "", errors: str = "") -> bytes:
        return os.fsencode(str(self))


def with_any_names(function: Callable[..., Any]) -> Callable[..., Any]:
    return lambda *arguments: function(*(Name(each) if isinstance(each, str) else each for each in arguments))


def patch_names(module: Any) -> None:
    primary: Any = sys.modules["primary"]
    primary.open = open_changelog
    primary.unescape_space_newline = lambda text: os.fsdecode(unquote_to_bytes(text))
    for owner, names in (
        (module, ("entry_pack_reg", "entry_pack_reg_stat", "entry_pack_mkdir", "entry_pack_symlink")),
        (import_module("libcxattr"), ("gr_query_xattr", "gr_lsetxattr", "gr_lremovexattr")),
    ):
        for name in names:
            setattr(owner, name, with_any_names(getattr(owner, name)))


class ResourceLoader(SourceFileLoader):
    """Patches gsyncd's resource.py when it is imported."""

    @classmethod
    def find_spec(cls, name: str, path: Any = None, target: Any = None) -> Any:
        spec = PathFinder.find_spec(name, path) if name == "resource" else None
        if not spec or not spec.origin or not spec.origin.endswith("/syncdaemon/resource.py"):
            return None
        spec.loader = cls(name, spec.origin)
        return spec

    def exec_module(self, module: Any) -> None:
        super().exec_module(module)
        patch_resource(module)
        patch_batches(module)
        patch_crawl(module)
        patch_sync_times(module)
        patch_history()
        patch_names(module)


sys.meta_path.insert(0, ResourceLoader)
