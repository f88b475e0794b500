"""The backups in a repository, and their retention.

restic saves a snapshot even if it could not read some files, and does not record that in it. Changing its tags needs an
exclusive lock. So a complete backup is followed by a receipt: a second, tiny snapshot with the same `run=` tag.
A doubtful backup gets a note instead, whose tags differ so that an older gd2 cannot mistake it for a receipt.
"""
import datetime
import json
import re
import time
import urllib.parse
from typing import Optional

from job import Failure, Job, Json, counted
from restic import Restic, ResticFailure

# No volume can have these names.
RECEIPT_HOST, STORE_HOST = "gd2.receipts", "gd2.store"
LISTED_MAX = 10_000
# How far ahead the clock of the node that made a backup may be.
SKEW_SECONDS = 300
PERIODS = {"hourly": "%Y-%m-%d %H", "daily": "%Y-%m-%d", "weekly": "%G-%V", "monthly": "%Y-%m", "yearly": "%Y"}


def read(restic: Restic) -> tuple[list[Json], list[Json]]:
    """Returns gd2's backups, oldest first, and the receipts whose backups are gone."""
    parts: list[bytes] = []
    errors: list[str] = []
    restic.run(["snapshots", "--json", "--no-lock", "--tag=gd2"], parts.append, errors.append)
    # restic skips a snapshot that it cannot load, and still succeeds (cmd/restic/find.go).
    if any(re.search(r"could not load snapshot|Ignoring ", line) for line in errors):
        raise ResticFailure(errors, restic.target["name"], "a restic snapshot in the repository is unreadable")
    return pair(json.loads(b"".join(parts)) or [])


def doubt_tags(origin: str, run: str, doubts: list[str]) -> dict[str, str]:
    """The tags of a note. restic splits tags at commas."""
    return {"doubted-origin": origin, "doubted-run": run, "doubts": urllib.parse.quote("\n".join(doubts), safe=" /:")}


def pair(snapshots: list[Json]) -> tuple[list[Json], list[Json]]:
    backups, receipts = [], {}
    for snapshot in snapshots:
        tags = dict(tag.split("=", 1) for tag in snapshot.get("tags", []) if "=" in tag)
        if "doubts" in tags:
            tags = {key.replace("doubted-", ""): value for key, value in tags.items()}
        if "run" not in tags or "origin" not in tags:
            continue
        moment = datetime.datetime.strptime(re.sub(r"\.\d+", "", snapshot["time"]), "%Y-%m-%dT%H:%M:%S%z")
        entry = {"id": snapshot["id"], "host": snapshot.get("hostname", ""), "seconds": int(moment.timestamp()),
                 "tags": tags}
        if entry["host"] == RECEIPT_HOST:
            receipts[tags["run"]] = entry
        else:
            backups.append(entry)
    for backup in backups:
        receipt = receipts.get(backup["tags"]["run"])
        if receipt:
            tags = backup["tags"] = {**receipt["tags"], **backup["tags"]}
            if "doubts" in tags:
                backup.update(note=receipt["id"], doubts=urllib.parse.unquote(tags.pop("doubts")).split("\n"))
            else:
                backup["receipt"] = receipt["id"]
    runs = {backup["tags"]["run"] for backup in backups}
    backups.sort(key=lambda backup: (backup["seconds"], backup["id"]))
    return backups, [receipt for run, receipt in receipts.items() if run not in runs]


def totals(backups: list[Json]) -> Json:
    """The most files and bytes in the last complete backup and the doubtful ones after it."""
    last = max((index for index, backup in enumerate(backups) if "receipt" in backup), default=0)
    return {key: max((int(backup["tags"].get(key, 0)) for backup in backups[last:]), default=0)
            for key in ("files", "size")}


def list_backups(job: Job) -> Json:
    host, origin = job.spec.get("host"), job.spec.get("origin")
    backups = read(Restic(job))[0]
    if host or origin:
        # A renamed volume has backups under several names.
        origins = {origin} | {backup["tags"]["origin"] for backup in backups if backup["host"] == host}
        backups = [backup for backup in backups if backup["tags"]["origin"] in origins]
    policies = job.spec.get("policies")
    if policies:
        backups = [backup for policy in policies for backup in expiring(backups, policy, time.time() + SKEW_SECONDS)]
    if len(backups) > LISTED_MAX:
        raise Failure(f"there are too many backups to list (more than {LISTED_MAX:,})",
                      'specify a volume, or run "restic snapshots" to list all backups')
    return {"expiring" if policies else "backups": backups}


def selected(backups: list[Json], keep: dict[str, int]) -> set[str]:
    """The IDs that the counts select, as in `restic forget`. The newest backup is always among them."""
    newest_first = backups[::-1]
    kept = {backup["id"] for backup in newest_first[:max(1, keep.get("last", 0))]}
    for period, form in PERIODS.items():
        newest: dict[str, str] = {}
        for backup in newest_first:
            newest.setdefault(time.strftime(form, time.gmtime(backup["seconds"])), backup["id"])
        kept.update(list(newest.values())[:keep.get(period, 0)])
    return kept


