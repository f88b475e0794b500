# Measures one client's throughput in MiB/s, with and without TLS, under gd2 and under glusterd.
# Run it with: VERBOSE=1 Tests/e2e/run Tests/bench/networks.sh
. Tests/e2e/nodes.sh
. Tests/e2e/cards.sh
. Tests/e2e/pki.sh
nodes_start 1
networks 20 30
mkdir -p /run/mnt /run/secure
touch /run/secure/secure-access
for n in 20 30; do client_start $n; done
median() { printf '%s\n' "$@" | sort -n | sed -n 3p; }
measure() { # TITLE NETWORK VOLUME
    client "$2" mount -t glusterfs -o direct-io-mode=enable "10.$2.0.1:/$3" /run/mnt || fail "$1: no mount"
    local writes=() reads=() began
    for _ in 1 2 3 4 5; do
        began=$(milliseconds)
        client "$2" dd if=/dev/zero of=/run/mnt/f bs=1M count=256 status=none && writes+=($((256000 / ($(milliseconds) - began)))) || fail "$1: write"
        began=$(milliseconds)
        client "$2" dd if=/run/mnt/f of=/dev/null bs=1M status=none && reads+=($((256000 / ($(milliseconds) - began)))) || fail "$1: read"
    done
    echo "$1: write $(median "${writes[@]}"), read $(median "${reads[@]}")"
    client "$2" umount /run/mnt
}
{
    must network create back --subnet 10.9.0.0/24
    must network create office --subnet 10.20.0.0/24 --tls required
    must network create guests --subnet 10.30.0.0/24
    must certificate create client --directory "$E2E_DISK/ssl"
    must volume create gv0 h1:/run/bricks/a force
    must volume start gv0
} >/dev/null
known() { [ "$(cli_on 1 network show guests -o json | jq '.peers[0].address')" != null ] && on 1 test -s /var/lib/gd2/brickd/tls/glusterfs.pem; }
wait_for 60 "addresses and a certificate" known || fail "the networks are not ready"
on 1 bash -c '. Tests/e2e/node.sh; node_hold gd2-pmap; node_release gd2-pmap; wait_for 60 pmap listens /run/glusterd.socket'
client 20 bash -c ". Tests/e2e/pki.sh; use_certificate $E2E_DISK/ssl && mount --bind /run/secure /var/lib/glusterd" || fail "no certificate"
measure "gd2, in the clear" 30 gv0
measure "gd2, TLS" 20 gv0

must volume stop gv0 --yes >/dev/null
on 1 bash -c ". Tests/e2e/node.sh; . Tests/e2e/pki.sh; node_hold gd2-pmap; rm /run/glusterd.socket; find /var/lib/glusterd -maxdepth 2 -lname '*gd2/.node/*' -delete; use_certificate $E2E_DISK/ssl; glusterd -p /run/glusterd.pid"
client 20 umount /var/lib/glusterd
for n in 20 30; do g volume create v$n 10.$n.0.1:/run/bricks/$n force >/dev/null || fail "no volume of glusterd"; done
{ g volume set v20 client.ssl on && g volume set v20 server.ssl on && g volume start v20 && g volume start v30; } >/dev/null || fail "glusterd's volumes do not start"
measure "glusterd, in the clear" 30 v30
measure "glusterd, TLS" 20 v20
