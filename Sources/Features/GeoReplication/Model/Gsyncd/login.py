"""The forced command of a geo-replication key: login.py GSYNCD

gsyncd restricts what the key may run. It allows rsync only under a process named sshd (gsyncd.c, invoke_rsync),
but OpenSSH 9.8 renamed that process to sshd-session. This script therefore validates rsync commands itself and
passes all other commands to gsyncd. It also refuses sessions to a volume that a failover has promoted.
"""
import os
import re
import signal
import subprocess
import sys
from pathlib import Path


def is_session_directory(target: str) -> bool:
    """Returns true if the target is the working directory of a gsyncd on the same SSH connection."""
    if not re.fullmatch("/proc/[0-9]+/cwd", target):
        return False
    process = Path(target).parent
    try:
        script = (process / "cmdline").read_bytes().split(b"\0")[1]
        is_sibling = f"\nPPid:\t{os.getppid()}\n".encode() in (process / "status").read_bytes()
        return is_sibling and script.endswith(b"/gsyncd.py")
    except (OSError, IndexError):
        return False


def is_allowed_rsync(arguments: list[str]) -> bool:
    if len(arguments) < 3:
        return False
    *options, dot, target = arguments
    return (
        options[0] == "--server" and all(option.startswith("-") for option in options)
        and dot == "." and is_session_directory(target))


def volume_id(name: str) -> str:
    """Returns an empty string if the ID is unknown."""
    remote = ["--remote-host=localhost"] if os.geteuid() else []
    try:
        info = subprocess.check_output(
            ["gluster", *remote, "volume", "info", name], stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
            env={**os.environ, "PATH": "/usr/local/sbin:/usr/sbin:/usr/bin"}, timeout=10, errors="replace")
    except (OSError, subprocess.SubprocessError):
        return ""
    found = re.search(r"^Volume ID: (\S+)", info, re.MULTILINE)
    return found[1] if found else ""


def is_promoted(name: str) -> bool:
    """Returns true from the failover until the failback, or until a new key is accepted for the volume."""
    try:
        keys = (Path.home() / ".ssh/authorized_keys").read_text(errors="replace")
    except FileNotFoundError:
        return False
    promoted = dict(re.findall(r"^#gd2-promoted (\S+) (\S+)$", keys, re.MULTILINE))
    for accepted in re.findall(r"^command=.* gd2-copy-(\S+)$", keys, re.MULTILINE):
        promoted.pop(accepted, None)
    if not promoted:
        return False
    # The volume may have been renamed or replaced, so its name at the failover is only a fallback.
    current = volume_id(name)
    return current in promoted if current else name in promoted.values()


def main() -> None:
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)
    command = os.environ.get("SSH_ORIGINAL_COMMAND", "").split()
    if command and os.path.basename(command[0]) == "rsync":
        if not is_allowed_rsync(command[1:]):
            sys.exit("cannot run rsync: this SSH key allows only geo-replication to a secondary volume")
        os.execvp("rsync", ["rsync", *command[1:]])
    if command[1:2] == ["secondary"]:
        volume = next((word.rpartition("::")[2] for word in command if "::" in word), "")
        if is_promoted(volume):
            sys.exit(f"cannot replicate to volume {volume}: a failover has made it the primary; run a failback first")
    os.execve(sys.argv[1], sys.argv[1:2], {**os.environ, "PYTHONPATH": os.path.dirname(__file__), "PYTHONUTF8": "1"})


main()
