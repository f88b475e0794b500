"""transcript ignores only what differs between runs, and rewrites only the sample."""
import pathlib
import runpy
import types
import unittest

transcript = types.SimpleNamespace(**runpy.run_path(str(pathlib.Path(__file__).with_name("transcript"))))

PAGE = ["## One", "", "    $ first", "    old", "    h2$ second", "    start ...", "", "Text", "## Two", "    $ third"]


class TranscriptTests(unittest.TestCase):
    def test_a_section_ends_at_the_next_heading(self):
        self.assertEqual([step.command for step in transcript.steps(PAGE, "One")], ["$ first", "h2$ second"])

    def test_comparison(self):
        for sample, output, expected in [
            ("backup cebbfbe2 has 6 B", "note: x\nbackup 259855a4  has 1.5 KiB", True),
            ("last: 4 s ago", "last: 1 min 2 s ago", True),
            ("a\n...\nd ...", "a\nb\nc\nd e", True),
            ("last: 4 s ago", "last: never", False),
            ("3 nodes up", "2 nodes up", False),
            ("unreachable: h3", "unreachable: h2", False),
            ("a ...", "a b\nc", False),
            ("", "warning: x", False),
            ("a", "", False),
        ]:
            with self.subTest(sample=sample, output=output):
                self.assertEqual(transcript.matches(sample.splitlines(), transcript.shown(output)), expected)

    def test_a_rewrite_keeps_a_shortened_sample_that_matches(self):
        first, second = transcript.steps(PAGE, "One")
        self.assertEqual(transcript.rewritten(PAGE, first, ["a", "b"]), PAGE[:3] + ["    a", "    b"] + PAGE[4:])
        self.assertEqual(transcript.rewritten(PAGE, second, ["start here"]), PAGE)
        self.assertEqual(transcript.rewritten(PAGE, second, ["other"])[5], "    other")
