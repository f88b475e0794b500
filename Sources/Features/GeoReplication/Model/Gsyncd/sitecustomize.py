"""Workarounds for gsyncd in GlusterFS 11.1."""
import configparser
import logging
import subprocess
from typing import Any

# gsyncdconfig.py calls readfp, which Python 3.12 removed.
if not hasattr(configparser.RawConfigParser, "readfp"):
    setattr(configparser.RawConfigParser, "readfp", configparser.RawConfigParser.read_file)


def log_failure(child: Any) -> None:
    logging.error("%s exited with status %s", " ".join(child.args), child.returncode)
    chunks = (chunk.decode(errors="replace") if isinstance(chunk, bytes) else chunk for chunk in child.elines)
    for line in "".join(chunks).splitlines():
        logging.error("%s> %s", child.args[0], line)


def patch_subclass(subclass: Any) -> None:
    if hasattr(subclass, "errlog"):
        subclass.errlog = log_failure


# Popen.errlog in syncdutils.py mixes bytes and str, so it raises TypeError instead of logging why ssh or rsync failed.
setattr(subprocess.Popen, "__init_subclass__", classmethod(patch_subclass))
