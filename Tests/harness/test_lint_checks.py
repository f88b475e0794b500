"""lint-checks rejects each bad idiom, and accepts its replacement."""
import pathlib
import runpy
import unittest

problems = runpy.run_path(str(pathlib.Path(__file__).with_name("lint-checks")))["problems"]

PAIRS = [
    ("! cli doctor | grep X || fail x", "no_finding X || fail x"),
    ("cli_on 1 peer list | grep -q h2 &&\n fail x", "cli_on 1 peer list | grep -q h2 ||\n fail x"),
    ("cli volume info v >/dev/null 2>&1 && fail x", "exits 5 v cli volume info v"),
    ("on h1 glustercli ping 2>/dev/null && fail x", "error=$(on h1 glustercli ping 2>&1) && fail x"),
    ('[ -z "$(cli volume list)" ] || fail x', "no_output cli volume list || fail x"),
    ('[ "$(cli a)" = "$(cli b)" ] || fail x', 'alike "$(cli a)" "$(cli b)" || fail x'),
    ('[ "$(cli a)" != b ] || fail x', 'differ "$(cli a)" b || fail x'),
    ("! get | jq -e .a || fail x", "get | jq -e '.a | not' || fail x"),
    ("f() { cli a | grep b; }; f && fail x", "f() { cli a | grep b; }; f || fail x"),
    ("refused 6 busy cli a", "exits 6 busy cli a"),
    ("command -v zfs || exit 0", "command -v zfs || skip no zfs"),
    ("trap clean EXIT", "at_exit clean"),
    ("/usr/bin/jq .", "jq ."),
    ("refused() { true; }", "diagnose() { true; }"),
    ("! test -e a\necho", "f() {\n ! test -e a\n}"),
    ("get | jq -e .a", "get | jq -e .a || fail x"),
    ("wait_for 5 x f", "wait_for 5 x f # unchecked: the next line reports the state"),
]


class Lint(unittest.TestCase):
    def test_idioms(self):
        for bad, good in PAIRS:
            with self.subTest(bad):
                self.assertEqual([number for number, _ in problems(bad)], [1])
                self.assertEqual(list(problems(good)), [])


if __name__ == "__main__":
    unittest.main()
