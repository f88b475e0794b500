"""Creates claims over a CSI socket, 100 at a time like external-provisioner.

Usage: claims.py SOCKET volume|directory COUNT MEBIBYTES BATCH
The field numbers are those of CreateVolumeRequest in the specification's csi.proto.
"""
import sys
from concurrent.futures import ThreadPoolExecutor

import grpc

MULTI_NODE_MULTI_WRITER = 5


def varint(value):
    return bytes([value]) if value < 128 else bytes([value & 127 | 128]) + varint(value >> 7)


def field(number, value):
    if isinstance(value, int):
        return varint(number << 3) + varint(value)
    return varint(number << 3 | 2) + varint(len(value)) + value


socket, kind, count, mebibytes, batch = sys.argv[1:]
request = field(2, field(1, int(mebibytes) << 20)) + field(3, field(2, b"") + field(3, field(1, MULTI_NODE_MULTI_WRITER)))
if kind == "directory":
    request += field(4, field(1, b"pool") + field(2, b"k8s-pool"))
with grpc.insecure_channel(f"unix:{socket}", [("grpc.default_authority", "localhost")]) as channel, ThreadPoolExecutor(100) as pool:
    create = channel.unary_unary("/csi.v1.Controller/CreateVolume")
    list(pool.map(lambda i: create(field(1, f"{batch}-{i}".encode()) + request, timeout=120), range(int(count))))
