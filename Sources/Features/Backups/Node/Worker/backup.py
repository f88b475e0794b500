"""Backs up a volume or the store. A backup's tree has /files and, for a volume, /volume.json."""
import errno
import json
import os
import re
import secrets
import time
from typing import Optional

import store
import target
from catalog import RECEIPT_HOST
from job import Failure, Job, Json, counted, size_text
from restic import Restic, literal, parsed, plain
from sample import Sample
from volume import Mount

STAGING_PREFIX = ".gd2-restore-"
ERRORS_KEPT = 10_000


class Backup:
    def __init__(self, job: Job, origin: str) -> None:
        self.job, self.restic, self.origin = job, Restic(job), origin
        # restic takes the last snapshot with the same host and paths as its parent, and reads only the files whose
        # size, times or inode differ from it. GlusterFS derives the inode from the GFID, so it is the same on every
        # node and in every snapshot. --ignore-inode would also ignore the ctime, and miss changes.
        self.directory = f"{job.private}/{origin}"
        self.files = self.directory + "/files"
        self.run, self.seconds = secrets.token_hex(8), job.spec.get("takenSeconds") or int(time.time())
        self.summary: Json = {}
        # The path and the error number of each file that restic could not read.
        self.errors: list[tuple[str, Optional[int], str]] = []
        self.errors_count = 0
        self._files_done = 0
        # restic lists every directory a second time, only to show a total. Version 0.15 can omit that scan.
        self._expected = job.spec.get("expectedFiles") if self.restic.version >= (0, 15) else None
        os.makedirs(self.files)
        os.chdir(self.directory)
        job.aliases += [(self.files + "/", "/"), (self.files, "/")]
        self.restic.remove_dead_locks()

    def _command(self, host: str, seconds: int, tags: Json) -> list[str]:
        tags = {"origin": self.origin, "run": self.run, **tags}
        return ["backup", "--host=" + host, "--time=" + time.strftime("%Y-%m-%d %H:%M:%S", time.gmtime(seconds)),
                "--tag=gd2"] + [f"--tag={key}={value}" for key, value in tags.items()]

    def save(self, excluded: list[str], mount: Optional[Mount] = None) -> None:
        command = self._command(self.job.spec["host"], self.seconds, self.job.spec["tags"])
        command += [f"--exclude={literal(self.files + prefix)}*" for prefix in excluded]
        # A write beyond the first shard changes that shard's times, and not the file's (features/shard, shard.c,
        # `shard_update_file_size`). So only reading a sharded file shows whether it has changed.
        if self.job.spec.get("definition", {}).get("options", {}).get("features.shard", "off") != "off":
            command.append("--force")
        if self._expected:
            command.append("--no-scan")
        # Status 3 means that the snapshot was saved without some files.
        status = self.restic.messages(
            command + ["--cleanup-cache"] + sorted(os.listdir(".")), self._on_message, self._on_error,
            on_tick=mount.check if mount else None, accepted=(0, 3))
        if mount:
            mount.check()
        if "snapshot_id" not in self.summary:
            raise Failure("restic exited without reporting the ID of the new backup")
        if status == 3 and not self.errors_count:
            raise Failure("restic could not read some files, but did not report which ones")

    def _on_message(self, message: Json) -> None:
        if message.get("message_type") == "summary":
            self.summary = message
        elif message.get("message_type") == "status":
            done = message.get("files_done", 0)
            if done != self._files_done:
                self._files_done = done
                self.restic.note_activity()
            if self._expected:
                self.job.progress(
                    "reading", 100 * done // self._expected,
                    lambda: f"{counted(done, 'file')} ({size_text(message.get('bytes_done', 0))}) processed so far; "
                            f"the last backup had {counted(self._expected, 'file')}")
                return
            self.job.progress(
                "reading", int(100 * message.get("percent_done", 0)),
                lambda: f"{done:,} of {counted(message.get('total_files', 0), 'file')}, "
                        f"{size_text(message.get('bytes_done', 0))} of {size_text(message.get('total_bytes', 0))}")

    def _on_error(self, line: str) -> None:
        message = parsed(line.replace("\x1b[2K", ""))
        # restic only warns about an attribute that it cannot read (internal/restic/node.go).
        attribute = re.search(r"can not obtain extended attribute \S+ for (.*):", line)
        if attribute:
            entry = (attribute[1], None, "an extended attribute is unreadable")
        elif message and message.get("message_type") == "error" and message.get("during") != "scan":
            # Version 0.14 prints the fields of Go's error, if it has any, instead of its text.
            number = re.search(r'"Err":(\d+)', line)
            text = os.strerror(int(number[1])) if number else plain(line).rpartition(": ")[2]
            is_gone = text.lower() in (os.strerror(errno.ENOENT).lower(), os.strerror(errno.ESTALE).lower())
            entry = (message.get("item", ""), errno.ENOENT if is_gone else None, text)
        else:
            return
        self.errors_count += 1
        if len(self.errors) < ERRORS_KEPT:
            self.errors.append((os.path.join(self.directory, entry[0]), *entry[1:]))

    def drop_deleted(self) -> None:
        """A file that a client deleted after restic had listed it is not missing from the backup."""
        listings: dict[str, set[str]] = {}

        def was_deleted(path: str, number: Optional[int]) -> bool:
            # restic's JSON replaces bytes that are not UTF-8, so such a name cannot be looked up.
            if not path.startswith(self.files + "/") or "\ufffd" in path:
                return False
            directory, name = os.path.split(path)
            try:
                if directory not in listings:
                    listings[directory] = set(os.listdir(directory))
            except OSError as error:
                return error.errno in (errno.ENOENT, errno.ENOTDIR) and was_deleted(directory, errno.ENOENT)
            # A damaged file is listed, but cannot be looked up.
            return name not in listings[directory] or (number == errno.ENOENT and os.path.lexists(path))

        left = [error for error in self.errors if not was_deleted(*error[:2])]
        self.errors_count -= len(self.errors) - len(left)
        self.errors = left

    def finish(self, sample: Sample) -> Json:
        short = self.summary["snapshot_id"][:8]
        if self.errors_count:
            names = ", ".join(path + (f" ({text})" if text else "") for path, _, text in self.errors[:3])
            raise Failure(
                f"{counted(self.errors_count, 'file')} could not be read, so backup {short} is incomplete"
                + (f": {names}" if names else "") + (", ..." if self.errors_count > 3 else ""),
                "check that a client can read those files")
        self.job.progress("marking the backup as complete", 99)
        with open(self.job.private + "/sample.json", "w", encoding="ascii") as file:
            json.dump(sample.files, file)
        own = [os.path.getsize(name) for name in os.listdir(".") if name != "files"]
        counts = {"files": self.summary["total_files_processed"] - len(own),
                  "size": self.summary["total_bytes_processed"] - sum(own), "added": self.summary["data_added"]}
        # The receipt is a second older, so that restic's `latest` is the backup.
        self.restic.run(self._command(RECEIPT_HOST, self.seconds - 1, counts)
                        + ["--stdin", "--stdin-filename=sample.json"], stdin=file.name)
        return {"text": f"backup {short} has {counted(counts['files'], 'file')} ({size_text(counts['size'])}); "
                        f"{size_text(counts['added'])} was added to the repository",
                "good": {"run": self.run, "origin": self.origin, "seconds": self.seconds, "files": counts["files"]}}


