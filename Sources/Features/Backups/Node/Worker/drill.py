"""Restores the sample of a backup, and compares it with the fingerprints in the backup's receipt."""
import hashlib
import json
import os
import shutil

import catalog
from job import Failure, Job, Json, Stopped, counted
from restic import Enough, Restic, ResticFailure, literal
from sample import HEAD_BYTES, fingerprint

CHECKED_DATA = "256M"


def drill(job: Job) -> Json:
    restic = Restic(job)
    # A drill must prove that the target is enough, so it starts with an empty cache.
    restic.cache = job.scratch + "/cache"
    try:
        return attempt(job, restic)
    except Failure as failure:
        # A drill takes no lock, so that it delays no backup. Another cluster may have been pruning.
        if isinstance(failure, Stopped) or (isinstance(failure, ResticFailure) and failure.kind not in ("", "damaged")):
            raise
    for name in ("cache", "restored"):
        shutil.rmtree(f"{job.scratch}/{name}", ignore_errors=True)
    return attempt(job, restic)


def attempt(job: Job, restic: Restic) -> Json:
    job.progress("restoring a sample")
    found = [backup for backup in catalog.read(restic)[0]
             if backup["tags"]["run"] == job.spec["backup"] and "receipt" in backup]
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
                "create a new backup, then test it with glustercli backup drill")
    text = f"restored and compared {counted(len(sample), 'file')} from backup {backup['id'][:8]}"
    if job.spec.get("isThorough"):
        job.progress("checking the repository", 50)
        restic.run(["check", "--no-lock", "--read-data-subset=" + CHECKED_DATA])
        text += ", and checked the repository"
    return {"text": text}


def head_digest(restic: Restic, snapshot: str, path: str) -> str:
    head = bytearray()

    def on_data(data: bytes) -> None:
        head.extend(data)
        if len(head) >= HEAD_BYTES:
            raise Enough

    restic.run(["dump", "--no-lock", snapshot, path], on_data)
    return hashlib.sha256(head[:HEAD_BYTES]).hexdigest()
