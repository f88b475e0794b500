"""Connects to the test hosts' ports without valid credentials, and reports any port that leaks data.

Usage: scan.py CERTIFICATES HOST:PORT...; exits with 1 if a port responds with more than a TLS alert.

CERTIFICATES is a directory of NAME.pem and NAME.key pairs, all of which must be rejected. A pair is tried on every port,
or on one port if NAME ends with its number, as in expired-2380. Keys from join tokens (NAME.token, the token's text)
must also be rejected. $PEER is a peer ID, used as the name in a self-signed certificate.

A pair named told-NUMBER belongs to a removed node. It passes the TLS handshake so that its calls can fail with the reason.
Before its first call, it must receive only HTTP/2's initial SETTINGS frame. After an HTTP/1.1 request, GOAWAY may follow.
"""
import base64
import glob
import os
import socket
import ssl
import subprocess
import sys
import tempfile

PREFACE = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\x00\x00\x00\x04\x00\x00\x00\x00\x00"
REQUEST = b"GET /members HTTP/1.1\r\nHost: x\r\n\r\n"
ALERT = 0x15
# HTTP/2 frame types.
SETTINGS, GOAWAY = 4, 7
# The DER bytes before and after the key in a P-256 ECPrivateKey (RFC 5915).
KEY_BEGIN, KEY_END = bytes.fromhex("30310201010420"), bytes.fromhex("a00a06082a8648ce3d030107")


def connect(host, port):
    peer = socket.create_connection((host, port), 5)
    peer.settimeout(5)
    return peer


def plain(host, port, text):
    """Returns the port's response to a plaintext request, ignoring TLS alerts."""
    try:
        with connect(host, port) as peer:
            peer.sendall(text)
            said = peer.recv(100)
            return b"" if said[:1] == bytes([ALERT]) else said
    except OSError:
        return b""


def tls(host, port, files):
    """Returns the port's response over TLS to a client with the certificate in `files`, or with no certificate."""
    said = b""
    for protocol, text in (("h2", PREFACE), ("http/1.1", REQUEST)):
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
        context.set_alpn_protocols([protocol])
        if files:
            try:
                context.load_cert_chain(*files)
            except ssl.SSLError as error:
                raise SystemExit(f"{files[0]} and {files[1]}: {error}") from error
        try:
            with context.wrap_socket(connect(host, port)) as peer:
                peer.sendall(text)
                said += peer.recv(100)
        except OSError:
            pass
    return said


def refused_later(host, port, files):
    """Returns any response that a removed node receives but should not."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    context.load_cert_chain(*files)
    wrong = b""
    for protocol, text, may in (("h2", PREFACE, {SETTINGS}), ("http/1.1", REQUEST, {SETTINGS, GOAWAY})):
        context.set_alpn_protocols([protocol])
        said = b""
        try:
            with context.wrap_socket(connect(host, port)) as peer:
                peer.settimeout(10)
                peer.sendall(text)
                while part := peer.recv(1000):
                    said += part
                    # A busy host can be slow to send the first bytes, but the rest follows quickly.
                    peer.settimeout(1)
        except OSError:
            pass
        kinds, rest = set(), said
        while len(rest) >= 9:
            size = int.from_bytes(rest[:3], "big")
            # A GOAWAY frame longer than 8 bytes contains debug text.
            kinds.add(rest[3] if rest[3] != GOAWAY or size == 8 else None)
            rest = rest[9 + size:]
        if SETTINGS not in kinds or not kinds <= may or rest:
            wrong += b"not SETTINGS alone: " + said
    return wrong


def certificate(folder, name, *more):
    """Creates a self-signed certificate. `more` is passed to openssl."""
    key, pem = f"{folder}/{name}.key", f"{folder}/{name}.pem"
    subprocess.run(
        ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
         "-keyout", key, "-out", pem, "-subj", f"/CN={name}", *more], check=True, capture_output=True)
    return pem, key


def token(folder, path):
    """Creates the certificate that a joining node presents, signed with the key of the token in `path`."""
    with open(path, encoding="ascii") as text:
        secret = text.read().split()[-1].removeprefix("gd2-1-")
    raw = base64.urlsafe_b64decode(secret + "=" * (-len(secret) % 4))
    name = os.path.basename(path)
    der, key, pem = (f"{folder}/{name}.{kind}" for kind in ("der", "key", "pem"))
    with open(der, "wb") as file:
        file.write(KEY_BEGIN + raw[33:65] + KEY_END)
    for words in (["ec", "-inform", "DER", "-in", der, "-out", key],
                  ["req", "-x509", "-new", "-key", key, "-out", pem, "-subj", "/CN=joining", "-days", "2"]):
        subprocess.run(["openssl", *words], check=True, capture_output=True)
    return pem, key


def pairs(given, folder):
    """Returns certificates by name: generated ones, and those in the directory `given`."""
    found = {
        "one's own": certificate(folder, "nobody", "-days", "2"),
        # Uses a peer ID as its name, as a cluster certificate would.
        "one's own in a peer's name": certificate(folder, os.environ.get("PEER", "peer"), "-days", "2"),
    }
    for path in sorted(glob.glob(f"{given}/*.pem")):
        found[os.path.basename(path)[:-4]] = (path, path[:-4] + ".key")
    for path in sorted(glob.glob(f"{given}/*.token")):
        found[os.path.basename(path)] = token(folder, path)
    return found


def main():
    leaks = tried = 0
    with tempfile.TemporaryDirectory() as folder:
        known = pairs(sys.argv[1], folder)
        for place in sys.argv[2:]:
            host, port = place.rsplit(":", 1)
            said = {
                "plain HTTP/2": plain(host, int(port), PREFACE),
                "plain HTTP": plain(host, int(port), REQUEST),
                "TLS without a certificate": tls(host, int(port), None),
            }
            for name, files in known.items():
                if name.rsplit("-", 1)[-1] in (port, name) or not name[-1].isdigit():
                    ask = refused_later if name.startswith("told-") else tls
                    said[f"TLS with {name}"] = ask(host, int(port), files)
            tried += len(said)
            for what, answer in said.items():
                if answer:
                    print(f"{place} answers {what}: {answer!r}")
                    leaks += 1
    print(f"{len(sys.argv) - 2} ports, {tried} tries, {leaks} leaks")
    return 1 if leaks else 0


if __name__ == "__main__":
    sys.exit(main())