def back_up(job: Job) -> Json:
    job.progress("starting")
    if "mount" not in job.spec:
        backup = Backup(job, store.cluster()["id"])
        store.save_snapshot(backup.files)
        sample = Sample(backup.files, [])
        backup.save([])
        return backup.finish(sample)
    backup, spec = Backup(job, job.spec["origin"]), job.spec["mount"]
    location = job.spec["location"]
    names = [spec["name"], *spec.get("formerNames", [])]
    if location["kind"] == "directory" and target.mounted_volume(location["path"]) in names:
        raise Failure(f"the backup target {location['path']} is on the volume being backed up",
                      "choose a target on other disks",
                      f"glustercli backup unschedule {spec['name']} --target {job.spec['target']['name']}")
    excluded = ["/" + STAGING_PREFIX]
    with Mount(job, backup.files, is_writable=False) as mount:
        space = os.statvfs(mount.path)
        with open("volume.json", "w", encoding="utf-8") as file:
            json.dump({**job.spec["definition"], "usedBytes": (space.f_blocks - space.f_bfree) * space.f_frsize},
                      file, indent=2, sort_keys=True)
        sample = Sample(mount.path, excluded)
        backup.save(excluded, mount)
    if not job.spec.get("takenSeconds"):
        # The first mount has cached the old attributes.
        with Mount(job, backup.files, is_writable=False) as mount:
            sample.drop_changed()
            backup.drop_deleted()
            mount.check()
    return backup.finish(sample)
