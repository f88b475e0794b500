"""Backs up and prunes at bad moments, and compares every complete backup with the model."""
import collections
import datetime
import itertools
import random
import subprocess
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import repository
from session import DISK, attempt, must, query, run, say, violation, wait_for
from volumes import Volume

Backup = collections.namedtuple("Backup", "began ended id")
# restic reads a directory's files in alphabetical order, so the large files leave time to replace a listed document.
# There are more documents than gd2 samples for its drill, because those stay in the page cache.
LARGE, DOCUMENTS = [f"large{number}" for number in range(4)], [f"text{number}" for number in range(40)]


class Backups:
    def __init__(self, volumes):
        self.volumes, self.totals = {volume.name: volume for volume in volumes}, collections.Counter()
        self._destination, self._seen = Volume("restored"), set()
        # Each volume's newest backup that is complete and matches the model.
        self._good = {}
        must("backup", "target", "add", "disk", repository.PATH, "--credentials", DISK / "credentials", "--allow-root-dir")
        repository.use_cheap_key()
        for volume in volumes:
            for name in DOCUMENTS:
                volume.model.save(volume.root, name)
            must("backup", "schedule", volume.name, "--every", "1w", "--keep-last", "1", "--drill-every", "never")
            self._back_up(volume, "idle")

    def while_idle(self, volume):
        volume.edit()
        self._back_up(volume, "idle")

    def while_saving(self, volume):
        for name in LARGE:
            volume.model.save(volume.root, name, lines=400_000)
        # If the client stops after restic's first pass, gd2 can complete the backup with another pass.
        stops_early, before = random.choice([True, False]), repository.snapshots()

        def save(command):
            for name in itertools.cycle(DOCUMENTS):
                if command.done() or stops_early and repository.snapshots() - before:
                    return
                volume.model.save(volume.root, name)
                time.sleep(0.005)

        self._back_up(volume, "renames", save)
        for name in LARGE:
            volume.model.delete(volume.root, name)

    def while_set_is_down(self, volume):
        volume.edit()
        bricks, delay = random.choice(volume.sets), random.uniform(0, 2)

        def fail(_):
            time.sleep(delay)
            volume.take_down(bricks)

        self._back_up(volume, "set-down", fail)
        volume.bring_up(bricks)

    def while_replica_is_stale(self, volume):
        # An earlier change that has not healed would cause a split brain.
        volume.wait_until_healed()
        stale, current = random.sample(random.choice(volume.sets), 2)
        volume.take_down([stale])
        volume.add_files(4)
        volume.take_down([current])
        volume.bring_up([stale])
        self._back_up(volume, "stale-replica")
        self.prune()
        volume.bring_up([current])

    def while_migrating(self, volume):
        volume.edit()
        with volume.migration():
            self._back_up(volume, "migration")

    def prune(self):
        attempt("backup", "prune", "disk")
        self._check()

    def restore(self, volume):
        self._wait_for_jobs()
        self._check()
        if not (backup := self._good.get(volume.name)):
            return
        run("rm", "-rf", *self._destination.root.iterdir())
        result = attempt("backup", "restore", "disk", volume.name, "--id", backup.id, "--to", "restored", "--overwrite")
        self._destination.remount()
        if result.returncode:
            violation("restore-failed", result.stderr)
        elif wrong := volume.model.differences(self._destination.root, backup.began, backup.ended):
            violation("restore-wrong", f"{backup.id} of {volume.name}: {wrong}")

    def finish(self):
        """Without this check, a program that marks no backup as complete would pass."""
        for volume in self.volumes.values():
            volume.wait_until_healed()
            if wrong := volume.model.differences(volume.root):
                violation("volume-wrong", f"{volume.name}: {wrong}")
            self._wait_for_jobs()
            before = self._good.get(volume.name)
            self._back_up(volume, "idle")
            if self._good.get(volume.name) in (None, before):
                violation("no-complete-backup", f"{volume.name} is healthy and idle")

    def _wait_for_jobs(self):
        wait_for("the scheduled jobs", lambda: all(
            job.get("ended") for job in query("job", "list") if job["operation"].startswith("backup")))

    def _back_up(self, volume, situation, disturb=lambda command: None):
        began = time.time()
        with ThreadPoolExecutor() as threads:
            command = threads.submit(attempt, "backup", "create", volume.name)
            disturb(command)
        if command.result().returncode:
            self.totals[f"{situation} failed"] += 1
        self._check(command.result().stdout + command.result().stderr, situation, began)

    def _check(self, output="", situation="", began=0):
        """Checks new backups and retention. A backup that is not named in the command's output is from a schedule."""
        listed = self._list()
        for backup in listed.values():
            if (backup["id"], backup["complete"]) in self._seen:
                continue
            self._seen.add((backup["id"], backup["complete"]))
            listed_time = datetime.datetime.fromisoformat(backup["time"]).timestamp()
            label, start = (situation, began) if backup["id"] in output else ("other", listed_time)
            self.totals[f"{label} {'complete' if backup['complete'] else 'incomplete'}"] += 1
            if backup["complete"]:
                self._compare(self.volumes[backup["volume"]], Backup(start, time.time(), backup["id"]), label)
            else:
                say(f"backup {backup['id']} is incomplete: {backup.get('doubts', [])}")
        for name, backup in list(self._good.items()):
            if backup.id not in listed:
                del self._good[name]
                violation("last-good-backup-expired", f"{backup.id} of {name}")

    def _list(self):
        return {backup["id"]: backup for backup in query("backup", "list", "disk")}

    def _compare(self, volume, backup, situation):
        with tempfile.TemporaryDirectory(dir=DISK) as directory:
            try:
                repository.restic("restore", backup.id, "--target", directory)
            except subprocess.CalledProcessError:
                # A scheduled prune may have deleted the backup, or repacked its data.
                self._wait_for_jobs()
                if backup.id not in self._list():
                    return
                repository.restic("restore", backup.id, "--target", directory)
            wrong = volume.model.differences(Path(directory, "files"), backup.began, backup.ended)
        if wrong:
            violation(f"complete-backup-wrong/{situation}", f"{backup.id} of {volume.name}: {wrong}")
        else:
            self._good[volume.name] = max(backup, self._good.get(volume.name, backup))
