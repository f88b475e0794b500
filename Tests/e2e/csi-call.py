"""Calls gd2-csi with Python's gRPC library, and prints the response as JSON or the error as "CODE: message".

Usage: csi-call.py SOCKET METHOD [JSON...]      several requests are sent at the same time
PYTHONPATH must have the csi_pb2.py that protoc generates.
"""
import json
import os
import sys

import csi_pb2
import grpc
from google.protobuf import json_format

socket, name, *bodies = sys.argv[1:]
service, method = next((s, s.methods_by_name[name]) for s in csi_pb2.DESCRIPTOR.services_by_name.values()
                       if name in s.methods_by_name)
request, response = (getattr(csi_pb2, t.name) for t in (method.input_type, method.output_type))
call = grpc.insecure_channel("unix:" + socket).unary_unary(
    f"/{service.full_name}/{name}", request.SerializeToString, response.FromString)
calls = [call.future(json_format.Parse(body, request()), timeout=240) for body in bodies or ["{}"]]
try:
    for pending in calls:
        print(json.dumps(json_format.MessageToDict(pending.result(), preserving_proto_field_name=True)))
except grpc.RpcError as error:
    sys.stdout.flush()
    print(f"{error.code().name}: {error.details()}", file=sys.stderr, flush=True)
    # With calls still pending, the library can deadlock while the interpreter exits.
    os._exit(1)
