"""The choice of the next active node."""
import os
import time
from typing import Callable

import host
from config import Config

# keepalived adds these to the node's priority, which is below 50. Less than -253 is the fault state.
# Pauses rank between failed and complete, so a node that has missed a volume's stop or start is outranked.
# A set of bricks without quorum ranks like a pause.
FAULT, HOLDER_BONUS, PAUSED_BONUS, COMPLETE_BONUS = -254, 20, 60, 100


class Election:
    """keepalived, which chooses the node that may take a free lease."""

    def __init__(self, name: str) -> None:
        self._unit, self._directory = f"gluster-gateway-vrrp@{name}", f"{host.RUN}/{name}/private"
        self._text, self._bonus, self._pid = "", 0, 0
        self.state = "STOP"
        self.problem = "keepalived is starting"
        os.mkfifo(self._directory + "/vrrp", 0o600)
        self.fifo = os.open(self._directory + "/vrrp", os.O_RDWR | os.O_NONBLOCK)
        self.set_bonus(FAULT)

    def set_bonus(self, bonus: int) -> None:
        if bonus != self._bonus:
            host.write(self._directory + "/priority", f"{bonus}\n")
            self._bonus = bonus

    def read(self) -> None:
        """Each line is like `INSTANCE "name" MASTER 100` (keepalived.conf(5), notify_fifo)."""
        for line in os.read(self.fifo, 65536).decode().splitlines():
            fields = line.split()
            # Other lines report events that are not states, such as MASTER_RX_LOWER_PRI.
            if len(fields) > 2 and fields[0] == "INSTANCE" and fields[2] in ("MASTER", "BACKUP", "FAULT", "STOP"):
                self.state = fields[2]

    def run(self, config: Callable[[], Config]) -> None:
        while True:
            text = config().files["keepalived.conf"]
            if text != self._text or not host.is_alive(self._pid):
                self.state, self.problem = "STOP", f"keepalived is not running; see journalctl -u {self._unit}"
                host.write(self._directory + "/keepalived.conf", text)
                self._text = text
                try:
                    host.run("systemctl", "restart", self._unit, timeout=30)
                    self._pid = int(host.run("systemctl", "show", "--property=MainPID", "--value", self._unit))
                except host.Failure:
                    time.sleep(3)
            else:
                self.problem = ""
            time.sleep(1)
