"""A client for gd2-rest's socket, and measurement helpers."""
import http.client, json, os, socket, time

class API(http.client.HTTPConnection):
    def __init__(self, path="/run/gd2/rest.sock"):
        super().__init__("x", timeout=120)
        self.path = path

    def connect(self):
        self.sock = socket.socket(socket.AF_UNIX)
        # With a timeout, connect fails at once if the backlog is full (connect(2), EAGAIN).
        self.sock.connect(self.path)
        self.sock.settimeout(self.timeout)

    def call(self, method, path, body=None):
        """Returns the response and the latency in milliseconds."""
        began = time.monotonic()
        try:
            self.request(method, "/v1" + path, None if body is None else json.dumps(body))
            answer = self.getresponse()
            text = answer.read()
        except (OSError, http.client.HTTPException):
            self.close()
            raise
        if answer.status >= 300:
            raise OSError(f"{method} {path}: {answer.status} {text.decode()}")
        took = (time.monotonic() - began) * 1000
        return json.loads(text or "null"), took

    def create(self, name):
        brick = {"peerid": "localhost", "path": f"/run/bricks/{name}"}
        return self.call("POST", "/volumes", {"name": name, "force": True, "subvols": [{"type": "distribute", "bricks": [brick]}]})[1]

def quantile(values, share):
    return sorted(values)[min(len(values) - 1, int(len(values) * share))] if values else float("nan")

def spread(values):
    return f"{quantile(values, .5):6.1f} / {quantile(values, .99):6.1f}"

def megabytes(pid, field="VmRSS"):
    return next(int(line.split()[1]) for line in open(f"/proc/{pid}/status") if line.startswith(field)) // 1024

def cpu_seconds(pid):
    fields = open(f"/proc/{pid}/stat").read().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")
