"""Workarounds for gsyncd in GlusterFS 10.3 and 11.1."""
import configparser
import errno
import logging
import os
import stat
import subprocess
import sys
from importlib.machinery import PathFinder, SourceFileLoader
from typing import Any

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


def patch_resource(module: Any) -> None:
    connect, rsync = module.SSH.connect_remote, module.SSH.rsync

    def connect_with_attributes(ssh: Any) -> None:
        connect(ssh)
        ssh.prefixes = ()
        try:
            ssh.server.accepts_attributes()
        except AttributeError:
            logging.warning(
                "directories lose their extended attributes and ACLs if the secondary has rsync 3.5; "
                "run glustercli geo-replication accept there again")
            return
        ssh.prefixes = tuple(prefix for option, prefix in PREFIXES.items() if module.gconf.get(option))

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
    module.Server.write_attributes = staticmethod(write_attributes)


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


sys.meta_path.insert(0, ResourceLoader)
