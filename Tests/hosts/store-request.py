"""Writes the gRPC request that etcdctl would send, and prints its method.

Usage: store-request.py FILE put KEY VALUE | get [--prefix] KEY | del [--prefix] KEY | lease grant SECONDS
The fields are those of etcd's api/etcdserverpb/rpc.proto (v3.4).
"""
import struct
import sys


def number(value):
    """A varint."""
    out = bytearray()
    while value > 0x7F:
        out.append(value & 0x7F | 0x80)
        value >>= 7
    return bytes(out + bytes([value]))


def text(field, value):
    return bytes([field << 3 | 2]) + number(len(value)) + value


def keys(words):
    """Encodes the key and the range end. As in etcdctl, an empty prefix selects all keys."""
    key = words[-1].encode()
    if words[0] != "--prefix":
        return text(1, key)
    return text(1, key) + text(2, key[:-1] + bytes([key[-1] + 1])) if key else text(1, b"\0") + text(2, b"\0")


path, command, *words = sys.argv[1:]
if command == "put":
    method, body = "KV/Put", text(1, words[0].encode()) + text(2, words[1].encode())
elif command == "get":
    method, body = "KV/Range", keys(words)
elif command == "del":
    method, body = "KV/DeleteRange", keys(words)
else:
    method, body = "Lease/LeaseGrant", b"\x08" + number(int(words[1]))
with open(path, "wb") as file:
    file.write(b"\0" + struct.pack(">I", len(body)) + body)
print("etcdserverpb." + method)
