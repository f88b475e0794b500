"""The floating address."""
import ipaddress
import json
import os
import socket
import struct
from typing import Any, Iterator, Union

import host

# gd2-store does not publish the addresses that are named here as the node's own (NodeAddresses.swift).
FLOATING = "/run/gd2/floating"
# The states in /proc/net/tcp.
ESTABLISHED, LISTEN = "01", "0A"

IP = Union[ipaddress.IPv4Address, ipaddress.IPv6Address]


class Address:
    def __init__(self, text: str, interface: str) -> None:
        self.text, self.interface = text, interface
        self.ip = ipaddress.ip_interface(text).ip

    def prepare(self) -> None:
        """Lets the servers of a standby node bind the address."""
        with open(f"/proc/sys/net/ipv{self.ip.version}/ip_nonlocal_bind", "w") as setting:
            setting.write("1")
        os.makedirs(FLOATING, exist_ok=True)
        host.write(f"{FLOATING}/{self.ip}", "", in_place=True)

    def hold(self, seconds: int) -> None:
        """Adds the address. The kernel removes it unless this is called again in time."""
        # A deprecated IPv6 address is not chosen as the source of the node's own connections (RFC 6724, 5).
        family, preferred = (socket.AF_INET, seconds) if self.ip.version == 4 else (socket.AF_INET6, 0)
        # `ip address replace ... noprefixroute nodad`, without starting a process every second (rtnetlink(7)).
        body = struct.pack("=2B2xI", family, int(self.text.partition("/")[2]), socket.if_nametoindex(self.interface))
        # IFA_LOCAL, IFA_CACHEINFO and IFA_FLAGS.
        for kind, value in ((2, self.ip.packed), (6, struct.pack("=2I8x", preferred, seconds)),
                            (8, struct.pack("=I", 0x202))):
            body += struct.pack("=2H", 4 + len(value), kind) + value
        with socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, socket.NETLINK_ROUTE) as kernel:
            # RTM_NEWADDR, with NLM_F_REQUEST, NLM_F_ACK, NLM_F_REPLACE and NLM_F_CREATE.
            kernel.send(struct.pack("=I2H8x", 16 + len(body), 20, 0x505) + body)
            error = -struct.unpack_from("=i", kernel.recv(4096), 16)[0]
        if error:
            raise host.Failure(f"cannot add {self.text} to {self.interface}: {os.strerror(error)}")

    def drop(self) -> None:
        """Removes only an address with a lifetime, because the administrator added any other."""
        for link in json.loads(host.run("ip", "-json", "address", "show", "to", str(self.ip), "dynamic")):
            if any(link.get("addr_info", [])):
                host.run("ip", "address", "delete", self.text, "dev", link["ifname"])

    def has_link(self) -> bool:
        try:
            return host.read(f"/sys/class/net/{self.interface}/operstate").strip() in ("up", "unknown")
        except OSError:
            return False

    def announce(self) -> None:
        """Updates the neighbors' caches."""
        mac = bytes.fromhex(host.read(f"/sys/class/net/{self.interface}/address").replace(":", ""))
        if len(mac) != 6:
            return
        if self.ip.version == 4:
            # An ARP announcement (RFC 5227, 2.3).
            packet = struct.pack("!HHBBH", 1, 0x800, 6, 4, 1) + mac + self.ip.packed + bytes(6) + self.ip.packed
            with socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM) as sender:
                sender.sendto(packet, (self.interface, 0x806, 0, 0, b"\xff" * 6))
            return
        # An unsolicited neighbor advertisement with the override flag (RFC 4861, 4.4 and 7.2.6).
        packet = struct.pack("!BBHI", 136, 0, 0, 0x20000000) + self.ip.packed + b"\x02\x01" + mac
        with socket.socket(socket.AF_INET6, socket.SOCK_RAW, socket.IPPROTO_ICMPV6) as sender:
            sender.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_HOPS, 255)
            sender.sendto(packet, ("ff02::1", 0, 0, socket.if_nametoindex(self.interface)))


def listeners(port: int) -> set[str]:
    """Returns the addresses on which a TCP port is open. A wildcard is "*"."""
    return {"*" if address.is_unspecified else str(address) for (address, _), _ in sockets(LISTEN, (port,))}


def sockets(state: str, ports: tuple[int, ...]) -> Iterator[tuple[tuple[IP, int], tuple[IP, int]]]:
    """Yields the local and the remote end of the TCP sockets on these local ports."""
    def end(text: str) -> tuple[IP, int]:
        parts = [int(text[start:start + 8], 16) for start in range(0, len(text) - 5, 8)]
        address = ipaddress.ip_address(struct.pack(f"={len(parts)}I", *parts))
        return getattr(address, "ipv4_mapped", None) or address, int(text[-4:], 16)

    for table in ("/proc/net/tcp", "/proc/net/tcp6"):
        for line in host.read(table).splitlines()[1:] if os.path.exists(table) else []:
            _, local, remote, found, _ = line.split(maxsplit=4)
            if found == state and int(local[-4:], 16) in ports:
                yield end(local), end(remote)


def survey(text: str) -> dict[str, Any]:
    """Returns a GatewaySite (GatewayCalls.swift)."""
    wanted = ipaddress.ip_interface(text)
    floating = os.listdir(FLOATING) if os.path.isdir(FLOATING) else []
    site: dict[str, Any] = {"busyPorts": [port for port in (445, 2049) if "*" in listeners(port)], "isTaken": False}
    for link in json.loads(host.run("ip", "-json", "address", "show", "to", str(wanted.network))):
        for entry in filter(None, link.get("addr_info", [])):
            if entry["local"] == str(wanted.ip):
                site["isTaken"] = True
            elif entry["local"] not in floating and not entry.get("temporary") and "interface" not in site:
                site.update(interface=link["ifname"], address=entry["local"])
    if "interface" in site and not site["isTaken"] and str(wanted.ip) not in floating:
        site["isTaken"] = responds(str(wanted.ip), site["interface"])
    return site


def responds(address: str, interface: str) -> bool:
    """Whether a host on the link responds to ARP or neighbor discovery for the address."""
    def is_reachable() -> bool:
        return bool(host.run("ip", "neighbor", "show", address, "dev", interface, "nud", "reachable").strip())

    host.run("ip", "neighbor", "flush", "to", address, "dev", interface)
    with socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, socket.SOCK_DGRAM) as sender:
        # Any packet starts the resolution. Port 9 discards it (RFC 863).
        sender.sendto(b"", (address, 9))
        return host.wait_until(is_reachable, 1, pause=0.25)
