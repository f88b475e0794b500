"""Calls Salt's glusterfs module through Salt's own loader and cmd.run."""
import salt.config
import salt.loader

from checks import bricks, equal, eventually

options = salt.config.minion_config(None)
options.update(file_client="local", cachedir="/run/home/salt", grains={"os": "Debian", "kernel": "Linux"})
modules = salt.loader.minion_mods(options, whitelist=["cmd", "cmdmod", "config", "glusterfs"])


def call(name, *arguments, **keywords):
    return modules[f"glusterfs.{name}"](*arguments, **keywords)


equal(sorted(peer["hostnames"][0] for peer in call("peer_status").values()), ["h2", "h3"])
assert call("peer", "h2")
equal([brick["path"] for brick in call("info", "gv0")["gv0"]["bricks"].values()], bricks("gv0"))
eventually(lambda: [brick["online"] for brick in call("status", "gv0")["bricks"].values() if brick["host"] == "h2"], [True])
equal(sorted(call("status", "gv0")["bricks"])[-3:], bricks("gv0"))
version = int(call("get_op_version", "gv0"))
assert version <= int(call("get_max_op_version"))
equal(call("set_op_version", version), "Set volume successful")

assert call("create_volume", "salt", ["h1:/run/disk/a"], start=True)
assert not call("create_volume", "salt", ["h1:/run/disk/a"])
assert "salt" in call("list_volumes")
assert call("add_volume_bricks", "salt", ["h1:/run/disk/a", "h1:/run/disk/b"])
equal(call("info", "salt")["salt"]["brickCount"], "2")
assert call("enable_quota_volume", "salt")
assert call("set_quota_volume", "salt", "/", "10MB")
equal(call("list_quota_volume", "salt")["/"]["hard_limit"], str(10 << 20))
assert call("unset_quota_volume", "salt", "/")
assert call("disable_quota_volume", "salt")
assert call("stop_volume", "salt")
equal(call("status", "salt"), None)
assert call("delete_volume", "salt")

# gd2's warnings about this layout must not corrupt the XML.
assert call("create_volume", "salt2", ["h1:/run/disk/c", "h1:/run/disk/d"], replica=2, force=True)
assert call("delete_volume", "salt2")
