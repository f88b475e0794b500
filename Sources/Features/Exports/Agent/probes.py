"""NFS and SMB requests to this node's own servers. They leave no state on a server."""
import errno
import os
import socket
import struct

import host
import timeouts

NFS4ERR_DELAY = 10008
REPLY_BYTES = 65536


def nfs(address: str, port: int, export: str) -> int:
    """Requests an export's free space, which comes from the bricks, and returns the status (RFC 7530, 15.2).

    Ganesha waits for the bricks, but ignores their errors here.
    """
    name = export.encode()
    # A call of COMPOUND with root's AUTH_SYS credentials (RFC 5531, 9).
    call = struct.pack("!8I28x", 1, 0, 2, 100003, 4, 1, 1, 20)
    # PUTROOTFH, LOOKUP, and GETATTR of space_free.
    call += struct.pack("!6I", 0, 0, 3, 24, 15, len(name)) + name + bytes(-len(name) % 4)
    call += struct.pack("!4I", 9, 2, 0, 1 << (43 - 32))
    reply = exchange(address, port, struct.pack("!I", 1 << 31 | len(call)) + call)
    if len(reply) < 28 or reply[:24] != struct.pack("!2I16x", 1, 1):
        raise host.Failure("the server rejected an NFS request")
    return int.from_bytes(reply[24:28], "big")


def smb(address: str, port: int) -> None:
    """Negotiates SMB 3, for which smbd must start a process ([MS-SMB2], 2.2.1.2 and 2.2.3)."""
    request = struct.pack("<4sH8xH48x", b"\xfeSMB", 64, 1)
    request += struct.pack("<3H6x16sIH2x3H6x", 36, 3, 1, os.urandom(16), 112, 1, 0x300, 0x302, 0x311)
    # Version 3.1.1 requires this context, which selects SHA-512.
    request += struct.pack("<2H4x3H32s", 1, 38, 1, 32, 1, os.urandom(32))
    reply = exchange(address, port, struct.pack("!I", len(request)) + request)
    # With a global `hosts allow`, smbd sends a negative session response instead (RFC 1002, 4.3.4).
    if len(reply) != 1 and (reply[:4] != b"\xfeSMB" or reply[8:12] != bytes(4)):
        raise host.Failure("the server rejected an SMB request")


def exchange(address: str, port: int, request: bytes) -> bytes:
    """Sends from `address` too, so the request fails instead of reaching another node that has the address."""
    with socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET) as connection:
        connection.settimeout(timeouts.UNRESPONSIVE)
        # An export may require a reserved port. If none is available, the kernel chooses another.
        for source in (*range(665, 1024), 0):
            try:
                connection.bind((address, source))
                break
            except OSError as error:
                if error.errno not in (errno.EADDRINUSE, errno.EACCES):
                    raise
        connection.connect((address, port))
        connection.sendall(request)
        with connection.makefile("rb") as stream:
            return stream.read(min(int.from_bytes(stream.read(4)[1:], "big"), REPLY_BYTES))
