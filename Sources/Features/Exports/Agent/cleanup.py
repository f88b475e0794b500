"""Runs before an agent starts, and after it has ended."""
import os
import shutil

import host
import network


def clean(name: str) -> None:
    """Removes everything that an agent leaves, however it ended."""
    directory = f"{host.RUN}/{name}"
    units = [f"gluster-gateway-{kind}@{name}" for kind in ("nfs", "smb", "vrrp")]
    try:
        host.run("systemctl", "stop", *units)
    except host.Failure as error:
        # systemd rejects this during a shutdown. The fence has killed the servers in any case.
        host.log("failed to stop the gateway's services", error=error)
    if os.path.exists(directory + "/address"):
        address = network.Address(host.read(directory + "/address"), "")
        address.drop()
        if os.path.exists(f"{network.FLOATING}/{address.ip}"):
            os.unlink(f"{network.FLOATING}/{address.ip}")
    for path in host.mount_points():
        if path.startswith(directory + "/"):
            host.unmount(path)
    if any(path.startswith(directory + "/") for path in host.mount_points()):
        raise host.Failure(f"cannot unmount the volumes in {directory}")
    shutil.rmtree(directory, ignore_errors=True)
