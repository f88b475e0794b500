"""The store's snapshots, which only gd2-store can take. The worker uses the REST API on this node."""
import http.client
import json
import os
import socket
from typing import Any

from job import OPEN_DIRECTORY, Failure, Job, Json, bind

SOCKET = "/run/gd2/rest.sock"


def request(method: str, path: str) -> Any:
    connection = http.client.HTTPConnection("localhost")
    connection.sock = socket.socket(socket.AF_UNIX)
    connection.sock.settimeout(70)
    try:
        connection.sock.connect(SOCKET)
        connection.request(method, path)
        response = connection.getresponse()
        body = json.load(response)
    except (OSError, ValueError, http.client.HTTPException) as error:
        raise Failure(f"gd2-rest is not responding on {SOCKET} ({error})", "check systemctl status gd2-rest") from error
    finally:
        connection.close()
    if response.status >= 300:
        raise Failure(body["errors"][0]["message"])
    return body


def cluster() -> Json:
    return request("GET", "/v1/cluster")


def voters(_: Job) -> Json:
    info = cluster()
    if "external" in info:
        raise Failure("the cluster uses an external etcd, which gd2 does not back up", "use etcdctl snapshot save")
    return {"voters": info.get("quorum", {}).get("voters", [])}


def save_snapshot(directory: str) -> None:
    """Takes a snapshot, and makes it appear in `directory`."""
    path = request("POST", "/v1/cluster/snapshots")["path"]
    place = f"{directory}/{os.path.basename(path)}"
    open(place, "xb").close()
    descriptor = os.open(path, os.O_RDONLY | os.O_NOFOLLOW)
    bind(descriptor, place)
    os.close(descriptor)


def open_snapshots() -> tuple[int, str]:
    """Opens the directory in which gd2-store looks for its snapshots."""
    known = request("GET", "/v1/cluster/snapshots") or [request("POST", "/v1/cluster/snapshots")]
    path = os.path.dirname(known[0]["path"])
    return os.open(path, OPEN_DIRECTORY), path
