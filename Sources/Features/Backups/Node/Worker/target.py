"""Checks a target, and creates its repository."""
import base64
import hashlib
import json
import os
import re

from job import Failure, Job, Json
from restic import Restic, ResticFailure


def open_target(job: Job) -> Json:
    """`creation` is absent if the repository must exist, `dry-run` or `create`."""
    restic, creation = Restic(job), job.spec.get("creation")
    path = restic.location["path"]
    if restic.location["kind"] == "directory" and not os.path.isfile(path + "/config"):
        if not creation:
            raise Failure(f"{path} has no repository",
                          "all nodes that use this backup target must mount the same directory, for example over NFS"
                          if len(restic.target["nodes"]) > 1 else "check that its disk is mounted")
        check_new_directory(job, path)
    volume = None
    if restic.location["kind"] == "directory":
        volume = mounted_volume(path if os.path.exists(path) else os.path.dirname(os.path.realpath(path))) or None
    try:
        config, is_new = restic.output("cat", "config", "--no-lock"), False
    except ResticFailure as failure:
        if failure.kind != "missing" or not creation:
            raise
        if creation == "dry-run":
            return {"isNew": True, "volume": volume}
        restic.run(["init"])
        config, is_new = restic.output("cat", "config", "--no-lock"), True
    result = {"repository": json.loads(config)["id"], "isNew": is_new, "volume": volume}
    if restic.location["kind"] == "sftp":
        with open(restic.known_hosts, encoding="ascii") as file:
            keys = result["hostKeys"] = file.read()
        digest = base64.b64encode(hashlib.sha256(base64.b64decode(keys.split()[2])).digest())
        result["fingerprint"] = "SHA256:" + digest.decode().rstrip("=")
    return result


def check_new_directory(job: Job, path: str) -> None:
    real = os.path.realpath(path)
    existing = real if os.path.lexists(real) else os.path.dirname(real)
    if not os.path.isdir(existing):
        raise Failure(f"{existing} is not a directory", "check the path, and that its disk is mounted")
    for brick in job.node["bricks"]:
        if (real + "/").startswith(os.path.realpath(brick) + "/"):
            raise Failure(f"{path} is inside brick {brick}", "choose a directory on another disk")
    if existing == real and set(os.listdir(real)) - {"lost+found"}:
        raise Failure(f"{path} is not empty and is not a backup repository", "choose a new or empty directory")
    if os.stat(existing).st_dev == os.stat("/").st_dev and not job.spec.get("allowsRootDir"):
        raise Failure(f"{path} is on the root file system",
                      "mount the backup disk there, or add --allow-root-dir to use the directory anyway")


def mounted_volume(path: str) -> str:
    """Returns the name of the GlusterFS volume that contains `path`, or an empty string."""
    device = os.stat(path).st_dev
    with open("/proc/self/mountinfo", encoding="utf-8", errors="replace") as file:
        for line in file:
            found = re.search(r" - fuse\.glusterfs \S*:/?([\w-]+)", line)
            if found and line.split()[2] == f"{os.major(device)}:{os.minor(device)}":
                return found[1]
    return ""
