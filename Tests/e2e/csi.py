"""Makes the same calls as GlusterD2's CSI drivers, and relies on the same responses (gluster-csi-driver at e16ae33,
controllerserver.go). Kubernetes may repeat any call, so each is made twice.

Usage: csi.py HOST VERB ARGS...; the verbs are the functions of class `CSI`. Prints the source for a node to mount."""
import base64, hashlib, hmac, json, sys, time, urllib.error, urllib.request

OWNER = {"VolumeOwner": "org.gluster.glusterfs"}
SECRET = open("/var/lib/gd2/rest/auth", "rb").read()


class Refused(Exception):
    def __init__(self, status, message):
        super().__init__(f"{status}: {message}")
        self.status, self.message = status, message


def call(method, path, status, body=None):
    """Like GlusterD2's client, treats only the expected status as success."""
    def part(data): return base64.urlsafe_b64encode(data).rstrip(b"=")
    qsh = hashlib.sha256(f"{method}&{path.split('?')[0]}".encode()).hexdigest()
    claims = {"iss": "glustercli", "iat": int(time.time()), "exp": int(time.time()) + 120, "qsh": qsh}
    token = part(b'{"alg":"HS256","typ":"JWT"}') + b"." + part(json.dumps(claims).encode())
    token += b"." + part(hmac.new(SECRET, token, "sha256").digest())
    request = urllib.request.Request(
        f"http://{sys.argv[1]}:24007{path}", None if body is None else json.dumps(body).encode(), method=method,
        headers={"Authorization": "bearer " + token.decode(), "User-Agent": "Go-http-client/1.1", "Content-Type": "application/json"})
    try:
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as answer:
            assert answer.status == status, f"{method} {path}: status {answer.status}, not {status}"
            return json.loads(answer.read() or "null")
    except urllib.error.HTTPError as error:
        raise Refused(error.code, "".join(each["message"] for each in json.load(error)["errors"])) from None


def unless(harmless, *words):
    """Returns None if the call fails with one of these statuses or messages."""
    try:
        return call(*words)
    except Refused as refusal:
        if refusal.status not in harmless and refusal.message not in harmless:
            raise


def server():
    return call("GET", "/v1/peers", 200)[0]["peer-addresses"][-1].split(":")[0]


class CSI:
    def create(name, size, provisioner, replicas, source=None):
        """`source`: a snapshot, or a thin arbiter."""
        volume = unless([404], "GET", f"/v1/volumes/{name}", 200)
        if volume:
            assert volume["metadata"] == OWNER and volume["capacity"] == int(size), volume
        elif source and ":" not in source:
            if call("GET", f"/v1/snapshots/{source}", 200)["snapinfo"]["state"] != "Started":
                call("POST", f"/v1/snapshots/{source}/activate", 200, {"force": True})
            call("POST", f"/v1/snapshots/{source}/clone", 201, {"clonename": name})
        else:
            options = {"options": {"replicate.thin-arbiter": source}, "allow-advanced-options": True} if source else {}
            call("POST", "/v1/volumes", 201, {
                "name": name, "subvols": None, "size": int(size), "replica": int(replicas), "provisioner": provisioner,
                "metadata": OWNER, **options})
        call("POST", f"/v1/volumes/{name}/start", 200, {"force-start-bricks": True})
        assert {each["name"]: each.get("capacity") for each in call("GET", "/v1/volumes", 200)}[name] == int(size)
        return f"{server()}:{name}"

    def delete(name):
        unless([404, "volume already stopped"], "POST", f"/v1/volumes/{name}/stop", 200)
        unless([404], "DELETE", f"/v1/volumes/{name}", 204)

    def snapshot(name, volume):
        found = unless([404], "GET", f"/v1/snapshots/{name}", 200)
        if not found:
            found = call("POST", "/v1/snapshots", 201, {"volname": volume, "snapname": name, "force": True})
            call("POST", f"/v1/snapshots/{name}/activate", 200, {"force": True})
        assert (found["parentname"], found["snapinfo"]["name"]) == (volume, name) and "T" in found["created-at"], found
        assert found["snapinfo"]["capacity"] == call("GET", f"/v1/volumes/{volume}", 200)["capacity"], found
        listed = call("GET", f"/v1/snapshots?volume={volume}", 200)
        assert name in [snap["snapinfo"]["name"] for each in listed for snap in each["snaps"]], listed

    def unsnapshot(name):
        unless([404, "snapshot is already deactivated"], "POST", f"/v1/snapshots/{name}/deactivate", 200)
        unless([404], "DELETE", f"/v1/snapshots/{name}", 204)

    def block(name, size, replicas, hosting_size):
        made = call("POST", "/v1/blockvolumes/virtblock", 201, {
            "hostingvolume": "", "name": name, "size": int(size), "hostvolreplicacnt": int(replicas), "hostvolsize": int(hosting_size)})
        assert call("GET", f"/v1/blockvolumes/virtblock/{name}", 200)["size"] == int(size)
        assert name in [each["name"] for each in call("GET", "/v1/blockvolumes/virtblock", 200)]
        return f"{server()}:{made['hostingvolume']}"

    def unblock(name):
        unless([404], "DELETE", f"/v1/blockvolumes/virtblock/{name}", 204)


first, second = (getattr(CSI, sys.argv[2])(*sys.argv[3:]) for _ in range(2))
assert first == second, (first, second)
print(first or "done")
