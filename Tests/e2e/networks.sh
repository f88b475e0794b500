# With a back-end network and two client networks, each client reaches the bricks through its own network. Heals use
# the back-end network, routed clients are assigned manually, and mounts follow changes to a network.
. Tests/e2e/nodes.sh
. Tests/e2e/cards.sh
cluster_start 3

networks 20 30

client_start 20
client_start 30

bricks=()
for i in 1 2 3; do bricks+=("h$i:$(on $i bash -c 'mkdir -p /run/bricks/b; echo /run/bricks/b')"); done
cli_on 1 volume create gv0 replica 3 "${bricks[@]}" force && cli_on 1 volume set gv0 network.ping-timeout 3 && cli_on 1 volume start gv0 || fail "no volume"

say "networks"
known() { [ "$(cli_on 1 network show office -o json | jq '[.peers[].address] | index(null) == null')" = true ]; }
cli_on 1 network create back --subnet 10.9.0.0/24 || fail "create back"
cli_on 1 network create Office --subnet " 10.20.0.1/255.255.255.0" || fail "create office"
cli_on 2 network create guests --subnet 10.30.0.0/24 || fail "create guests"
wait_for 60 "the new cards" known || fail "$(cli_on 1 network show office)"
cli_on 3 network list
cli_on 1 peer status | grep -q "back=10.9.0.3 guests=10.30.0.3 office=10.20.0.3" || fail "$(cli_on 1 peer status)"
! cli_on 1 network create more --subnet 10.20.0.0/24 2>/run/out || fail "a range of two networks"
grep -q "10.20.0.0/24 already belongs to network office" /run/out || fail "$(cat /run/out)"

say "clients of both"
for n in 20 30; do
    client $n mkdir -p /run/mnt-$n
    client $n mount -t glusterfs 10.$n.0.1:/gv0 /run/mnt-$n || fail "no mount in 10.$n.0.0"
done
for n in 20 30; do wait_for 60 "bricks in 10.$n.0.0" connected $n || fail "not all bricks in 10.$n.0.0"; done
client 20 bash -c 'echo office >/run/mnt-20/f' || fail "no write"
[ "$(client 30 cat /run/mnt-30/f)" = office ] || fail "the other client reads something else"

say "each kind of traffic keeps to its network"
cat >/run/gfapi.py <<'PYTHON'
import ctypes, sys
api = ctypes.CDLL("libgfapi.so.0")
api.glfs_new.restype = api.glfs_creat.restype = ctypes.c_void_p
fs = ctypes.c_void_p(api.glfs_new(b"gv0"))
assert api.glfs_set_volfile_server(fs, b"tcp", sys.argv[1].encode(), 24007) == 0 and api.glfs_init(fs) == 0
file = ctypes.c_void_p(api.glfs_creat(fs, b"/by-gfapi", 1, 0o644))
assert file and api.glfs_write(file, bytes(8 << 20), ctypes.c_size_t(8 << 20), 0) == 8 << 20 and api.glfs_close(file) == 0
PYTHON
# `traffic` measures the MiB that the nodes receive in each network while a command runs.
received() { local i sum=0; for i in 1 2 3; do sum=$((sum + $(ip -s -j link show "$1$i" | jq '.[0].stats64.tx.bytes'))); done; echo $sum; }
traffic() {
    local before=("$(received n)" "$(received c20x)" "$(received c30x)")
    "$@" || fail "$*"
    back=$((($(received n) - before[0]) >> 20)) office=$((($(received c20x) - before[1]) >> 20)) guests=$((($(received c30x) - before[2]) >> 20))
    say "back $back MiB, office $office MiB, guests $guests MiB"
}
traffic client 20 python3 /run/gfapi.py 10.20.0.2
[ $office -ge 24 ] && [ $back -lt 4 ] && [ $guests = 0 ] || fail "a client's writes leave its network"
must volume create spread h1:/run/bricks/s h2:/run/bricks/s force --create-brick-dir && must volume start spread
client 20 bash -c 'mkdir /run/spread && mount -t glusterfs 10.20.0.1:/spread /run/spread && for f in $(seq 32); do head -c 1M /dev/zero >/run/spread/$f; done && umount /run/spread' ||
    fail "no files to move"
moved_away() { [ "$(on 2 ls /run/bricks/s | wc -l)" = 0 ]; }
empty() { must volume remove-brick spread h2:/run/bricks/s start --yes && wait_for 60 "the rebalance" moved_away; }
traffic empty
[ $back -ge 4 ] && [ $office = 0 ] && [ $guests = 0 ] || fail "a rebalance leaves the servers' network"
must volume stop spread --yes

say "heals without a front network"
pid=$(cli_on 1 volume status gv0 -o json | jq -r '.[] | select(.info.host | test("2$")) | .pid')
on 2 bash -c '. Tests/e2e/node.sh; touch "$RUN/gd2-brickd.hold"; node_hold gd2-brickd; kill -9 "$0"' "$pid" || fail "brick of h2 stays"
client 20 bash -c 'for f in $(seq 20); do echo $f >/run/mnt-20/f$f; done' || fail "no write with a brick down"
for n in 20 30; do ip link set br$n down; done
on 2 bash -c '. Tests/e2e/node.sh; node_release gd2-brickd'
healed() { [ "$(on 2 cat /run/bricks/b/f20 2>/dev/null)" = 20 ]; }
wait_for 120 "heal" healed || fail "not healed"
for n in 20 30; do ip link set br$n up; done
for n in 20 30; do wait_for 120 "bricks in 10.$n.0.0" connected $n || fail "not all bricks are back in 10.$n.0.0"; done

