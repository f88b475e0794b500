"""Samba."""
import json
import os
import re
import signal
from typing import Any, Optional

import host
import probes
from config import Config
from servers import Server


class Samba(Server):
    protocol, title, port = "smb", "Samba", 445
    # What is wrong with the administrator's file. The running server is not affected yet.
    warning = ""
    _checked = 0

    def files(self, config: Config) -> list[Optional[str]]:
        return [config.files.get(name) for name in ("smb.conf", "smbpasswd", "passwd", "group")]

    def prepare(self, config: Config) -> None:
        os.makedirs(f"{host.SAMBA_STATE}/{self.gateway}", 0o700, exist_ok=True)
        self._write(config)
        # The SIDs of users derive from the server's, which would otherwise be random on each node.
        if "sid" in config.files:
            self._tool("net", "setlocalsid", config.files["sid"])

    def _write(self, config: Config) -> None:
        # The unit mounts these two files over those in /etc, so the accounts exist only for smbd.
        for name in ("passwd", "group"):
            own = config.files[name].splitlines()
            names = {line.split(":")[0] for line in own}
            others = [line for line in host.read("/etc/" + name).splitlines() if line.split(":")[0] not in names]
            host.write(f"{self.directory}/{name}", "\n".join(own + others) + "\n", 0o644, in_place=True)
        host.write(self.directory + "/private/smbpasswd", config.files["smbpasswd"])
        host.write(self.directory + "/private/smb.conf", config.files["smb.conf"])
        # A share's list of modules replaces the global list, which the administrator may have changed.
        modules = [name for name in self._modules() if name != "shadow_copy2"] + ["shadow_copy2"]
        line = "vfs objects = " + " ".join(modules)
        text = re.sub(r"(?m)^vfs objects = .*shadow_copy2$", lambda _: line, config.files["smb.conf"])
        host.write(self.directory + "/smb.conf", text, 0o644)

    def _modules(self) -> list[str]:
        """Returns the global VFS modules. Raises Failure if smbd would reject the configuration."""
        return host.run("testparm", "--suppress-prompt", "--skip-logic-checks", "--parameter-name=vfs objects",
                        self.directory + "/private/smb.conf").replace(",", " ").split()

    def request(self, address: str, config: Config) -> dict[int, str]:
        probes.smb(address, self.port)
        return {}

    def supervise(self, config: Config) -> None:
        path = f"{host.SETTINGS}/{self.gateway}.smb.conf"
        changed = os.stat(path).st_ctime_ns if os.path.exists(path) else 0
        if changed != self._checked:
            self._checked, self.warning = changed, ""
            try:
                self._modules()
            except host.Failure as error:
                self.warning = f"{path} is invalid ({error})"

    def reload(self, config: Config) -> None:
        assert self.applied
        self._write(config)
        self._tool("smbcontrol", "smbd", "reload-config")
        self.probe(config)
        self._close({old["name"] for number, old in self.applied.exports_for("smb").items() if number in config.paused})
        # smbd checks access only when a client connects, so disconnect those whose share or user has changed.
        new = config.exports_for("smb")
        shares = {old["name"] for number, old in self.applied.exports_for("smb").items() if new.get(number) != old}
        uids = set()
        for name, column in (("smbpasswd", 1), ("passwd", 2)):
            changed = set(self.applied.files[name].splitlines()) - set(config.files[name].splitlines())
            uids |= {int(line.split(":")[column]) for line in changed}
        if not shares and not uids:
            return
        status = self._status()
        connections = [tree for tree in status["tcons"].values() if tree["service"] in shares]
        connections += [session for session in status["sessions"].values() if session["uid"] in uids]
        for pid in {int(connection["server_id"]["pid"]) for connection in connections}:
            try:
                if os.getpgid(pid) == self.pid:
                    os.kill(pid, signal.SIGTERM)
                    if not host.wait_until(lambda: not host.is_alive(pid), 5):
                        os.kill(pid, signal.SIGKILL)
            except ProcessLookupError:
                pass

    def probe(self, config: Config) -> set[int]:
        self._tool("smbcontrol", str(self.pid), "ping")
        return set(config.exports_for("smb"))

    def uses(self, volume: str) -> bool:
        return self.applied is not None and volume in self.applied.volumes

    def _close(self, shares: set[str]) -> None:
        """Closes the shares but not their clients' connections, which may carry other shares."""
        def in_use() -> set[str]:
            return shares & {tree["service"] for tree in self._status()["tcons"].values()}

        if not shares:
            return
        for share in in_use():
            self._tool("smbcontrol", "smbd", "close-share", share)
        host.wait_until(lambda: not in_use(), 3, 0.2)
        # A process keeps the definition of a share that was in use during the last reload.
        self._tool("smbcontrol", "smbd", "reload-config")

    def _status(self) -> Any:
        return json.loads(self._tool("smbstatus", "--json", "--numeric"))

    def _tool(self, program: str, *arguments: str) -> str:
        return host.run(program, f"--configfile={self.directory}/smb.conf", *arguments, timeout=15)
