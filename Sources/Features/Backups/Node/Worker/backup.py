"""Backs up a volume or the store. A backup's tree has /files and, for a volume, /volume.json."""
import contextlib
import errno
import functools
import json
import os
import re
import secrets
import time
from typing import Optional

import catalog
import evidence
import store
import target
from job import Failure, Job, Json, counted, now, size_text
from restic import Restic, ResticFailure, literal, parsed, plain
from sample import Sample
from volume import Mount

STAGING_PREFIX = ".gd2-restore-"
ERRORS_KEPT = 10_000
DOUBTS_KEPT, DOUBT_LETTERS = 3, 220
# A live backup is repeated up to PASSES times, or up to QUICK_PASSES times within QUICK_SECONDS.
PASSES, QUICK_PASSES, QUICK_SECONDS = 3, 12, 180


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
        self._reported: set[tuple[str, Optional[int], str]] = set()
        self.errors_count = 0
        self.doubts: list[str] = []
        self.offline: set[str] = set()
        self._raw_link: Optional[str] = None
        # The restic snapshots of earlier passes.
        self._superseded: list[str] = []
        self._files_done = self._added = 0
        # A write beyond the first shard changes that shard's times, and not the file's (features/shard, shard.c,
        # `shard_update_file_size`). So only reading a sharded file shows whether it has changed.
        is_sharded = job.spec.get("definition", {}).get("options", {}).get("features.shard", "off") != "off"
        self._is_full = job.spec.get("isFull", False) or is_sharded
        # restic lists every directory a second time, only to show a total. Version 0.15 can omit that scan.
        self._expected = job.spec.get("expectedFiles") if self.restic.version >= (0, 15) else None
        os.makedirs(self.files)
        os.chdir(self.directory)
        job.aliases += [(self.files + "/", "/"), (self.files, "/")]
        self.restic.remove_dead_locks()

    def _command(self, host: str, seconds: int, tags: Json) -> list[str]:
        return ["backup", "--host=" + host, "--time=" + time.strftime("%Y-%m-%d %H:%M:%S", time.gmtime(seconds)),
                "--tag=gd2"] + [f"--tag={key}={value}" for key, value in tags.items()]

    def save(self, excluded: list[str], mount: Optional[Mount] = None) -> None:
        self._reported.clear()
        if self.summary:
            # The receipt must match only the last pass.
            self._superseded.append(self.summary["snapshot_id"])
            self.run, self.seconds, self.summary = secrets.token_hex(8), max(self.seconds + 1, int(time.time())), {}
        command = self._command(
            self.job.spec["host"], self.seconds, {"origin": self.origin, "run": self.run, **self.job.spec["tags"]})
        command += [f"--exclude={literal(self.files + prefix)}*" for prefix in excluded]
        if self._superseded:
            command.append("--parent=" + self._superseded[-1])
        elif self._is_full:
            command.append("--force")
        if self._expected:
            command.append("--no-scan")
        # Status 3 means that the snapshot was saved without some files.
        status = self.restic.messages(
            command + ["--cleanup-cache"] + sorted(os.listdir(".")), self._on_message, self._on_error,
            on_tick=mount.check if mount else None, accepted=(0, 3))
        if mount:
            mount.check()
            self.offline |= mount.offline
        if "snapshot_id" not in self.summary:
            raise Failure("restic exited without reporting the ID of the new backup")
        if status == 3 and not self.errors_count:
            raise Failure("restic could not read some files, but did not report which ones")
        self._added += self.summary["data_added"]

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
        # restic only warns about an attribute that it cannot read (internal/restic/node.go), and gives no cause.
        # Usually the file has just been replaced.
        attribute = re.search(r"can not obtain extended attribute \S+ for (.*):", line)
        if attribute:
            entry = (attribute[1], errno.ENOENT, "an extended attribute is unreadable")
        elif message and message.get("message_type") == "error" and message.get("during") != "scan":
            # Version 0.14 prints the fields of Go's error, if it has any, instead of its text.
            number = re.search(r'"Err":(\d+)', line)
            text = os.strerror(int(number[1])) if number else plain(line).rpartition(": ")[2]
            is_gone = text.lower() in (os.strerror(errno.ENOENT).lower(), os.strerror(errno.ESTALE).lower())
            entry = (message.get("item", ""), errno.ENOENT if is_gone else None, text)
        else:
            return
        error = (os.path.join(self.directory, entry[0]), *entry[1:])
        # Version 0.18 can report the same error twice.
        if error in self._reported:
            return
        self.errors_count += 1
        if len(self.errors) < ERRORS_KEPT:
            self.errors.append(error)
            self._reported.add(error)

    def take_vanished(self) -> set[str]:
        """Removes the errors of the files that clients deleted or replaced, and returns their paths."""
        listings: dict[str, set[str]] = {}

        def has_vanished(path: str, number: Optional[int]) -> bool:
            # restic's JSON replaces bytes that are not UTF-8, so such a name cannot be looked up.
            if not path.startswith(self.files + "/") or "\ufffd" in path:
                return False
            directory, name = os.path.split(path)
            try:
                if directory not in listings:
                    listings[directory] = set(os.listdir(directory))
            except OSError as error:
                return error.errno in evidence.GONE and has_vanished(directory, errno.ENOENT)
            return number == errno.ENOENT or name not in listings[directory]

        vanished = {path for path, number, _ in self.errors if has_vanished(path, number)}
        left = [error for error in self.errors if error[0] not in vanished]
        self.errors_count -= len(self.errors) - len(left)
        self.errors = left
        return vanished

    def counts(self) -> Json:
        own = [os.path.getsize(name) for name in os.listdir(".") if name != "files"]
        return {"files": self.summary["total_files_processed"] - len(own),
                "size": self.summary["total_bytes_processed"] - sum(own), "added": self._added}

    def judge(self, found: Json, missed: list[str]) -> bool:
        """Records the doubts. Returns true if another pass could remove them."""
        state = evidence.state_doubts(self.job.spec.get("evidence", {}), found, self.offline)
        absent = moved = 0
        if "names" in found and not missed:
            absent, moved = evidence.shortfall(self.restic, self.summary["snapshot_id"], found["names"])
        files = evidence.file_doubts(found, self.counts()["files"], missed, absent, moved)
        self.doubts, self._raw_link = state + files, found.get("rawLink")
        return bool(files) and found.get("isBusy", True) and not state and not self.errors_count

    def complete_live(self, excluded: list[str], sample: Sample, known: evidence.KnownNames) -> None:
        """Repeats the backup, without caches, while it misses files that clients have replaced or moved."""
        evidence.request(self.job)
        with Mount(self.job, self.files, is_writable=False, is_cached=False) as mount:
            end = now() + QUICK_SECONDS
            while True:
                sample.drop_changed()
                missed = self.take_vanished()
                found = evidence.receive(self.job)
                if found.get("isBusy", True):
                    missed |= known.absent_from(self.restic, self.summary["snapshot_id"], self._previous)
                still = evidence.existing(self.job, missed)
                mount.check()
                if not self.judge(found, still) or len(self._superseded) >= (QUICK_PASSES if now() < end else PASSES):
                    break
                known.add(still)
                self.save(excluded, mount)
                evidence.request(self.job)
        # If another job has locked the repository, these remain as incomplete backups, which a prune deletes.
        if self._superseded:
            with contextlib.suppress(ResticFailure):
                self.restic.run(["forget"] + self._superseded, lock_wait=0)

    @functools.cached_property
    def _earlier(self) -> list[Json]:
        return [backup for backup in catalog.read(self.restic)[0] if backup["tags"]["origin"] == self.origin]

    @property
    def _previous(self) -> Optional[str]:
        return next((backup["id"] for backup in reversed(self._earlier) if "receipt" in backup), None)

    def baseline(self) -> Json:
        """The totals that a drop is measured from. Removing a schedule or a target deletes them from the store."""
        spec = self.job.spec
        if "baseline" in spec and "expectedFiles" not in spec:
            try:
                return catalog.totals(self._earlier)
            except ResticFailure as failure:
                # An unreadable snapshot fails every prune, and must not prevent new backups.
                if failure.kind not in ("", "damaged"):
                    raise
        return spec.get("baseline", {})

    def finish(self, sample: Sample) -> Json:
        short, spec = self.summary["snapshot_id"][:8], self.job.spec
        if self.errors_count:
            names = ", ".join(path + (f" ({text})" if text else "") for path, _, text in self.errors[:3])
            raise Failure(
                f"{counted(self.errors_count, 'file')} could not be read, so backup {short} is incomplete"
                + (f": {names}" if names else "") + (", ..." if self.errors_count > 3 else ""),
                "check that a client can read those files")
        self.job.progress("recording the result", 99)
        counts = self.counts()
        saved = {"files": counts["files"], "size": counts["size"], "isFull": self._is_full}
        result: Json = {"saved": saved}
        text = (f"backup {short} has {counted(counts['files'], 'file')} ({size_text(counts['size'])}); "
                f"{size_text(counts['added'])} was added to the repository")
        # Even with --force, restic does not upload data that its index lists.
        is_damaged = "damage" in spec.get("target", {})
        if is_damaged:
            self.doubts.insert(0, "a drill found damage in the repository, whose data this backup may reuse")
        if self.doubts:
            doubts = [self.job.printable(doubt)[:DOUBT_LETTERS] for doubt in self.doubts[:DOUBTS_KEPT]]
            tags = catalog.doubt_tags(self.origin, self.run, doubts)
            text += "; the backup is doubtful and may be missing files: " + "; ".join(doubts)
            fix = "repair the repository, run glustercli backup drill," if is_damaged else "fix the cause"
            result["next"] = f"{fix} and back up again; to restore the doubtful backup, pass --id {short}"
        else:
            tags = {"origin": self.origin, "run": self.run}
            result["good"] = {**tags, "seconds": self.seconds, "files": counts["files"]}
            before = evidence.sharp_drop(self.baseline(), counts)
            if before:
                tags["drop"], saved["hasDropped"] = "sharp", True
                text += (f"; an earlier backup had {before}, so none will expire until you run glustercli backup "
                         f"prune {spec['target']['name']} --confirm-drop {spec['host']}")
        # Version 0.16.0 added `linktarget_raw` (doc/design.rst). Names are quoted, so every version keeps them.
        if self._raw_link and self.restic.version < (0, 16):
            text += ("; this version of restic may corrupt symbolic links whose targets are not UTF-8, such as "
                     f"{self._raw_link}, so install restic 0.16 or newer")
        with open(self.job.private + "/sample.json", "w", encoding="ascii") as file:
            json.dump(sample.files, file)
        # The receipt is a second older, so that restic's `latest` is the backup.
        self.restic.run(self._command(catalog.RECEIPT_HOST, self.seconds - 1, {**tags, **counts})
                        + ["--stdin", "--stdin-filename=sample.json"], stdin=file.name)
        return {"text": text, **result}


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
                      f"glustercli backup schedule delete {spec['name']} --target {job.spec['target']['name']}")
    # The name of every run begins with "gd2-".
    excluded = [f"/{STAGING_PREFIX}gd2-"]
    with Mount(job, backup.files, is_writable=False) as mount:
        space = os.statvfs(mount.path)
        with open("volume.json", "w", encoding="utf-8") as file:
            json.dump({**job.spec["definition"], "usedBytes": (space.f_blocks - space.f_bfree) * space.f_frsize},
                      file, indent=2, sort_keys=True)
        sample = Sample(mount.path, excluded)
        known = None if job.spec.get("takenSeconds") else evidence.KnownNames(backup.directory, excluded)
        if not known:
            # A snapshot does not change, so its bricks are examined while restic reads it.
            evidence.request(job)
        backup.save(excluded, mount)
    if known:
        backup.complete_live(excluded, sample, known)
    else:
        backup.judge(evidence.receive(job), [])
    return backup.finish(sample)
