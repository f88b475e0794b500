"""The times, in seconds, that depend on the lease or on how long GlusterFS waits for a brick.

    RENEW + LEASE_BRICK < LEASE - MARGIN    a dead brick of shared storage does not cost the holder its lease
    DATA_BRICK < UNRESPONSIVE               a dead or paused brick of an exported volume is no fault of the gateway

Shared storage's bricks must drop a dead client before the shortest lease ends (FailoverOptions.swift).
"""
import os

LEASE = max(7, int(os.environ.get("LEASE_SECONDS", 0)))
# The holder stops this long before the lease expires, because the kernel removes the address up to 1 s late.
MARGIN = 1.5
RENEW = 1
# How long the lease's mount waits for a brick. A ping timeout can take two periods (rpc-clnt-ping.c).
LEASE_BRICK = LEASE * 3 // 7
LEASE_PING = LEASE * 2 // 7
# How often a standby reads the lease: normally, and when it may have to take over.
STANDBY_READ = 4
CANDIDATE_READ = 0.25
STORAGE_UNRESPONSIVE = STANDBY_READ + LEASE
# How long a lease that was handed over is reserved for the successor.
HANDOVER = 2 * STANDBY_READ + 2

# The default of network.ping-timeout.
DATA_BRICK = 42
# How often volumes and servers are checked while they work.
PROBE = 15
UNRESPONSIVE = PROBE + DATA_BRICK + 3
