"""Makes the last active node's clients reconnect at once.

A client notices a failover only when it sends a packet, and its retransmissions are many seconds apart by then.
An ACK with a wrong sequence number makes it respond (RFC 9293, 3.10.7.4), and this node's kernel then sends a reset.
"""
import contextlib
import ipaddress
import json
import socket
import struct
import time

import host
import network

RECORD_SECONDS = 3
MAX_CONNECTIONS = 10000


def run(address: network.IP, path: str) -> None:
    """Call it once this node has the address. `path` is the list of connections on shared storage."""
    recorded = counted = None
    # Without the list, clients still reconnect at their next retransmission.
    with contextlib.suppress(OSError, ValueError, TypeError, struct.error):
        previous = json.loads(host.read(path))[:MAX_CONNECTIONS]
        for _ in range(3):
            for port, client, client_port in previous:
                with contextlib.suppress(OSError):
                    tickle(address, port, ipaddress.ip_address(client), client_port)
            # Linux responds to two such packets a second (tcp_invalid_ratelimit).
            time.sleep(0.6)
    while True:
        with contextlib.suppress(OSError):
            # Listing connections is slow, because the kernel walks its whole hash table.
            count = count_accepted()
            current = recorded if count == counted else connections(address)
            if current != recorded:
                host.write(path, json.dumps(current), in_place=True)
            recorded, counted = current, count
        time.sleep(RECORD_SECONDS)


def count_accepted() -> int:
    names, values = (line.split() for line in host.read("/proc/net/snmp").splitlines() if line.startswith("Tcp:"))
    return int(values[names.index("PassiveOpens")])


def connections(address: network.IP) -> list[tuple[int, str, int]]:
    return sorted((port, str(client), client_port)
                  for (local, port), (client, client_port) in network.sockets(network.ESTABLISHED, (445, 2049))
                  if local == address != client)[:MAX_CONNECTIONS]


def tickle(address: network.IP, port: int, client: network.IP, client_port: int) -> None:
    header = struct.pack("!2H8x2BH", port, client_port, 5 << 4, 0x10, 1024)
    # The sum of 16-bit words with end-around carry is the remainder by 0xffff (RFC 1071).
    checksum = -(int.from_bytes(address.packed + client.packed + header, "big") + socket.IPPROTO_TCP + 20) % 0xffff
    family = socket.AF_INET if address.version == 4 else socket.AF_INET6
    with socket.socket(family, socket.SOCK_RAW, socket.IPPROTO_TCP) as sender:
        sender.bind((str(address), 0))
        sender.sendto(header + struct.pack("!H2x", checksum), (str(client), 0))
