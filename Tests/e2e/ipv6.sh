# On a node without an IPv4 address, a new volume uses IPv6 automatically, a stock client mounts it, and bricks heal.
. Tests/e2e/node.sh
ip link add d0 type veth peer name d1 && ip link set d1 up && ip link set d0 up && ip addr add fd00:9::1/64 dev d0 nodad || fail "no IPv6 here"
{ echo "127.0.0.1 localhost"; echo "fd00:9::1 $(hostname)"; } >/run/hosts
mount --bind /run/hosts /etc/hosts || fail hosts
node_start
mkdir -p /run/bricks/b{1,2,3} /run/mnt
cli volume create gv0 replica 3 "$(hostname)":/run/bricks/b{1,2,3} force || fail create
family() { cli volume info gv0 -o json | jq -r '.[0].options["transport.address-family"]'; }
[ "$(family)" = inet6 ] || fail "address family $(family)"
cli volume start gv0 || fail start
mounted() { mount -t glusterfs -o xlator-option=transport.address-family=inet6 "$(hostname):/gv0" /run/mnt && echo six >/run/mnt/f; }
wait_for 20 mount mounted || { mounted; tail -n 20 /var/log/glusterfs/run-mnt.log; fail mount; }
for b in 1 2 3; do [ "$(cat /run/bricks/b$b/f)" = six ] || fail "b$b lacks the file"; done
all_healed() { [ "$(cli volume heal gv0 info summary -o json | jq 'map(.["total-entries"]) | max')" = 0 ]; }
wait_for 20 "nothing pending" all_healed || fail "entries stay"
cli volume reset gv0 || fail reset
[ "$(family)" = inet6 ] || fail "a reset made the volume unreachable"
umount /run/mnt
unreachable() { cli doctor -o json | jq -e '.findings | any(.code == "VOLUME_UNREACHABLE")'; }
no_finding VOLUME_UNREACHABLE || fail "a volume that can be mounted is reported"

say "a volume that was made for IPv4"
mkdir -p /run/bricks/c1
cli volume create gv1 "$(hostname)":/run/bricks/c1 force || fail create
cli volume set gv1 transport.address-family inet --yes || fail "set inet"
cli volume start gv1 || fail start
unreachable || { cli doctor; fail "a volume that can't be mounted is not reported"; }
cli volume set gv1 transport.address-family inet6 --yes || fail "set inet6"
cli volume stop gv1 --yes && cli volume start gv1 || fail restart
mounted() { mount -t glusterfs -o xlator-option=transport.address-family=inet6 "$(hostname):/gv1" /run/mnt && echo six >/run/mnt/f; }
wait_for 20 "mount again" mounted || { cli volume status gv1; fail "no mount after the option was set"; }
umount /run/mnt
node_stop
say "done"
