#!/usr/bin/env python3
"""A plugin for gd2 that counts events by name: GET /v1/plugins/tally/counts."""
import collections, contextlib, http.client, http.server, json, os, socket, socketserver, threading, time

SOCKET = "/run/gd2/plugins/tally.sock"
counts = collections.Counter()


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        if self.path not in ("/health", "/counts"):
            return self.send_error(404)
        body = json.dumps({"for": self.headers["Gd2-User"], "counts": dict(counts)}).encode()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", len(body))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass


def gd2(method, path, body=None, headers={}):
    connection = http.client.HTTPConnection("localhost")
    connection.sock = socket.socket(socket.AF_UNIX)
    connection.sock.connect("/run/gd2/rest.sock")
    connection.request(method, path, body and json.dumps(body), headers)
    answer = connection.getresponse()
    if answer.status >= 300:
        raise OSError(answer.read().decode())
    return answer


with contextlib.suppress(FileNotFoundError):
    os.unlink(SOCKET)
server = socketserver.ThreadingUnixStreamServer(SOCKET, Handler)
os.chmod(SOCKET, 0o660)
threading.Thread(target=server.serve_forever, daemon=True).start()

resume = {}
while True:
    try:
        events = gd2("GET", "/v1/events/stream", headers=resume)
        gd2("POST", "/v1/plugins", {"name": "tally", "description": "Counts events"})
        for line in events:
            field, _, value = line.decode().strip().partition(": ")
            if field == "id":
                resume = {"Last-Event-ID": value}
            elif field == "data":
                counts[json.loads(value).get("name", "lost")] += 1
    except (OSError, ValueError, http.client.HTTPException) as error:
        print("gd2-rest:", error, flush=True)
    time.sleep(1)
