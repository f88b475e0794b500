"""A claim in the pool, as Kubernetes or Docker uses it. A call that fails raises `Failure`."""
import json
from pathlib import Path

import csi_pb2
import grpc
from google.protobuf import json_format

from model import Model
from session import PATIENCE, record, run

CAPABILITY = {"mount": {}, "access": {"mode": "MULTI_NODE_MULTI_WRITER"}}
CHANNEL = grpc.insecure_channel("unix:/run/csi.sock")
METHODS = {method.name: method for service in csi_pb2.DESCRIPTOR.services_by_name.values() for method in service.methods}


class Failure(Exception):
    pass


class Missing(Failure):
    """The caller concludes from this response that the claim does not exist."""


class CSIClaim:
    plugin = "csi"

    def __init__(self, name):
        self.name, self.model, self._handle = name, Model(), None

    def create(self):
        handle = self._call("CreateVolume", name=self.name, capacity_range={"required_bytes": 10 << 20},
                            capabilities=[CAPABILITY], parameters={"pool": "pool"}).volume.volume_id
        if self._handle not in (None, handle):
            raise Missing(f"{self._handle} was replaced with {handle}")
        self._handle = handle

    def get(self):
        self._call("ControllerGetVolume", volume_id=self._handle)

    def find_in_list(self):
        if self._handle not in [entry.volume.volume_id for entry in self._call("ListVolumes").entries]:
            raise Missing("not listed")

    def mount(self):
        self._call("NodePublishVolume", volume_id=self._handle, target_path=f"/run/pods/{self.name}", capability=CAPABILITY)
        return Path("/run/pods", self.name)

    def unmount(self):
        self._call("NodeUnpublishVolume", volume_id=self._handle, path=f"/run/pods/{self.name}")

    def delete(self):
        self._call("DeleteVolume", volume_id=self._handle)

    def _call(self, verb, **fields):
        method = METHODS[verb]
        request, response = (getattr(csi_pb2, message.name) for message in (method.input_type, method.output_type))
        call = CHANNEL.unary_unary(f"/{method.containing_service.full_name}/{verb}", request.SerializeToString, response.FromString)
        try:
            result = call(json_format.ParseDict(fields, request()), timeout=60 * PATIENCE)
        except grpc.RpcError as error:
            record(f"{verb} {self.name}", False, f"{error.code().name} {error.details()}")
            raise (Missing if error.code() == grpc.StatusCode.NOT_FOUND else Failure)(error.details()) from None
        record(f"{verb} {self.name}", True, "")
        return result


class DockerClaim:
    plugin = "docker"

    def __init__(self, name):
        self.name, self.model = name, Model()

    def create(self):
        self._call("Create", Opts={"pool": "pool", "size": "10M"})

    def get(self):
        try:
            self._call("Get")
        except Failure as error:
            # After any error, Docker starts the container on a new local volume.
            raise Missing(error) from None

    def find_in_list(self):
        if self.name not in [volume["Name"] for volume in self._call("List")["Volumes"]]:
            raise Missing("not listed")

    def mount(self, host="a"):
        return Path(self._call("Mount", host, ID="container")["Mountpoint"])

    def unmount(self):
        self._call("Unmount", ID="container")

    def delete(self):
        self._call("Remove")

    def _call(self, verb, host="a", **fields):
        response = json.loads(run("curl", "-sS", "--unix-socket", f"/run/docker-{host}.sock", f"http://x/VolumeDriver.{verb}",
                                  "-d", json.dumps({"Name": self.name, **fields})))
        error = response.get("Err", "")
        record(f"{verb} {self.name} on {host}", not error, error)
        if error:
            raise (Missing if "no such volume" in error else Failure)(error)
        return response
