"""Types into bash, zsh and fish on a terminal, presses Tab, and checks what the command line becomes."""
import os
import pexpect

GENERATE = "glustercli --generate-completion-script"
SHELLS = {
    "bash --norc": f"source <({GENERATE} bash)",
    "zsh -f": f"bindkey -e; autoload compinit; compinit -uD; source <({GENERATE} zsh)",
    "fish --no-config": f"{GENERATE} fish | source",
}
CASES = [("volume sto", "p"), ("volume stop ph", "otos"), ("volume set photos network.ping-t", "imeout"),
         ("volume set photos cluster.quorum-type fi", "xed")]


def completed(shell, typed):
    # Ctrl-A goes to the start of the line, so that it is printed and not run.
    shell.send(f"glustercli {typed}\t\x01printf '%s,' \x05 end\r")
    shell.expect(r"glustercli,(\S*),end,")
    return shell.match[1].replace(",", " ")


for command, setup in SHELLS.items():
    shell = pexpect.spawn(command, env={**os.environ, "TERM": "xterm", "HOME": "/run"}, encoding="utf-8",
                          timeout=240, dimensions=(50, 200))
    shell.sendline(f"{setup}; printf '%s-%s' is ready")
    shell.expect("is-ready")
    for typed, rest in CASES:
        # On a busy machine, glustercli offers no completions rather than making the user wait.
        assert any(completed(shell, typed) == typed + rest for _ in range(10)), f"{command}: {completed(shell, typed)}"
        print(f"{command}: {typed}<Tab>{rest}")
    shell.close(force=True)
