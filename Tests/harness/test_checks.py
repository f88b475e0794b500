"""The harness's checks fail when they should."""
import os
import pathlib
import subprocess
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
PRELUDE = """. Tests/e2e/node.sh
answer() { echo "$2"; return "$1"; }
"""


def run(script):
    with tempfile.TemporaryDirectory() as directory:
        path = pathlib.Path(directory, "script")
        path.write_text(PRELUDE + script)
        return subprocess.run(["bash", path], cwd=ROOT, env={**os.environ, "E2E_DISK": directory},
                              stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=120)


class Checks(unittest.TestCase):
    def expect(self, status, *scripts):
        for script in scripts:
            with self.subTest(script):
                result = run(script)
                self.assertEqual(result.returncode, status, result)

    def ends(self, message, *scripts):
        for script in scripts:
            with self.subTest(script):
                result = run(script + "\nsay continued")
                self.assertEqual(result.returncode, 1, result)
                self.assertNotIn("continued", result.stdout)
                self.assertRegex(result.stderr, f"(?m)^FAILED: .*{message}")

    def test_jq_rejects_empty_input(self):
        self.expect(4, "false | jq -e .", "false | jq -r --arg a -n .", "jq -ce . <<<''", "jq -e . /dev/null",
                    "false | jq -es 'all'", "sh -c 'false | jq -e .'", "echo [] | jq -e '.[]'")

    def test_jq_keeps_its_results(self):
        self.expect(0, "jq -ne true", "echo [] | jq '.[]'", "jq -e . <(echo 1)", "jq -R .",
                    """echo '["a\\\\b", ""]' | jq -er '.[]' | cmp - <(printf '%s\\n' 'a\\b' '')""")
        self.expect(1, "echo false | jq -e .", "echo {} | jq -e .a")

    def test_fail_ends_the_script_from_any_subshell(self):
        self.ends("why", "fail why", "(fail why)", "fail why | cat", "x=$(fail why 2>&1)", "fail why & wait",
                  '[ "$(fail why)" = "$(echo)" ]', 'echo "$(fail why) $(echo)"', "cat <(fail why)",
                  "echo | while read; do fail why; done", 'for x in $(fail why) $(echo); do :; done',
                  'f() { local x=$(fail why); }; f', "wait_for 1 x true; (fail why)")
        self.expect(1, "fail why | cat", "isolated eval 'fail why | cat'", "(fail why); exit 0", "(fail why); skip no",
                    "at_exit true; (fail why); true", "bash -c '. Tests/e2e/node.sh; fail why'; true")

    def test_exit_code_sees_the_status(self):
        self.assertEqual(run("at_exit 'echo $?'; (fail why); true").stdout, "1\n")

    def test_killed_script_fails(self):
        self.assertNotEqual(run("kill $$; true").returncode, 0)

    def test_unknown_command_ends_the_script(self):
        self.ends("unknown command: absent", "absent", "! absent", "absent | cat", "f() { ! absent; }; wait_for 1 x f")

    def test_case_ends_alone(self):
        self.expect(0, "f() { fail why | cat; true; }; isolated f; [ $? = 1 ]", "isolated skip why; [ $? = 77 ]")

    def test_polling_repeats_a_failed_subshell(self):
        self.expect(0, "n=0; f() { n=$((n + 1)); (equal n 2 $n); }; wait_for 20 x f")

    def test_skip_prints_its_reason_last(self):
        result = run("say first; skip no tool")
        self.assertEqual((result.returncode, result.stdout.splitlines()[-1]), (77, "no tool"))

    def test_refusal_needs_its_reason_and_an_ordinary_status(self):
        self.expect(0, "refused busy answer 6 busy", "exits '[67]' busy answer 7 busy", "exits '@(1|125)' a answer 125 a",
                    "f() { answer 6 busy || fail why; }; refused busy f")
        self.ends("", *(f"refused busy answer {status} busy" for status in (0, 3, 124, 127, 139)),
                  "refused busy answer 7 unreachable", "refused busy answer 2 'Error: Unknown option --busy'",
                  "exits 6 busy answer 7 busy", "exits 6 busy answer 6 other")

    def test_output_of_a_failed_command_proves_nothing(self):
        self.ends("", "prints a answer 1 a", "omits a false", "omits a echo a")
        self.expect(1, "no_match a false", "no_match a echo a", "no_match '[' true", "no_output false", "no_output echo a",
                    "no_warning false", "alike '' ''", "differ a ''", "not true", "not answer 124 ''")
        self.expect(0, "prints a echo a", "omits a echo b", "no_output true", "no_warning echo a", "alike a a",
                    "differ a b", "not false")

    def test_volume_conditions_need_every_brick(self):
        def given(bricks, check):
            return f"cli() {{ echo '{bricks}'; }}; {check}"

        self.expect(0, given('[{"online": true}]', "online v && online v 1"),
                    given('[{"status": "Connected", "total-entries": 0}]', "is_healed v"))
        self.expect(1, given("[]", "online v"), given('[{"online": true}]', "online v 2"),
                    given("[]", "is_healed v"), given('[{"status": "Connected"}]', "is_healed v"))


if __name__ == "__main__":
    unittest.main()
