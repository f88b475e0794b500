"""The stored results of test steps, and what invalidates them."""
import functools
import hashlib
import json
import os
import subprocess
import time
from dataclasses import asdict, dataclass
from pathlib import Path

from suites import ROOT, Step, all_scripts

# A run with one of these variables tests something other than the default.
SETTINGS = ("SHORT", "CASES", "SEED", "COMMANDS", "ONLY_VOLUMES", "PART", "RELEASED")


@dataclass
class Result:
    # "passed", "failed" or "skipped".
    outcome: str = ""
    fingerprint: str = ""
    ended: float = 0
    seconds: float = 0


class Results:
    """Each step has its own file, so that several runs can share the directory."""

    def __init__(self, directory: Path) -> None:
        directory.mkdir(parents=True, exist_ok=True)
        self.directory = directory

    def file(self, step: Step, suffix: str) -> Path:
        return self.directory / (step.name.replace("/", "-").replace(" ", "+") + suffix)

    def of(self, step: Step) -> Result:
        try:
            return Result(**json.loads(self.file(step, ".json").read_text()))
        except (FileNotFoundError, TypeError, ValueError):
            return Result()

    def record(self, step: Step, outcome: str, fingerprint: str, seconds: float) -> None:
        self.file(step, ".json").write_text(json.dumps(asdict(Result(outcome, fingerprint, time.time(), seconds))))

    def due(self, steps: list[Step], fingerprints: dict[str, str], only_failed: bool) -> list[Step]:
        return [
            step for step in steps
            if self.of(step).outcome != "passed" or not only_failed and self.of(step).fingerprint != fingerprints[step.name]]

    def ordered(self, steps: list[Step], has_time_limit: bool) -> list[Step]:
        """With a time limit, the steps that have waited longest come first. Otherwise the slowest do, so that all jobs end together."""
        def key(step: Step) -> tuple[float, bool, float, bool]:
            result = self.of(step)
            return result.ended if has_time_limit else 0, not step.alone, -result.seconds, step.name.startswith("e2e/")
        return sorted(steps, key=key)


def inputs(step: Step, files: list[str]) -> list[str]:
    """Returns the files of the checkout that can change the step's result."""
    others = all_scripts() - set(step.scripts)

    def matters(path: str) -> bool:
        if path.startswith("docs/") and path.endswith((".md", ".png")) or "/" not in path and path.endswith(".md"):
            return step.reads_docs
        # A script sees Swift code only through the programs.
        return path not in others and not (step.scripts and path.endswith(".swift"))
    return list(filter(matters, files))


@functools.cache
def digest(path: Path) -> str:
    if not path.is_file():
        return ""
    with path.open("rb") as file:
        return hashlib.file_digest(file, "sha256").hexdigest()


def fingerprints(steps: list[Step]) -> dict[str, str]:
    """Returns a hash of each step's files, programs, settings and GlusterFS version."""
    listed = subprocess.check_output(["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"], cwd=ROOT, text=True)
    hashes = {path: digest(ROOT / path) for path in sorted(listed.split("\0"))}
    common = [subprocess.check_output(["glusterfs", "--version"], text=True), *(os.environ.get(name, "") for name in SETTINGS)]

    def fingerprint(step: Step) -> str:
        build = Path(step.environment.get("BIN", ROOT / ".build/debug"))
        programs = [path for path in sorted(build.glob("g*")) if not (step.scripts and path.suffix)]
        parts = [*common, *map(digest, programs), *(f"{path} {hashes[path]}" for path in inputs(step, list(hashes)))]
        return hashlib.sha256("\n".join(parts).encode()).hexdigest()
    return {step.name: fingerprint(step) for step in steps}
