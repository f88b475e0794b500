"""The forced command of a geo-replication key: login.py GSYNCD

gsyncd restricts what the key may run. It allows rsync only under a process named sshd (gsyncd.c, invoke_rsync),
but OpenSSH 9.8 renamed that process to sshd-session. This script therefore validates rsync commands itself and
passes all other commands to gsyncd.
"""
import os
import re
import signal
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


def main() -> None:
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)
    command = os.environ.get("SSH_ORIGINAL_COMMAND", "").split()
    if command and os.path.basename(command[0]) == "rsync":
        if not is_allowed_rsync(command[1:]):
            sys.exit("cannot run rsync: this SSH key allows only geo-replication to a secondary volume")
        os.execvp("rsync", ["rsync", *command[1:]])
    os.execve(sys.argv[1], sys.argv[1:2], {**os.environ, "PYTHONPATH": os.path.dirname(__file__)})


main()
