"""A volume with a client, and the faults and migrations that hide its files."""
import contextlib
import os
import random
import signal
from pathlib import Path

from model import Model
from session import attempt, cli, must, query, run, say, wait_for


def on_node(bricks):
    return ["localhost:" + brick for brick in bricks]


class Volume:
    def __init__(self, name, sets=1, replicas=1, disk="/run/bricks"):
        self.name, self.root, self.model = name, Path("/run/mnt", name), Model()
        self._prefix, self._serial, self._replicas, self._down = f"{disk}/{name}", 0, replicas, []
        self.sets = [self._new_set() for _ in range(sets)]
        layout = ["replica", str(replicas)] if replicas > 1 else []
        must("volume", "create", name, *layout, *on_node(sum(self.sets, [])), "force")
        if layout:
            must("volume", "set", name, "cluster.quorum-type", "none", "cluster.heal-timeout", "5")
        must("volume", "start", name)
        self.root.mkdir(parents=True)
        self._mount()

    def remount(self):
        """A new client has no cache, and does not wait 3 s to reconnect."""
        run("umount", self.root)
        self._mount()

    def add_files(self, count):
        for _ in range(count):
            self.model.save(self.root, f"d{random.randrange(3)}/f{len(self.model.history)}")

    def edit(self):
        self.add_files(2)
        deleted, *saved = random.sample(self.model.names(), 4)
        self.model.delete(self.root, deleted)
        for name in saved:
            self.model.save(self.root, name)

    def take_down(self, bricks):
        for brick in bricks:
            say(f"{brick} goes down")
            pid = self._status()[brick]["pid"]
            assert pid > 1, f"{brick} is not running"
            # A running brick would report its files as missing. The empty directory prevents a restart.
            os.kill(pid, signal.SIGSTOP)
            run("mount", "-t", "tmpfs", "-o", "ro", "none", brick)
            os.kill(pid, signal.SIGKILL)
            self._down.append(brick)

    def bring_up(self, bricks):
        for brick in bricks:
            say(f"{brick} returns")
            run("umount", "-l", brick)
            self._down.remove(brick)
        attempt("volume", "start", self.name, "force")
        wait_for(bricks, lambda: all(state.get("online") or path in self._down for path, state in self._status().items()))
        if not self._down:
            self.remount()

    def wait_until_healed(self):
        def is_healed():
            return all(brick.get("total-entries") == 0 for brick in query("volume", "heal", self.name, "info"))

        if self._replicas > 1 and not is_healed():
            cli("volume", "heal", self.name)
            wait_for(f"the heal of {self.name}", is_healed)

    @contextlib.contextmanager
    def migration(self):
        """Moves files to a new set, or away from an old one, during the block."""
        self.wait_until_healed()
        leaving = random.choice(self.sets) if len(self.sets) * self._replicas > 2 else []
        if not leaving:
            self.sets.append(self._new_set())
            must("volume", "add-brick", self.name, *on_node(self.sets[-1]), "force")
        command = ["volume", "remove-brick" if leaving else "rebalance", self.name, *on_node(leaving)]
        wait_for("the start of the migration", lambda: attempt(*command, "start").returncode == 0)
        yield
        wait_for("the end of the migration", lambda: query(*command, "status")["state"] in ("completed", "failed"))
        if leaving and attempt(*command, "commit").returncode == 0:
            self.sets.remove(leaving)
        elif leaving:
            must(*command, "stop")
        self.remount()

    def _new_set(self):
        self._serial += 1
        return [f"{self._prefix}-{self._serial}-{replica}" for replica in range(self._replicas)]

    def _status(self):
        return {brick["info"]["path"]: brick for brick in query("volume", "status", self.name)}

    def _mount(self):
        run("glusterfs", "-s", "localhost", "--volfile-id", self.name, self.root)
        wait_for(f"the client of {self.name}", lambda: {True} == {
            "connected = 1" in path.read_text() for path in self.root.glob(".meta/graphs/active/*-client-*/private")})
