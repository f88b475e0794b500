"""Tests which steps Tests/run selects, and how it counts their results."""
import contextlib
import io
import math
import tempfile
import unittest
from pathlib import Path

from execution import run
from results import Results, inputs
from suites import Step, all_scripts, shard, steps_of


def exiting(status):
    return Step(f"exit/{status}", ["sh", "-c", f"echo reason; exit {status}"])


class RunnerTests(unittest.TestCase):
    def setUp(self):
        self.results = Results(Path(self.enterContext(tempfile.TemporaryDirectory())))
        self.enterContext(contextlib.redirect_stdout(io.StringIO()))
        self.steps = {step.name: step for suite in ("all", "soak") for step in steps_of(suite, "/release")}

    def test_only_a_pass_on_the_same_code_is_not_repeated(self):
        steps = [exiting(0), exiting(1), exiting(77)]
        old, new = ({step.name: code for step in steps} for code in "ab")
        summary = run(steps, self.results, old, 2, math.inf)
        self.assertEqual((summary.passed, len(summary.failures), summary.skips), (1, 1, ["reason"]))
        self.assertEqual(self.results.due(steps, old, False), steps[1:])
        self.assertEqual(self.results.due(steps, new, False), steps)
        self.assertEqual(self.results.due(steps, new, True), steps[1:])

    def test_no_step_starts_after_the_limit(self):
        summary = run([exiting(0)], self.results, {}, 1, 0)
        self.assertEqual((summary.passed, summary.not_started), (0, 1))

    def test_a_limited_run_begins_with_the_longest_wait(self):
        recent, old, never = map(exiting, range(3))
        self.results.record(old, "passed", "", 1)
        self.results.record(recent, "failed", "", 9)
        self.assertEqual(self.results.ordered([recent, old, never], True), [never, old, recent])
        self.assertEqual(self.results.ordered([never, old, recent], False), [recent, old, never])

    def test_shards_cover_every_script_once(self):
        names = [step.name for number in (1, 2, 3) for step in shard(list(self.steps.values()), number, 3)]
        self.assertCountEqual([f"Tests/{name}.sh" for name in names if "/" in name], all_scripts())

    def test_docs_and_other_scripts_do_not_invalidate_a_result(self):
        used = ["Tests/soak/careless.sh", "Tests/e2e/careless.sh", "Tests/e2e/node.sh", "units/gd2.target"]
        unused = ["README.md", "docs/operators/grow.md", "Tests/e2e/quota.sh"]
        self.assertEqual(inputs(self.steps["soak/careless"], used + unused), used)
        self.assertEqual(inputs(self.steps["unit"], ["Package.swift"] + unused), ["Package.swift"])

    def test_fail_points_get_a_debug_build(self):
        self.assertTrue(self.steps["soak/crash-steps"].environment["BIN"].endswith("/debug"))
        self.assertEqual(self.steps["e2e/quota"].environment["BIN"], "/release")
