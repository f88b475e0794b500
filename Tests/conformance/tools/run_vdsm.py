"""Calls vdsm's gluster/cli.py, as oVirt does."""
from vdsm.gluster import cli

from checks import bricks, equal, eventually

equal([peer["status"] for peer in cli.peerStatus()], ["CONNECTED"] * 3)
assert cli.peerProbe("h2")
equal(cli.volumeInfo("gv0", "h2")["gv0"]["bricks"], bricks("gv0"))
equal(cli.volumeInfo("gv0")["gv0"]["bricksInfo"][0]["hostUuid"], cli.hostUUIDGet())
assert any(option["name"] == "cluster.min-free-disk" for option in cli.volumeSetHelpXml())
assert int(cli.globalVolumeOptions()["cluster.op-version"]) > 0
assert cli.snapshotConfig()["system"]["snap-max-hard-limit"]
equal(cli.snapshotInfo(), {})
equal(cli.volumeGeoRepStatus(), {})


def wait_for_bricks(name, count):
    eventually(lambda: [brick["status"] for brick in cli.volumeStatus(name)["bricks"]], ["ONLINE"] * count)


created = cli.volumeCreate("vm", bricks("vm"), replicaCount=3, transportList=["tcp"], force=True, arbiter=True)
cli.volumeSet("vm", "network.ping-timeout", "30")
cli.volumeStart("vm")
wait_for_bricks("vm", 3)
info = cli.volumeInfo("vm")["vm"]
equal((info["uuid"], info["isArbiter"], info["options"]["network.ping-timeout"]), (created["uuid"], True, "30"))
cli.volumeSet("vm", "cluster.granular-entry-heal", "enable")
cli.volumeReset("vm", "network.ping-timeout")
assert float(cli.volumeStatus("vm", option="detail")["bricks"][0]["sizeTotal"]) > 0
assert cli.volumeStatus("vm", option="mem")["bricks"][0]["mallinfo"]
eventually(lambda: all(brick["clientsStatus"] for brick in cli.volumeStatus("vm", option="clients")["bricks"]), True)
equal(len(cli.volumeStatus("vm")["shd"]), 3)
equal(len(cli.volumeHealInfo("vm")["bricks"]), 3)
cli.volumeProfileStart("vm")
equal([brick["brick"] for brick in cli.volumeProfileInfo("vm")["bricks"]], bricks("vm"))
cli.volumeProfileStop("vm")
cli.volumeResetBrickStart("vm", bricks("vm")[2])
cli.volumeResetBrickCommitForce("vm", bricks("vm")[2])
wait_for_bricks("vm", 3)
cli.volumeStop("vm")
cli.volumeDelete("vm")

first, second, third = bricks("spread")
cli.volumeCreate("spread", [first], force=True)
cli.volumeStart("spread")
cli.volumeAddBrick("spread", [second, third], force=True)
wait_for_bricks("spread", 3)
task = cli.volumeRebalanceStart("spread")["taskId"]
eventually(lambda: cli.volumeRebalanceStatus("spread")["summary"]["status"], "COMPLETED")
equal(cli.volumeTasks()[task]["taskType"], "REBALANCE")
assert cli.volumeRebalanceStop("spread")["hosts"]
for finish in cli.volumeRemoveBrickStop, cli.volumeRemoveBrickCommit:
    task = cli.volumeRemoveBrickStart("spread", [third])["taskId"]
    equal(cli.volumeTasks()[task]["bricks"], [third])
    eventually(lambda: cli.volumeRemoveBrickStatus("spread", [third])["summary"]["status"], "COMPLETED")
    assert finish("spread", [third])
cli.volumeRemoveBrickForce("spread", [second])
equal(cli.volumeInfo("spread")["spread"]["bricks"], [first])
cli.volumeStop("spread")
cli.volumeDelete("spread")
