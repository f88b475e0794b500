"""The configuration that gd2-brickd writes (GatewayBundle.swift)."""
import json
from dataclasses import dataclass, field
from typing import Any

import host

Export = dict[str, Any]


@dataclass(frozen=True)
class Config:
    id: str
    revision: int
    node: str
    # In order of preference.
    nodes: list[str]
    # Changes when the address should move to the first node.
    moves: int
    address: str
    interface: str
    exports: list[Export]
    files: dict[str, str] = field(repr=False)

    @staticmethod
    def path(name: str) -> str:
        return f"{host.BRICKD_STATE}/gateways/{name}/config.json"

    @staticmethod
    def load(name: str) -> "Config":
        fields = json.loads(host.read(Config.path(name)))
        for export in fields["exports"]:
            # The JSON form of a VolumePath.
            export["path"] = export["path"]["description"]
        return Config(**{key: fields[key] for key in Config.__dataclass_fields__})

    def exports_for(self, protocol: str) -> dict[int, Export]:
        return {export["id"]: export for export in self.exports if export[protocol]}
