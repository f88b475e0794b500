"""Runs test steps in parallel."""
import os
import signal
import subprocess
import time
from dataclasses import dataclass, field
from pathlib import Path

from results import Results
from suites import Step

LOG_LINES = 400
# The exit status of a step that cannot run on this machine. Its last line gives the reason.
SKIPPED = 77
IDLE_SECONDS = 4
IDLE_SHARE = 0.25


@dataclass
class Summary:
    passed: int = 0
    failures: list[str] = field(default_factory=list)
    skips: list[str] = field(default_factory=list)
    not_started: int = 0


def cause(lines: list[str]) -> str:
    """Returns the first failure in a log and the last error of glustercli before it. CI may keep only the end of the output."""
    for number, line in enumerate(lines):
        if line.startswith("FAILED: "):
            errors = [earlier for earlier in lines[:number] if earlier.startswith("glustercli: ")]
            return line + "".join(f"\n    last error: {error}" for error in errors[-1:])
    return "see its output above"


def report(step: Step, status: int, seconds: float, lines: list[str], summary: Summary) -> str:
    """Prints a step's result, adds it to the summary, and returns the outcome."""
    if status == SKIPPED and lines:
        summary.skips.append(lines[-1])
        return "skipped"
    print(f"{'FAILED' if status else 'ok':6} {step.name} ({seconds:.0f} s)", flush=True)
    if status:
        print("\n".join(lines[-LOG_LINES:]), flush=True)
        summary.failures.append(f"{step.name}: {cause(lines)}")
        return "failed"
    if " " in step.name:
        print(*(f"    {line}" for line in lines if line.startswith("ok ")), sep="\n", flush=True)
    summary.passed += 1
    return "passed"


class IdleMeter:
    """Detects that the running steps are waiting for timeouts rather than for a CPU."""

    def __init__(self) -> None:
        self.restart()

    def restart(self) -> None:
        self.began, self.ticks = time.monotonic(), self.read()

    @staticmethod
    def read() -> tuple[int, int]:
        """Returns the idle and total time of all CPUs (proc_stat(5))."""
        fields = [int(field) for field in Path("/proc/stat").read_text().split()[1:9]]
        return fields[3], sum(fields)

    def has_room(self) -> bool:
        if time.monotonic() < self.began + IDLE_SECONDS:
            return False
        idle, total = self.ticks
        self.restart()
        return self.ticks[0] - idle > IDLE_SHARE * (self.ticks[1] - total)


def run(
    steps: list[Step], results: Results, fingerprints: dict[str, str], jobs: int, limit_seconds: float, extra_jobs: int = 0
) -> Summary:
    """Runs the steps in order. No step starts after the limit. An extra job starts only on an idle machine."""
    meter = IdleMeter()
    waiting, summary, end = list(steps), Summary(), time.monotonic() + limit_seconds
    running: dict[int, tuple[Step, subprocess.Popen[bytes], float]] = {}
    try:
        while True:
            while waiting and time.monotonic() < end and not (
                running and (waiting[0].alone or any(step.alone for step, _, _ in running.values()))
            ) and (len(running) < jobs or meter.has_room() and len(running) < jobs + extra_jobs):
                meter.restart()
                step = waiting.pop(0)
                with results.file(step, ".log").open("wb") as output:
                    child = subprocess.Popen(
                        step.command, stdin=subprocess.DEVNULL, stdout=output, stderr=output,
                        env={**os.environ, **step.environment}, start_new_session=True)
                running[child.pid] = (step, child, time.monotonic())
            if not running:
                summary.not_started = len(waiting)
                return summary
            ended = os.waitid(os.P_ALL, 0, os.WEXITED | os.WNOWAIT | os.WNOHANG)
            if ended is None:
                time.sleep(0.1)
                continue
            step, child, began = running.pop(ended.si_pid)
            log, seconds = results.file(step, ".log"), time.monotonic() - began
            outcome = report(step, child.wait(), seconds, log.read_text(errors="replace").splitlines(), summary)
            results.record(step, outcome, fingerprints.get(step.name, ""), seconds)
            if outcome != "failed":
                log.unlink()
    finally:
        # The runners remove their namespaces, hosts and directories on SIGTERM.
        for pid in running:
            os.killpg(pid, signal.SIGTERM)
        for step, child, _ in running.values():
            child.wait()
            results.file(step, ".log").unlink()
