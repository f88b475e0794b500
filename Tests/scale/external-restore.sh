# After an external etcd of 16 nodes is restored, the nodes that reach it through another node stay online, and never
# receive the discarded changes. h1 and h2 use etcd directly, h3 and h4 do not, and the rest are simulated.
. Tests/e2e/nodes.sh
total=16 folder=$E2E_DISK/scale URL=http://10.9.0.100:2401
member=(--name x --initial-advertise-peer-urls http://127.0.0.1:2501 --initial-cluster x=http://127.0.0.1:2501)
mkdir -p "$folder/1"
ip link add br0 type bridge && ip addr add 10.9.0.100/24 dev br0 && ip link set br0 up || fail "no bridge"

external() { ETCDCTL_API=3 etcdctl --endpoints $URL "$@"; }
etcd_start() { # NAME
    etcd "${member[@]}" --data-dir "$folder/$1" --listen-client-urls $URL --advertise-client-urls $URL \
        --listen-peer-urls http://127.0.0.1:2501 >>"$folder/etcd.log" 2>&1 &
    etcd_pid=$!
    wait_for 30 etcd external endpoint health || fail "etcd does not start"
}
# The outage is too short for a check-in to expire.
restore() { # NAME
    ETCDCTL_API=3 etcdctl snapshot restore "$folder/$1.db" "${member[@]}" --data-dir "$folder/$1" >/dev/null || fail "cannot restore $1"
    kill -9 "$etcd_pid"; wait "$etcd_pid"
    etcd_start "$1"
}
alive() { [ "$(external get --prefix "${prefix}alive/" --keys-only | grep -c .)" = "$1" ]; } # COUNT
changes() { # COUNT
    on 1 python3 -B -c 'import sys; sys.path.insert(0, "Tests/scale")
from api import API
api = API()
for n in range(int(sys.argv[1])): api.call("POST", "/volumes/load/options", {"options": {"user.n": str(n)}})' "$1" || fail "$1 changes"
}
lists() { alike "$2" "$(cli_on "$1" volume list -o name | sort | xargs)"; } # NODE NAMES

etcd_start first
for i in 1 2 3 4; do mkdir -p "$E2E_DISK/h$i"; echo 'open-join = true' >"$E2E_DISK/h$i/settings"; done
for i in 1 2; do printf 'etcd-endpoints = ["%s"]\netcd-insecure = true\n' $URL >>"$E2E_DISK/h$i/settings"; done
nodes_start 4
for i in 2 3 4; do line=$(cli_on $i peer pair) && must ${line#glustercli } >/dev/null || fail "h$i does not join"; done
settle
cluster=$(on 1 jq -r .cluster /var/lib/gd2/store/identity.json)
prefix=/gluster/$cluster/
on 1 cat "/var/lib/gd2/store/pki/$cluster/node-ca.pem" >"$folder/ca.pem"
ip netns add g1 && ip link add s1 type veth peer name eth0 netns g1 && ip link set s1 master br0 up || fail "no network"
ip -n g1 -b - <<<"link set lo up
    link set eth0 up
    addr add 10.9.0.101/24 dev eth0
    route add local 10.101.0.0/16 dev lo" || fail "no addresses"
for i in 1 2 3 4; do on $i ip route add 10.101.0.0/16 via 10.9.0.101; done
setsid ip netns exec g1 "$BIN/gd2-scale-nodes" --directory "$folder/1" --network 10.101 --count $((total - 4)) --peers $total \
    --authority "$folder/ca.pem" --voter 10.9.0.1 --voter 10.9.0.2 >"$folder/1.out" 2>&1 &
wait_for 30 "all nodes" alive $total || fail "not all nodes join: $(tail -n 5 "$folder/1.out")"
for volume in load keep; do must volume create $volume "h3:/run/bricks/$volume" force; done

say "a restore as in the manual, after two nodes have checked in again"
external snapshot save "$folder/one.db" >/dev/null || fail "no snapshot"
changes 60
for i in 3 4; do on $i node_hold gd2-store; done
wait_for 30 expiry alive $((total - 2)) || fail "h3 and h4 stay online"
for i in 3 4; do on $i node_release gd2-store; done
wait_for 30 "all nodes" alive $total || fail "h3 and h4 do not return"
settle 3 4
for i in 1 2 3 4; do on $i node_hold gd2-rest; on $i node_hold gd2-brickd; done
loads() { on 1 grep -c 'loaded all keys' /run/gd2-node/gd2-store.log; }
has_reloaded() { differ "$before" "$(loads)"; }
before=$(loads)
restore one
wait_for 30 "the reload" has_reloaded || fail "h1 does not reconnect"
for part in alive/ sessions/ locks/ cluster/members; do external del --prefix "$prefix$part" >/dev/null || fail "cannot delete $part"; done
external put "${prefix}cluster/epoch" '{"schema":1,"epoch":2}' || fail "cannot raise the epoch"
for i in 1 2 3 4; do on $i node_release gd2-rest; on $i node_release gd2-brickd; done
has_epoch() { alike 2 "$(on "$1" jq .epoch /var/lib/gd2/store/identity.json)"; }
for i in 1 2 3 4; do wait_for 30 "the epoch" has_epoch $i || fail "h$i keeps the old epoch"; done
wait_for 30 "all nodes" alive $total || fail "healthy nodes stay offline after the restore"
settle 1 2 3 4

say "a restore without a new epoch"
external snapshot save "$folder/two.db" >/dev/null || fail "no snapshot"
must volume delete keep --yes
must volume create ghost h1:/run/bricks/ghost force
changes 60
settle 1 2 3 4
restore two
for i in 1 2 3 4; do wait_for 30 "the reload" lists $i "keep load" || fail "h$i does not reload"; done
settle 1 2 3 4
retry cli_on 1 volume create real h1:/run/bricks/real force || fail "cannot create a volume"
changes 90
settle 1 2 3 4
for i in 1 2 3 4; do lists $i "keep load real" || fail "h$i has the volumes $(cli_on $i volume list -o name | xargs)"; done
