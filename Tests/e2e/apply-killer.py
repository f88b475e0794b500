"""Repeats glustercli apply until it succeeds, and kills it once during each change.

Usage: apply-killer.py GLUSTERCLI FILE. Prints one line for each kill. A proxy in front of gd2-rest's socket sends
SIGKILL right after it has forwarded a request, so the next run races with that request.
"""
import re, select, socket, socketserver, subprocess, sys, tempfile, threading

interrupted = set()
starting = threading.Lock()

class Proxy(socketserver.StreamRequestHandler):
    def handle(self):
        head = b""
        while not head.endswith(b"\r\n\r\n"):
            line = self.rfile.readline()
            if not line:
                return
            head += line
        length = re.search(rb"(?i)content-length: *(\d+)", head)
        body = self.rfile.read(int(length[1]) if length else 0)
        method, path = head.decode().split()[:2]
        # Each run gets a new pairing code.
        change = (path, re.sub(rb'"code":"[^"]*"', b"", body))
        with socket.socket(socket.AF_UNIX) as server:
            server.connect("/run/gd2/rest.sock")
            server.sendall(head + body)
            if method != "GET" and "dry-run" not in path and change not in interrupted:
                interrupted.add(change)
                print("killed during", method, *change, flush=True)
                with starting:
                    run.kill()
                # gd2-rest drops most requests whose connection closes immediately.
                server.recv(1)
                return
            # glustercli sends one request on each connection, so its side becomes readable only when it closes.
            while select.select([server, self.request], [], [])[0] == [server] and (data := server.recv(65536)):
                self.request.sendall(data)

with tempfile.TemporaryDirectory() as directory:
    proxy = socketserver.ThreadingUnixStreamServer(f"{directory}/rest.sock", Proxy)
    proxy.daemon_threads = True
    threading.Thread(target=proxy.serve_forever, daemon=True).start()
    for _ in range(100):
        with starting:
            run = subprocess.Popen([sys.argv[1], "apply", "-f", sys.argv[2], "--endpoint", f"unix:{directory}/rest.sock"],
                                   stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL)
        if run.wait() != -9:
            sys.exit(run.returncode)
    sys.exit("apply does not finish")
