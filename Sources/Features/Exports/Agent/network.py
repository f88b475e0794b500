"""The floating address."""
import ipaddress
import json
import os
import socket
import struct
from typing import Any

import host

# gd2-store does not publish the addresses that are named here as the node's own (NodeAddresses.swift).
FLOATING = "/run/gd2/floating"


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
        flags = ["preferred_lft", str(seconds)] if self.ip.version == 4 else ["preferred_lft", "0", "nodad"]
        host.run("ip", "address", "replace", self.text, "dev", self.interface, "noprefixroute",
                 "valid_lft", str(seconds), *flags)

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
    found = set()
    for table in ("/proc/net/tcp", "/proc/net/tcp6"):
        for line in host.read(table).splitlines()[1:] if os.path.exists(table) else []:
            _, local, _, state = line.split()[:4]
            if state == "0A" and int(local[-4:], 16) == port:
                parts = [int(local[start:start + 8], 16) for start in range(0, len(local) - 5, 8)]
                address = ipaddress.ip_address(struct.pack(f"={len(parts)}I", *parts))
                address = getattr(address, "ipv4_mapped", None) or address
                found.add("*" if address.is_unspecified else str(address))
    return found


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
