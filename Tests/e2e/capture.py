"""Captures the traffic of a network interface to a file until it is killed."""
import socket
import sys

with socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.ntohs(3)) as card:
    card.bind((sys.argv[1], 0))
    with open(sys.argv[2], "wb", buffering=0) as out:
        while True:
            out.write(card.recv(65536))
