"""Fails unless gd2-store sets TCP_NODELAY on a connection to port 24008 that has not inherited it from the listener."""
import contextlib
import ctypes
import os
import re
import socket
import ssl
import subprocess
import sys

PIDFD_GETFD = 438
NODELAY = (socket.IPPROTO_TCP, socket.TCP_NODELAY)


def socket_of_store(state, ports):
    listing = subprocess.check_output(["ss", "-Htnp", "state", state, ports], text=True)
    pid, descriptor = map(int, re.search(r'"gd2-store",pid=(\d+),fd=(\d+)', listing).groups())
    return socket.socket(fileno=ctypes.CDLL(None).syscall(PIDFD_GETFD, os.pidfd_open(pid), descriptor, 0))


def client_hello():
    outgoing = ssl.MemoryBIO()
    with contextlib.suppress(ssl.SSLWantReadError):
        ssl.create_default_context().wrap_bio(ssl.MemoryBIO(), outgoing, server_hostname="localhost").do_handshake()
    return outgoing.read()


# The listener is in this state while gd2-store starts.
listener = socket_of_store("listening", "sport = :24008")
listener.setsockopt(*NODELAY, 0)
client = socket.create_connection(("127.0.0.1", 24008))
client.sendall(client_hello())
# A response shows that gd2-store has set up the connection.
client.recv(1)
listener.setsockopt(*NODELAY, 1)
accepted = socket_of_store("established", f"sport = :24008 and dport = :{client.getsockname()[1]}")
sys.exit(not accepted.getsockopt(*NODELAY))
