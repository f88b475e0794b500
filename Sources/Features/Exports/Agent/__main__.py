"""Runs one gateway on one node, without gd2's daemons. docs/internals/gateways.md has the design.

    run NAME         supervise the servers, and hold the address while this node has the lease
    clean NAME       remove the address, the servers and the mounts
    check ADDRESS    print, as JSON, how this node could hold ADDRESS/LENGTH
"""
import json
import sys

import network
from agent import Agent
from cleanup import clean


def main(arguments: list[str]) -> int:
    if len(arguments) != 2 or arguments[0] not in ("run", "clean", "check"):
        print(__doc__, file=sys.stderr)
        return 2
    if arguments[0] == "run":
        Agent(arguments[1]).run()
    elif arguments[0] == "clean":
        clean(arguments[1])
    else:
        print(json.dumps(network.survey(arguments[1])))
    return 0


sys.exit(main(sys.argv[1:]))