def newer_keep(backups: list[Json], policy: Json, seconds: float) -> Optional[dict[str, int]]:
    """Returns the counts of a newer policy that keeps a backup which this policy would delete. No counts keep all.

    Each backup has its policy in a tag. If one that is newer than this policy has another, the store was restored.
    """
    for backup in reversed(backups):
        tags = backup["tags"]
        if tags["origin"] != policy["origin"] or "keep" not in tags:
            continue
        keep = {period: int(count) for period, count in re.findall(r"([a-z]+):(\d+)", tags["keep"])}
        if keep != policy["keep"] and policy.get("confirmedSeconds", seconds) < backup["seconds"] <= seconds:
            agreed = {old["id"] for old in unselected(backups, {**policy, "keep": keep}, seconds)} if keep else set()
            return keep if any(old["id"] not in agreed for old in unselected(backups, policy, seconds)) else None
    return None


def expired(backups: list[Json], policy: Json, seconds: float) -> list[Json]:
    """A policy that is held deletes nothing, so that the backups with the newer policy's tag remain."""
    return unselected(backups, policy, seconds) if newer_keep(backups, policy, seconds) is None else []


def unconfirmed_drop(backups: list[Json], policy: Json) -> Optional[int]:
    """Returns the time of the last backup that was much smaller than an earlier one, unless a user has confirmed it."""
    return max((backup["seconds"] for backup in backups
                if backup["tags"]["origin"] == policy["origin"] and "drop" in backup["tags"]
                and backup["seconds"] > policy.get("confirmedDropSeconds", 0)), default=None)


def retained(backups: list[Json], keep: dict[str, int]) -> set[str]:
    """Applies the counts separately to the complete backups, and to the doubtful and the failed ones after them."""
    complete = [backup for backup in backups if "receipt" in backup]
    later = [backup for backup in backups if "receipt" not in backup
             and (not complete or backup["seconds"] >= complete[-1]["seconds"])]
    doubtful = [backup for backup in later if "note" in backup]
    # A newer doubtful backup may be missing more.
    largest = {max(reversed(doubtful), key=lambda backup: int(backup["tags"].get(key, 0)))["id"]
               for key in ("files", "size") if doubtful}
    return selected(complete, keep) | selected(later, keep) | selected(doubtful, keep) | largest


def unselected(backups: list[Json], policy: Json, seconds: float) -> list[Json]:
    """Returns the backups of the policy's volume that it does not keep.

    An incomplete backup never displaces a complete one. Neither does a backup from the future, whose clock was wrong.
    An operator may not prune, so an operator's backup displaces only those of operators.
    """
    own = [backup for backup in backups if backup["tags"]["origin"] == policy["origin"] and backup["seconds"] <= seconds]
    regular = [backup for backup in own if backup["tags"].get("by") != "operator"]
    kept = retained(own, policy["keep"]) | retained(regular, policy["keep"])
    drop = unconfirmed_drop(own, policy)
    if drop:
        kept |= {backup["id"] for backup in own if "receipt" in backup or backup["seconds"] <= drop}
    return [backup for backup in own if backup["id"] not in kept and backup["tags"]["run"] != policy.get("lastGood")]


def expiring(backups: list[Json], policy: Json, seconds: float) -> list[Json]:
    """Predicts what a prune deletes: now, or after another backup if the policy has `nextSeconds`."""
    if "nextSeconds" not in policy:
        return expired(backups, policy, seconds)
    due = policy["nextSeconds"]
    coming = {"id": "next", "receipt": "next", "seconds": due, "tags": {"origin": policy["origin"], "run": "next"}}
    ordered = sorted(backups + [coming], key=lambda backup: backup["seconds"])
    return expired(ordered, {**policy, "lastGood": "next"}, max(seconds, due))


def prune(job: Job) -> Json:
    restic = Restic(job)
    restic.remove_dead_locks()
    job.progress("deleting old backups")
    backups, orphans = read(restic)
    policies = job.spec["policies"]
    seconds = time.time() + SKEW_SECONDS
    old = [backup for policy in policies for backup in expired(backups, policy, seconds)]
    held = {policy["origin"]: keep for policy in policies if (keep := newer_keep(backups, policy, seconds)) is not None}
    note = "; kept backups that a newer retention selects (see glustercli doctor)" if held else ""
    drops = {policy["origin"]: drop for policy in policies if (drop := unconfirmed_drop(backups, policy))}
    note += "; kept the backups of a volume that has shrunk sharply (see glustercli doctor)" if drops else ""
    origins = {policy["origin"] for policy in policies}
    # Each receipt follows its backup, so an interruption leaves no kept backup without a receipt.
    ids = [backup["id"] for backup in old] + [backup[key] for backup in old for key in ("receipt", "note") if key in backup]
    ids += [receipt["id"] for receipt in orphans if receipt["tags"]["origin"] in origins]
    for start in range(0, len(ids), 1000):
        restic.run(["forget"] + ids[start:start + 1000], lock_wait=60)
    text = f"deleted {counted(len(old), 'backup')}"
    if not job.spec.get("isThorough"):
        return {"text": text + note, "held": held, "drops": drops}
    job.progress("freeing space", 50)
    try:
        output = prune_data(restic, [])
    except ResticFailure as failure:
        if failure.kind != "full":
            raise
        # Repacking needs free space.
        output = prune_data(restic, ["--max-repack-size=0"])
    freed = re.search(r"total prune:.* / (.*)", output)
    return {"text": text + (f" and freed {freed[1].strip()}" if freed else "") + note, "held": held, "drops": drops}


def prune_data(restic: Restic, options: list[str]) -> str:
    lines = bytearray()

    def on_data(data: bytes) -> None:
        lines.extend(data if len(lines) < 1 << 20 else b"")

    restic.run(["prune"] + options, on_data, lock_wait=60)
    return lines.decode("utf-8", "replace")
