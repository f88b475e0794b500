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
    # The IDs of the exports whose volumes are stopped. They are in neither `exports` nor `files`.
    paused: set[int]
    # The IDs of all NFS exports, paused or not.
    nfs: set[int]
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
        fields["nfs"] = {export["id"] for export in fields["exports"] + fields.get("paused", []) if export["nfs"]}
        fields["paused"] = {export["id"] for export in fields.get("paused", [])}
        return Config(**{key: fields[key] for key in Config.__dataclass_fields__})

    @property
    def volumes(self) -> set[str]:
        return {export["volume"] for export in self.exports}

    def resumed_since(self, earlier: "Config") -> set[int]:
        return earlier.paused & {export["id"] for export in self.exports}

    def exports_for(self, protocol: str) -> dict[int, Export]:
        return {export["id"]: export for export in self.exports if export[protocol]}
