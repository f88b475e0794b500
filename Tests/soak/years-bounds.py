"""Prints the resources that a host of years.sh uses, and fails if one exceeds its bound.

The bounds do not depend on the number of events, except for the logs, which logrotate would limit on a real host.
"""
import json
import os
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

# The anonymous memory in MiB, and the open descriptors.
DAEMONS = {
    "gd2-store": (40, 60), "gd2-etcd": (150, 70), "gd2-rest": (60, 70), "gd2-pmap": (30, 100),
    "gd2-brickd": (40, 70), "gd2-links": (15, 30), "gluster-gateway@office": (30, 25),
}
PLUGINS = {"gd2-docker": (20, 40), "gd2-csi": (20, 40)}
PKI = "/var/lib/gd2/store/pki"


def output(*command: str) -> str:
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout


def mebibytes(directory: str) -> int:
    # du fails if a file disappears, but still prints the total.
    return int(subprocess.run(["du", "-sm", directory], capture_output=True, text=True).stdout.split()[0])


def etcd(*arguments: str) -> str:
    return output("etcdctl", "--endpoints=https://127.0.0.1:2379", f"--cacert={PKI}/client-ca.pem", f"--cert={PKI}/client.pem",
                  f"--key={PKI}/client.key", "--command-timeout=30s", "--dial-timeout=30s", "-w", "json", *arguments)


def measurements(host: str) -> Iterator[tuple[str, int, int]]:
    """Yields each name, value and bound."""
    for unit, (memory, descriptors) in (DAEMONS | (PLUGINS if host == "h1" else {})).items():
        process = Path("/proc", output("systemctl", "show", "-P", "MainPID", unit).strip())
        if not process.exists():
            sys.exit(f"{unit} is not running on {host}")
        status = dict(line.split(":", 1) for line in (process / "status").read_text().splitlines())
        name = unit.split("-")[1].split("@")[0]
        yield f"{name}-MiB", int(status["RssAnon"].split()[0]) >> 10, memory
        yield f"{name}-fds", len(os.listdir(process / "fd")), descriptors
    yield "processes", sum(map(str.isdecimal, os.listdir("/proc"))), 100
    yield "mounts", len(Path("/proc/1/mounts").read_text().splitlines()), 80
    yield "subvolumes", len(output("btrfs", "subvolume", "list", "/data/disk").splitlines()), 12
    minutes = int(output("ps", "-o", "etimes=", "1")) // 60
    yield "log-MiB", mebibytes("/var/log/glusterfs"), 50 + minutes
    yield "log-files", sum(len(files) for _, _, files in os.walk("/var/log/glusterfs")), 1000
    yield "journal-lines", output("journalctl", "-qo", "cat", "-u", "gd2-*", "-u", "gluster-gateway*").count("\n"), 5000 + 500 * minutes
    yield "state-MiB", mebibytes("/var/lib/gd2"), 1000
    yield "database-MiB", json.loads(etcd("endpoint", "status"))[0]["Status"]["dbSize"] >> 20, 64
    yield "keys", json.loads(etcd("get", "", "--prefix", "--keys-only", "--limit=1"))["count"], 5000


if __name__ == "__main__":
    node = os.uname().nodename
    found = list(measurements(node))
    print(f"{node} uses", *(f"{name}={value}" for name, value, _ in found))
    sys.exit("\n".join(f"{name} is {value}, but its bound is {bound}" for name, value, bound in found if value > bound) or 0)
