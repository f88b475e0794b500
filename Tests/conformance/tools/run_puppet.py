"""Runs the command lines of puppet-gluster's manifests, and reads the XML of its facts. Puppet itself is not run."""
import subprocess
from xml.etree import ElementTree

from checks import bricks, equal, eventually


def run(line):
    return subprocess.run(line, shell=True, check=True, stdout=subprocess.PIPE, text=True).stdout


def fact(command, path):
    return [element.text for element in ElementTree.fromstring(run(f"gluster {command} --xml")).findall(path)]


def ports():
    found = fact("volume status puppet", "volStatus/volumes/volume/node[hostname='h1']/port")
    return [port.isdigit() for port in found]


run("gluster peer probe h2")
equal(sorted(fact("peer status", "peerStatus/peer/hostname")), ["h2", "h3"])
equal(fact("peer status", "peerStatus/peer/stateStr"), ["Peer in Cluster"] * 2)
VOLUME = "volInfo/volumes/volume[name='puppet']"
run(f"gluster volume create puppet replica 3 transport tcp {' '.join(bricks('puppet'))} force")
run("gluster volume set puppet nfs.disable true")
run("gluster volume set puppet server.allow-insecure on")
run("gluster volume start puppet")
equal(fact("volume info", f"{VOLUME}/statusStr"), ["Started"])
equal(fact("volume info", f"{VOLUME}/options/option[name='nfs.disable']/value"), ["true"])
eventually(ports, [True])
run("gluster volume reset puppet server.allow-insecure")
run(f"gluster volume add-brick puppet replica 3 {' '.join(bricks('puppet2'))} force")
equal(fact("volume info", f"{VOLUME}/bricks/brick/name"), bricks("puppet") + bricks("puppet2"))
run("gluster volume rebalance puppet start")
run("/bin/sleep 5; gluster volume heal puppet full")
eventually(lambda: fact("volume rebalance puppet status", "volRebalance/aggregate/statusStr"), ["completed"])
run("/bin/yes | ( gluster volume stop puppet force && gluster volume delete puppet )")
equal(fact("volume info", VOLUME), [])
