# A client that got a brick's port but could not connect to it reconnects after the brick restarts.
. Tests/e2e/node.sh
# No outgoing connection may take a brick's port.
BRICKD_FLAGS="--set port-range=20000-23999"
node_start
cli volume create gv0 replica 3 localhost:/run/bricks/{a,b,c} force && cli volume start gv0 || fail "cannot start gv0"
read -r pid port < <(cli volume status gv0 -o json | jq -r '.[2] | "\(.pid) \(.port)"')
ip rule add pref 10 table local && ip rule del pref 0 && ip rule add pref 1 ipproto tcp dport "$port" prohibit || fail "cannot block port $port"
mkdir /run/mnt && mount -t glusterfs localhost:/gv0 /run/mnt && touch /run/mnt/file || fail mount
wait_for 10 "the port" grep "changing port to $port" /var/log/glusterfs/run-mnt.log || fail "the client did not get the port"
! connected_to_all /run/mnt || fail "port $port is not blocked"
node_hold gd2-brickd
kill -9 "$pid"
is_closed() { [ -z "$(ss -Hltn "sport = $port")" ]; }
wait_for 10 "the brick to exit" is_closed || fail "the brick did not exit"
ip rule del pref 1
node_release gd2-brickd
wait_for 20 reconnection connected_to_all /run/mnt || fail "the client did not reconnect: $(cli volume status gv0)"
