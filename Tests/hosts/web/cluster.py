"""Runs commands on the hosts of Tests/hosts/web.sh."""
import json
import os
import shlex
import subprocess
import time

PATIENCE = int(os.environ.get("PATIENCE", 4))
NET = os.environ.get("NETPFX", "198.51.100")


def attempt(script, host="h1"):
    return subprocess.run(["Tests/hosts/boot", "exec", host, "bash", "-c", script], text=True, capture_output=True,
                          stdin=subprocess.DEVNULL, timeout=60 * PATIENCE)


def run(script, host="h1"):
    result = attempt(script, host)
    assert result.returncode == 0, f"{script}: {result.stdout}{result.stderr}"
    return result.stdout.strip()


def cli(arguments):
    return run(f"glustercli --yes {arguments}")


def api(path):
    return json.loads(run(f"curl -sf --unix-socket /run/gd2/rest.sock {shlex.quote('http://x/v1/' + path)}"))


def until(what, condition, seconds=30):
    end = time.monotonic() + seconds * PATIENCE
    while not (result := condition()):
        assert time.monotonic() < end, f"timed out waiting for {what}"
        time.sleep(0.25)
    return result


def mount(volume, host="h1"):
    run(f"mkdir -p /mnt/{volume}; mountpoint -q /mnt/{volume} || mount -t glusterfs {host}:/{volume} /mnt/{volume}", host)
    return f"/mnt/{volume}"


def healed(volume):
    cli(f"volume heal {volume}")
    cli(f"wait volume {volume} --for healed --timeout {50 * PATIENCE}")


def remove(volume):
    attempt(f"umount -l /mnt/{volume}; glustercli --yes volume stop {volume}")
    cli(f"volume delete {volume}")


def kill_brick(volume, index):
    """Stops a brick's process as a failing disk would, and returns its node and path."""
    brick = api(f"volumes/{volume}/bricks")[index]
    host, path = api(f"peers/{brick['info']['peer-id']}")["name"], brick["info"]["path"]
    run(f"kill -STOP {brick['pid']}; mv {path} {path}.lost; kill -9 {brick['pid']}", host)
    return host, path
