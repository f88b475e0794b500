"""A private FUSE mount of a volume or a snapshot."""
import os
import re
import subprocess
import time
from typing import Optional

from job import Failure, Job, now, spawn, unmount
from quota import has_quota

MOUNT_SECONDS = 60
# A backup visits each file twice, and needs no change that is made after it has started.
READ_OPTIONS = ["--read-only", "--attribute-timeout=600", "--entry-timeout=600",
                "--xlator-option=*-md-cache.md-cache-timeout=60",
                # An unchanged file costs one listxattr(2), which no xlator caches, so shorten the path of a request.
                "--no-mem-accounting", "--xlator-option=*-write-behind.pass-through=true"]
# Follows files that are replaced by rename(2). open-behind would report their ESTALE too late for the kernel to retry.
UNCACHED_OPTIONS = ["--read-only", "--attribute-timeout=0", "--entry-timeout=0"] + [
    f"--xlator-option=*-{name}.pass-through=true" for name in ("md-cache", "nl-cache", "open-behind", "readdir-ahead")]
# With flush-behind, close(2) returns before the bricks have reported a failed write.
WRITE_OPTIONS = ["--xlator-option=*-write-behind.flush-behind=off"]
# The messages of protocol/client, cluster/afr and cluster/ec for a set that has become unusable.
SET_DOWN = {"distribute": rb"-client-\d+: disconnected from", "disperse": rb"-disperse-\d+: Going DOWN",
            "replicate": rb"-replicate-\d+: (All subvolumes are down|Client-quorum is not met)"}


class Mount:
    """While a set is offline, DHT lists directories without that set's files and reports no error (dht-common.c,
    `dht_readdirp_cbk`). So all sets must be online at the start, and the client's log must show no outage."""

    def __init__(self, job: Job, path: str, is_writable: bool, is_cached: bool = True) -> None:
        self._job, self.path, self._spec = job, path, job.spec["mount"]
        self._options = WRITE_OPTIONS if is_writable else READ_OPTIONS if is_cached else UNCACHED_OPTIONS
        # This also lists GlusterFS's own attributes (posix-helpers.c, `posix_handle_mdata_xattr`), which slows a backup.
        # It bypasses quota and storage.reserve (posix.h, `DISK_SPACE_CHECK_AND_GOTO`), so quota.py and
        # BackupStep+Bricks.swift enforce them.
        if self._spec.get("isSquashed") or (is_writable and has_quota(job)):
            self._options = self._options + ["--no-root-squash"]
        if not is_writable and self._spec["layout"] != "disperse":
            # Only erasure coding gains more from the client's threads than they cost.
            self._options = self._options + ["--xlator-option=*-io-threads.pass-through=true"]
        # Not in the log directory, where logrotate could take lines away.
        self._log = job.scratch + "/client.log"
        self._kept_log = f"{job.node['logs']}/{self._spec['name']}-backup-mnt.log"
        self._position, self._graph = 0, b"0"
        self._is_writable, self._brick_count = is_writable, 0
        # The indices of the bricks that were unreachable at some time.
        self.offline: set[str] = set()

    def __enter__(self) -> "Mount":
        os.makedirs(self.path, exist_ok=True)
        # Without --acl, the client hides ACLs (fuse-bridge.c, `fuse_getxattr`).
        client = self._job.client = spawn(
            [self._job.node["glusterfs"], "--no-daemon", "-s", self._job.node["socket"],
             "--volfile-server-transport=unix", "--volfile-id=" + self._spec["volfile"], "--log-file=" + self._log,
             "--log-level=INFO", "--acl", "--fuse-mountopts=nosuid,nodev",
             f"--xlator-option={self._spec['top']}.log-level=INFO", *self._options, self.path],
            stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, env={})
        try:
            end = now() + MOUNT_SECONDS
            while not self._is_mounted():
                self._job.check()
                if client.poll() is not None or now() > end:
                    raise Failure("the volume cannot be mounted", f"{self._advice}, and see {self._kept_log}")
                time.sleep(0.05)
            self._position = os.path.getsize(self._log)
            self._brick_count = self._count_bricks()
            self._note_offline()
            if not self._has_all_sets():
                raise Failure("some of the volume's files are on offline bricks", self._advice)
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_: object) -> None:
        client: Optional[subprocess.Popen[bytes]] = self._job.client
        unmount(self.path)
        if client:
            client.terminate()
            try:
                client.wait(timeout=5)
            except subprocess.TimeoutExpired:
                client.kill()
        try:
            with open(self._log, "rb") as log, open(self._kept_log, "ab") as kept:
                kept.writelines(line for line in log if re.match(rb"\[[^]]*\] [WEC] ", line))
            os.unlink(self._log)
        except OSError:
            pass

    def check(self) -> None:
        """Raises Failure if files may have been invisible since the volume was mounted."""
        self._job.check()
        if self._job.client is None or self._job.client.poll() is not None:
            raise Failure("the GlusterFS client exited", f"see {self._kept_log}")
        with open(self._log, "rb") as log:
            log.seek(self._position)
            lines = log.read().rpartition(b"\n")[0]
        self._position += len(lines)
        for line in lines.splitlines():
            # After some changes of options, the client builds a new graph and disconnects the old one.
            switch = re.search(rb"switched to graph (\d+)", line)
            self._graph = switch[1] if switch else self._graph
            if switch:
                self._note_offline()
            lost = re.search(rb"\] " + self._graph + rb"-\S*-client-(\d+): disconnected from", line)
            if lost:
                self.offline.add(lost[1].decode())
            outage = rb"\] " + self._graph + rb"-\S*" + SET_DOWN[self._spec["layout"]]
            if re.search(outage, line) or (switch and not self._has_all_sets()):
                raise Failure("bricks of the volume went offline", self._advice)
            # Directory offsets depend on this number (gf-dirent.c, `gf_itransform`), so a listing may have skipped entries.
            if switch and not self._is_writable and self._count_bricks() != self._brick_count:
                raise Failure("bricks were added to or removed from the volume", "start the backup again")

    @property
    def _advice(self) -> str:
        return f"check the bricks with glustercli volume status {self._spec['name']}"

    def _is_mounted(self) -> bool:
        try:
            return os.stat(self.path).st_dev != os.stat(os.path.dirname(self.path)).st_dev
        except OSError as error:
            raise Failure(f"the volume cannot be read ({error.strerror})", self._advice) from error

    def _count_bricks(self) -> int:
        return sum(bool(re.search(r"-client-\d+$", name)) for name in os.listdir(self.path + "/.meta/graphs/active"))

    def _note_offline(self) -> None:
        graph = self.path + "/.meta/graphs/active"
        for name in os.listdir(graph) if self._spec["layout"] == "replicate" else []:
            if client := re.search(r"-client-(\d+)$", name):
                with open(f"{graph}/{name}/private", "rb") as file:
                    if not re.search(rb"\bconnected = 1", file.read()):
                        self.offline.add(client[1])

    def _has_all_sets(self) -> bool:
        graph = self.path + "/.meta/graphs/active"
        # A volume with one set may have no DHT, and then cannot hide files.
        for name in os.listdir(graph):
            if name.endswith("-dht"):
                with open(f"{graph}/{name}/private", "rb") as file:
                    if re.search(rb"subvolume_status\[\d+\] = 0", file.read()):
                        return False
        return True