say "a front network goes on without that of servers"
ip link set br0 down
client 30 bash -c 'echo guests >/run/mnt-30/g' || fail "no write without back"
[ "$(client 20 cat /run/mnt-20/g)" = guests ] || fail "no read without back"
ip link set br0 up
settle

say "a network that uses host names"
client 30 bash -c '(cat /etc/hosts; for i in 1 2 3; do echo "10.30.0.$i h$i.guests.test"; done) >/run/client-30/hosts && mount --bind /run/client-30/hosts /etc/hosts'
must network edit guests --hostname '{node}.Guests.test'
named() { client 30 grep -qx h1.guests.test /run/mnt-30/.meta/graphs/active/gv0-client-0/options/remote-host && connected 30; }
wait_for 60 "host names" named || fail "the client of guests has no host names"

say "a mount follows an edit"
host_of() { client 20 cat /run/mnt-20/.meta/graphs/active/gv0-client-0/options/remote-host; }
[ "$(host_of)" = 10.20.0.1 ] || fail "the client of office is at $(host_of)"
for i in 1 2 3; do on $i ip addr add 10.21.0.$i/24 dev f20x$i || fail "no further address"; done
client 20 ip addr add 10.21.0.100/24 dev eth0
cli_on 1 network edit office --subnet 10.21.0.0/24 --clients 10.20.0.0/24 || fail "edit"
moved() { [ "$(host_of)" = 10.21.0.1 ] && connected 20; }
wait_for 60 "the new addresses" moved || fail "the client stays at $(host_of)"
say "a server gets another address in its network"
on 1 ip addr del 10.21.0.1/24 dev f20x1 && on 1 ip addr add 10.21.0.51/24 dev f20x1 || fail "no other address"
moved() { [ "$(host_of)" = 10.21.0.51 ] && connected 20; }
wait_for 60 "the server's other address" moved || fail "the client stays at $(host_of)"
client 20 bash -c 'echo moved >/run/mnt-20/f' || fail "no write after the move"
[ "$(client 30 cat /run/mnt-30/f)" = moved ] || fail "the other client does not see the write"

say "a volume for one network"
cli_on 1 volume create office replica 3 h{1,2,3}:/run/bricks/office force --create-brick-dir && cli_on 1 volume set office auth.networks Office &&
    cli_on 1 volume start office || fail "no volume for one network"
client 20 mkdir -p /run/office && client 30 mkdir -p /run/office
client 20 mount -t glusterfs 10.21.0.2:/office /run/office || fail "no mount in its network"
client 20 bash -c 'echo inside >/run/office/f' || fail "no write in its network"
client 30 mount -t glusterfs 10.30.0.1:/office /run/office && fail "another network may mount it"
wait_for 20 "the refusal in the log" on 1 grep -q "10.30.0.100.*office is restricted to network office" /run/gd2-node/gd2-pmap.log || fail "the refusal is not logged"
printf 'volume own\ntype protocol/client\noption transport-type tcp\noption remote-host 10.30.0.1\noption remote-subvolume /run/bricks/office\nend-volume\n' >/run/own.vol
client 30 glusterfs -f /run/own.vol -l /run/own.log /run/office
client 30 timeout 60 cat /run/office/f && fail "another network may read it with a volfile of its own"
grep -q "Authentication failed" /run/own.log || fail "$(tail /run/own.log)"
client 30 umount -l /run/office
client 20 umount /run/office
must_not "requires network office" network delete office --yes
must volume reset office auth.networks

say "what is missing is named"
cli_on 1 network create lost --subnet 192.0.2.0/24 || fail "create lost"
cli_on 1 doctor >/run/out
[ "$(grep -c "NETWORK_MISSING" /run/out)" = 3 ] && grep -q "h2.* no address in network lost" /run/out || fail "$(cat /run/out)"
cli_on 1 network delete lost --yes

say "the nodes' own traffic moves too"
cli_on 1 network delete guests --yes && cli_on 1 network edit back --subnet 10.30.0.0/24 || fail "edit back"
at_back() { local i; for i in 1 2 3; do on $i grep -q "10\.30\.0\.$i" /var/lib/gd2/store/member.json || return 1; done; }
wait_for 60 "members at their new addresses" at_back || { cli_on 1 cluster members; fail "the members stay"; }
ip link set br0 down
changes() { cli_on 2 volume set gv0 network.ping-timeout 20; }
wait_for 60 "a change without the first network" changes || fail "no change without the first network"
ip link set br0 up

for n in 20 30; do client $n umount /run/mnt-$n; kill "$(cat /run/client-$n/pid)"; done
cli_on 1 network delete office --yes || fail "delete"
[ "$(cli_on 2 network list -o json | jq -r 'map(.name) | join(" ")')" = back ] || fail "$(cli_on 2 network list)"
