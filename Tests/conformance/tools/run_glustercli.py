"""Calls the cli and metrics modules of the Python package glustercli."""
from glustercli import cli, metrics
from glustercli.cli import bitrot, heal, peer, quota, rebalance, snapshot, volume

from checks import bricks, equal, eventually

assert cli.glusterfs_version()
equal([node["connected"] for node in peer.pool()], ["Connected"] * 3)
equal(sorted(node["hostname"] for node in peer.status()), ["h2", "h3"])
equal(quota.list_paths("gv0")[0]["hard_limit"], str(20 << 20))
equal(snapshot.info(), [])

volume.create("py", bricks("py"), replica=3, force=True)
volume.start("py")
assert "py" in volume.vollist()
eventually(lambda: volume.status_detail("py", group_subvols=True)[0]["health"], "up")
assert volume.status_detail("py", group_subvols=True)[0]["size_total"] > 0
volume.optset("py", {"network.ping-timeout": "30", "performance.cache-size": "64MB"})
assert {"name": "network.ping-timeout", "value": "30"} in volume.info("py")[0]["options"]
volume.optreset("py", "network.ping-timeout")
eventually(lambda: [brick["nr_entries"] for brick in heal.info("py")], ["0"] * 3)
heal.full("py")
volume.profile_start("py")
for mode in "cumulative", "incremental", "clear":
    equal(len(volume.profile_info("py", mode)[0]["bricks"]), 3)
volume.profile_stop("py")
volume.log_rotate("py", bricks("py")[0])
volume.barrier_enable("py")
volume.barrier_disable("py")
bitrot.enable("py")
bitrot.disable("py")

equal([brick["brick"] for brick in metrics.local_utilization("py")], bricks("py")[:1])
equal([brick["brick"] for brick in metrics.local_diskstats("py")], bricks("py")[:1])
processes = [(process.get("volname"), process.get("brick_path")) for process in metrics.local_processes()]
assert ("py", "/run/bricks/py") in processes, processes

cli.bricks.add("py", bricks("py2"), force=True)
eventually(lambda: volume.status_detail("py", group_subvols=True)[0]["health"], "up")
rebalance.start("py")
eventually(lambda: rebalance.status("py")["aggregate"]["status"], "completed")
cli.bricks.remove_start("py", bricks("py2"))
eventually(lambda: cli.bricks.remove_status("py", bricks("py2"))["aggregate"]["status"], "completed")
cli.bricks.remove_commit("py", bricks("py2"))
equal(volume.info("py")[0]["num_bricks"], 3)
volume.stop("py")
volume.delete("py")
