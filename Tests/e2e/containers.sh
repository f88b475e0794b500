# Three containers with packaging/container/gd2-node and an external etcd, without systemd. While a client writes, one is
# stopped and started, and another is killed and restarted with a different address.
. Tests/e2e/node.sh
export PATH=$BIN:$PATH
ip link add br0 type bridge && ip addr add 10.9.0.100/24 dev br0 && ip link set br0 up || fail "no bridge"
etcd --data-dir "$E2E_DISK/etcd" --listen-client-urls http://10.9.0.100:2379 --advertise-client-urls http://10.9.0.100:2379 \
    >"$E2E_DISK/etcd.log" 2>&1 &
printf 'etcd-endpoints = ["http://10.9.0.100:2379"]\netcd-insecure = true\n' >/etc/gd2/gd2-store.toml
# Stands in for the cluster's DNS.
echo "127.0.0.1 localhost" >/run/hosts
mount --bind /run/hosts /etc/hosts
at_exit '[ $? = 0 ] || tail -n 12 "$E2E_DISK"/h?/log'

start() { # NODE ADDRESS: only the state and bricks persist across restarts
    local disk=$E2E_DISK/h$1 hosts
    mkdir -p "$disk"/{gd2,glusterd,bricks}
    hosts=$(grep -vw "h$1" /etc/hosts; echo "$2 h$1"); echo "$hosts" >/etc/hosts
    ip netns add "h$1" && ip link add "n$((cables += 1))" master br0 up type veth peer name eth0 netns "h$1" &&
        ip -n "h$1" -b - <<<"link set lo up
            link set eth0 up
            addr add $2/24 dev eth0" || fail "no network for h$1"
    NODE_ADDRESS=h$1 nsenter --net="/run/netns/h$1" unshare -m -u -p -f --mount-proc --kill-child bash -ec '
        hostname $1; mount -t tmpfs run /run; mount -t tmpfs logs /var/log/glusterfs; mkdir /run/bricks
        mount --bind $0/gd2 /var/lib/gd2; mount --bind $0/glusterd /var/lib/glusterd; mount --bind $0/bricks /run/bricks
        exec packaging/container/gd2-node' "$disk" "h$1" >>"$disk/log" 2>&1 &
    outer[$1]=$!
    wait_for 30 "h$1" pgrep -P $! && first[$1]=$(pgrep -P $!) || fail "h$1 has no process"
    wait_for 60 "h$1" curl -sf --noproxy '*' "http://$2:24007/ping" || fail "h$1 is not ready"
}
stop() { # NODE SIGNAL
    local status
    kill "-$2" "${first[$1]}"; wait "${outer[$1]}"; status=$?
    ip -n "h$1" link del eth0; ip netns del "h$1"
    return $status
}
on() { nsenter -t "${first[$1]}" -m -n -u -p bash -c 'cd "$0" && . Tests/e2e/node.sh && "$@"' "$PWD" "${@:2}"; }
cables=0
for i in 1 2 3; do start $i 10.9.0.$i; done
for i in 1 2 3; do wait_for 60 changes on $i takes_changes || fail "h$i takes no changes"; done
for i in 2 3; do
    line=$(on 1 cli peer token create | grep -o 'peer join .*') && on $i cli $line || fail "h$i does not join"
done
retry on 1 cli volume create gv0 replica 3 h{1,2,3}:/run/bricks/b force && on 1 cli volume start gv0 || fail gv0
on 1 cli volume set gv0 network.ping-timeout 5
mkdir /run/mnt && mount -t glusterfs h1:/gv0 /run/mnt || fail mount
python3 Tests/e2e/writer.py /run/mnt/files /run/enough & writer=$!
converge() {
    back() { [ "$(on 1 cli volume status gv0 connections -o json | jq 'map(select(.clients | any(.kind == "fuse"))) | length')" = 3 ]; }
    wait_for 60 client back && on 1 cli wait volume gv0 --for healed --timeout 300 || fail "$(on 1 cli volume status gv0)"
    kill -0 $writer || fail "the client saw an error"
}
converge

say "a program is started again"
on 2 pkill -KILL -x gd2-rest
wait_for 30 gd2-rest on 2 has_peers || fail "gd2-rest stays away"

say "a restart"
stop 2 TERM || fail "h2 ends with status $?"
start 2 10.9.0.2
converge

say "a move"
stop 3 KILL
start 3 10.9.0.33
converge
on 3 cli volume set gv0 performance.write-behind off || fail "h3 makes no changes"
touch /run/enough
wait $writer || fail "the client saw an error"
umount /run/mnt
