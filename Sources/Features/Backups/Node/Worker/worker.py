"""Runs restic for gd2-brickd, which may neither mount nor connect to other hosts.

    worker.py DIRECTORY

DIRECTORY has spec.json (BackupCalls.swift), which is deleted at once because it contains secrets. The progress and the
result go to report.json (BackupReport). The worker has its own mount namespace, so its mounts end with it.
"""
import os
import shutil
import sys
import traceback

import backup
import catalog
import drill
import restore
import store
import target
from job import Failure, Job, Json

OPERATIONS = {"open": target.open_target, "list": catalog.list_backups, "voters": store.voters,
              "backup": backup.back_up, "inspect": restore.inspect, "restore": restore.restore,
              "clean": restore.clean, "drill": drill.drill, "prune": catalog.prune}


def main(directory: str) -> None:
    os.umask(0o077)
    # A path can have 2,048 components.
    sys.setrecursionlimit(10_000)
    job = Job(directory)
    result: Json
    try:
        job.begin()
        result = {"state": "done", **OPERATIONS[job.spec["operation"]](job)}
    except Failure as failure:
        result = {"state": "failed", "text": failure.cause, "next": failure.advice, "command": failure.command}
    except OSError as error:
        place = f"{error.filename}: " if error.filename else ""
        result = {"state": "failed", "text": f"{place}{error.strerror or error}"}
    except Exception as error:
        place = traceback.extract_tb(error.__traceback__)[-1]
        result = {"state": "failed", "text": f"{type(error).__name__} in {place.name}, line {place.lineno}",
                  "next": "report this as a bug in gd2"}
    job.clean_up()
    shutil.rmtree(job.scratch, ignore_errors=True)
    job.report(result)


main(sys.argv[1])
