"""Tests a backup: restores its sample, reads a part of the repository, and looks for files that it omits."""
import hashlib
import json
import math
import os
import shutil
from typing import Callable, Optional, TypeVar

import catalog
import omissions
from job import Failure, Job, Json, Stopped, counted
from restic import Enough, Restic, ResticFailure, literal
from sample import HEAD_BYTES, fingerprint
from volume import Mount

# A pack has about 16 MiB.
PACKS_PER_PART, PARTS_MAX = 16, 32
WHOLE = {"number": 1, "count": 1}
Result = TypeVar("Result")


def drill(job: Job) -> Json:
    """BackupRecords+Drills.swift stores the report's `drill`."""
    restic = Restic(job)
    # A drill must prove that the target is enough, so it starts with an empty cache.
    restic.cache = job.scratch + "/cache"
    found: Json = {}
    # Damage that a restore finds can be in any part.
    suspect, checked = WHOLE, ""

    def check(percent: int) -> None:
        nonlocal suspect, checked
        if checked or not job.spec.get("isThorough"):
            return
        job.progress("checking the repository", percent)
        part = suspect = next_part(restic)
        # The first byte of a pack's ID selects its part (cmd/restic/cmd_check.go).
        subset = f"--read-data-subset={part['number']}/{part['count']}"
        retried(job, lambda: restic.run(["check", "--no-lock", subset]))
        found["passed"], suspect = part, WHOLE
        checked = f", and checked the repository (part {part['number']} of {part['count']})"

    try:
        # A repair may have deleted the last good backup, and no new one is good until the check passes.
        if "damage" in restic.target:
            check(0)
        backup, count = retried(job, lambda: restore_sample(job, restic))
        check(30)
        listed = compare_with_volume(job, restic, backup, found) if "mount" in job.spec else ""
    except Failure as failure:
        if isinstance(failure, ResticFailure) and failure.kind == "damaged":
            found["damaged"] = suspect
        return {"state": "failed", "text": failure.cause, "next": failure.advice, "drill": found}
    return {"text": f"restored and compared {counted(count, 'file')} from backup {backup['id'][:8]}{checked}{listed}",
            "drill": found}


def retried(job: Job, step: Callable[[], Result]) -> Result:
    """A drill takes no lock, so that it delays no backup. Another cluster may have been pruning."""
    try:
        return step()
    except Failure as failure:
        if isinstance(failure, Stopped) or (isinstance(failure, ResticFailure) and failure.kind not in ("", "damaged")):
            raise
    for name in ("cache", "restored"):
        shutil.rmtree(f"{job.scratch}/{name}", ignore_errors=True)
    return step()


def next_part(restic: Restic) -> Json:
    """The number of parts changes only between rounds, so that each round reads every pack."""
    if "damage" in restic.target:
        return restic.target["damage"]["part"]
    last: Optional[Json] = restic.target.get("checkedPart")
    if last and last["number"] < last["count"]:
        return {**last, "number": last["number"] + 1}
    lines: list[int] = []
    restic.run(["list", "packs", "--no-lock"], lambda data: lines.append(data.count(b"\n")))
    return {"number": 1, "count": max(1, min(PARTS_MAX, math.ceil(sum(lines) / PACKS_PER_PART)))}


def compare_with_volume(job: Job, restic: Restic, backup: Json, found: Json) -> str:
    """Returns a clause for the summary. The backup of an unavailable volume can still pass its drill."""
    job.progress("comparing the backup with the volume", 80)
    try:
        with Mount(job, job.private + "/volume", is_writable=False) as mount:
            listings = omissions.list_volume(job, mount.path)
    except (Failure, OSError) as error:
        job.check()
        cause = error.cause if isinstance(error, Failure) else error.strerror
        return f"; could not look for files that are missing from the backup ({cause})"
    saved = retried(job, lambda: omissions.saved_ctimes(restic, backup["id"], listings))
    paths = omissions.missing(listings, saved, backup["seconds"])
    if paths:
        # BackupStep+Bricks.swift checks their age on the bricks.
        good = {"run": backup["tags"]["run"], "origin": backup["tags"]["origin"], "seconds": backup["seconds"]}
        found["suspects"] = {"id": backup["id"][:8], "backup": good, "paths": omissions.some(paths)}
    return f"; found {counted(len(saved), 'path')} of the volume in the backup"


def restore_sample(job: Job, restic: Restic) -> tuple[Json, int]:
    """Returns the backup, and the number of files that match the fingerprints in its receipt."""
    job.progress("restoring a sample")
    found = [backup for backup in catalog.read(restic)[0]
             if backup["tags"]["run"] == job.spec.get("backup") and "receipt" in backup]
    if not found:
        raise Failure("the last good backup is no longer in the repository",
                      "create a new backup, then test it with glustercli backup drill")
    backup = found[0]
    sample: dict[str, Json] = json.loads(restic.output("dump", "--no-lock", backup["receipt"], "/sample.json"))
    small = [name for name, file in sample.items() if file["size"] <= HEAD_BYTES]
    place = job.scratch + "/restored"
    job.aliases.append((place + "/files", ""))
    restic.run(["restore", "--no-lock", backup["id"], "--target=" + place, "--include=/volume.json"]
               + ["--include=" + literal("/files" + name) for name in small])
    for name, expected in sample.items():
        if name in small:
            path = f"{place}/files{name}"
            actual = fingerprint(path) if os.path.isfile(path) else None
        else:
            actual = {**expected, "content": head_digest(restic, backup["id"], "/files" + name)}
        if actual != expected:
            differences = [key for key in expected if actual and actual[key] != expected[key]]
            raise Failure(
                f"{name} in backup {backup['id'][:8]} "
                + (f"does not match the original (different {', '.join(differences)})" if actual else "is missing"),
                "create a new backup with --full, then test it with glustercli backup drill")
    return backup, len(sample)


def head_digest(restic: Restic, snapshot: str, path: str) -> str:
    head = bytearray()

    def on_data(data: bytes) -> None:
        head.extend(data)
        if len(head) >= HEAD_BYTES:
            raise Enough

    restic.run(["dump", "--no-lock", snapshot, path], on_data)
    return hashlib.sha256(head[:HEAD_BYTES]).hexdigest()
