"""Returns paused exports to the servers when their volumes have started."""
from typing import Callable

from config import Config

# How long the servers wait for a started volume.
VOLUME_SECONDS = 30
# How long they may then take to load its exports, before the exports count as failed.
LOAD_SECONDS = 20


class Resumption:
    """gd2-brickd resumes an export before the bricks run.

    Ganesha would fail to load the export then, and the export would count as failed.
    """

    def __init__(self, config: Config, now: Callable[[], float]) -> None:
        # The configuration for the servers.
        self.config = config
        self._latest, self._now = config, now
        # For each export that is resuming, the time at which its pause ended.
        self._since: dict[int, float] = {}

    @property
    def pending(self) -> set[int]:
        """The IDs of the exports that are no longer paused, and have neither worked nor timed out since."""
        return set(self._since)

    def advance(self, config: Config, connected: set[str], working: set[int]) -> None:
        """`connected` has the names of volumes, and `working` the IDs of exports."""
        now = self._now()
        volumes = {export["id"]: export["volume"] for export in config.exports}
        self._since.update(dict.fromkeys(config.resumed_since(self._latest), now))
        self._latest = config
        self._since = {number: since for number, since in self._since.items()
                       if number in volumes and number not in working and now - since < VOLUME_SECONDS + LOAD_SECONDS}
        if all(volumes[number] in connected or now - since >= VOLUME_SECONDS for number, since in self._since.items()):
            self.config = config
