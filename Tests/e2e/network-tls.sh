# The same bricks serve a network that requires TLS and an unencrypted one. In the TLS network, only clients with a
# valid certificate are served, and a packet capture shows neither file names nor contents.
. Tests/e2e/nodes.sh
. Tests/e2e/cards.sh
. Tests/e2e/pki.sh
cluster_start 3
networks 20 30
authority ours; authority foreign

say "networks"
! cli_on 1 network create office --subnet 10.20.0.0/24 --tls required 2>/run/out || fail "TLS without a network of servers"
grep -q 'create that network first, with the reserved name "back"' /run/out || fail "$(cat /run/out)"
cli_on 1 network create back --subnet 10.9.0.0/24 && cli_on 1 network create office --subnet 10.20.0.0/24 --tls Required &&
    cli_on 1 network create guests --subnet 10.30.0.0/24 || fail "create"
known() { [ "$(cli_on 2 network show "$1" -o json | jq '[.peers[].address] | index(null) == null')" = true ]; }
for n in office guests; do wait_for 60 "the new cards" known $n || fail "$(cli_on 2 network show $n)"; done
cli_on 2 network list
exits 6 "requires TLS" cli_on 1 network delete back --yes
cli_on 1 volume create gv0 replica 3 h{1,2,3}:/run/bricks/b force --create-brick-dir && cli_on 1 volume set gv0 network.ping-timeout 3 && cli_on 1 volume start gv0 || fail "no volume"

say "clients of both"
client_start 20
client_start 30
for n in 20 30; do client $n bash -c "mkdir -p /run/mnt-$n /run/client-$n/glusterd; mount --bind /run/client-$n/glusterd /var/lib/glusterd"; done
encrypt() { client 20 touch /var/lib/glusterd/secure-access; }
served() { on $1 grep -q "management encryption enabled" /run/gd2-node/gd2-pmap.log; }
for i in 1 2 3; do
    wait_for 60 "certificate of h$i" on $i test -s /var/lib/gd2/brickd/tls/glusterfs.pem || fail "h$i has no certificate: $(on $i tail /run/gd2-node/gd2-brickd.log)"
    on $i bash -c '. Tests/e2e/node.sh; node_kill gd2-pmap'
    wait_for 60 "TLS of h$i" served $i || fail "h$i does not serve TLS"
done
cli_on 2 certificate create client1 --folder "$E2E_DISK/client1" && cp -a "$E2E_DISK/client1" /run/client-20/ssl || fail "no certificate for the client"
exits 6 "glusterfs.key already exists" cli_on 2 certificate create client2 --folder "$E2E_DISK/client1"
exits 5 "cannot find" cli_on 2 certificate show client2
must certificate create client2 --directory "$E2E_DISK/client2"
client 20 bash -c '. Tests/e2e/pki.sh; use_certificate /run/client-20/ssl' && encrypt || fail "no folder of certificates"
python3 Tests/e2e/capture.py k20 /run/capture & capture=$!
wait_for 20 "capture" test -e /run/capture || fail "the capture does not start"
for n in 20 30; do
    client $n mount -t glusterfs 10.$n.0.1:/gv0 /run/mnt-$n || fail "no mount in 10.$n.0.0: $(client $n tail -n 20 /var/log/glusterfs/run-mnt-$n.log)"
done
for n in 20 30; do wait_for 60 "bricks in 10.$n.0.0" connected $n || fail "not all bricks in 10.$n.0.0: $(client $n tail -n 20 /var/log/glusterfs/run-mnt-$n.log)"; done
client 20 bash -c 'echo content-of-a-file >/run/mnt-20/name-of-a-file' || fail "no write with TLS"
[ "$(client 30 cat /run/mnt-30/name-of-a-file)" = content-of-a-file ] || fail "the other client reads something else"
kill $capture; wait $capture
[ "$(stat -c %s /run/capture)" -gt 10000 ] || fail "nothing was captured"
! grep -aq "of-a-file" /run/capture || fail "the capture tells of the file"
cli_on 1 volume heal gv0 info | grep -q "Number of entries: 0" || fail "daemons of servers are not let in: $(cli_on 1 volume heal gv0 info)"

say "gd2-links fetches the volfile with the client's certificate"
client 20 sh -c 'echo $$ >/run/links.pid; exec "$0"' "$BIN/gd2-links" >/run/links.log 2>&1 &
wait_for 60 gd2-links grep -q "watching connections" /run/links.log || fail "$(cat /run/links.log)"
kill "$(</run/links.pid)"

say "all others in that network get nothing"
client 20 umount /run/mnt-20
port=$(cli_on 1 volume status gv0 -o json | jq '[.[] | select(.info.host | test("1$"))][0].port')
cat >/run/clear.vol <<VOL
volume clear
    type protocol/client
    option transport-type tcp
    option remote-host 10.9.0.1
    option remote-port $port
    option remote-subvolume /run/bricks/b
end-volume
VOL
no_mount() { # WHAT COMMAND...
    local what=$1; shift
    client 20 "$@" 2>/dev/null && client 20 timeout 20 cat /run/mnt-20/name-of-a-file 2>/dev/null && fail "$what reads the file"
    client 20 umount -l /run/mnt-20 2>/dev/null
}
client 20 ip route add 10.9.0.0/24 via 10.20.0.1
client 20 timeout 5 bash -c "exec 3<>/dev/tcp/10.9.0.1/$port" || fail "the port in the clear is not open at all"
no_mount "a client that speaks to the port in the clear" glusterfs -f /run/clear.vol /run/mnt-20 -l /run/clear.log
grep -q "Authentication failed\|SETVOLUME.*fail" /run/clear.log || fail "$(tail /run/clear.log)"
logs_refusal() { on 1 grep -q "GlusterFS client refused.*$1" /run/gd2-node/gd2-pmap.log; }
client 20 rm /var/lib/glusterd/secure-access
no_mount "a client that does not encrypt" mount -t glusterfs 10.20.0.1:/gv0 /run/mnt-20
wait_for 20 "the refusal in the log" logs_refusal "client=10.20.0.100.*office requires TLS" || fail "$(on 1 tail /run/gd2-node/gd2-pmap.log)"
encrypt
client 20 bash -c ". Tests/e2e/pki.sh; certificate $SSL_DIRECTORY foreign client1 && cp $E2E_DISK/client1/glusterfs.ca $SSL_DIRECTORY" || fail "no foreign certificate"
no_mount "a client with a foreign certificate" mount -t glusterfs 10.20.0.1:/gv0 /run/mnt-20
wait_for 20 "the refusal in the log" logs_refusal "client=10.20.0.100.*unable to get local issuer" || fail "$(on 1 tail /run/gd2-node/gd2-pmap.log)"
client 20 cp -a "$E2E_DISK/client1/." "$SSL_DIRECTORY"
cli_on 1 volume set gv0 auth.ssl-allow client2 || fail "set"
reads() {
    client 20 mount -t glusterfs 10.20.0.1:/gv0 /run/mnt-20 2>/dev/null && client 20 timeout 20 cat /run/mnt-20/name-of-a-file >/dev/null 2>&1
    local status=$?
    client 20 umount -l /run/mnt-20 2>/dev/null
    return $status
}
is_out() { ! reads; }
# Bricks apply the option after a short delay.
wait_for 30 "another name is refused" is_out || fail "a client of another name reads the file"
cli_on 1 volume set gv0 auth.ssl-allow client1,client2 || fail "set"
wait_for 30 "its name is taken" reads || fail "a client of a name that is allowed does not read the file"
client 20 mount -t glusterfs 10.20.0.1:/gv0 /run/mnt-20 && wait_for 60 "all bricks" connected 20 || fail "no mount with a good certificate"
[ "$(client 20 cat /run/mnt-20/name-of-a-file)" = content-of-a-file ] || fail "the file is another one"

say "a client with gd2's library survives volfile switches while it reads"
packaging/tls-guard/install "$E2E_DISK" || fail "cannot compile the library"
# Pauses before the header of each TLS record, like a preempted thread. An unprotected client then crashes at about
# every second switch.
cc -shared -fPIC -x c - -o "$E2E_DISK/slow.so" <<'C' || fail "cannot compile"
#include <sys/syscall.h>
#include <unistd.h>
ssize_t read(int file, void *buffer, size_t size) { if (size == 5) usleep(3000); return syscall(SYS_read, file, buffer, size); }
C
client 20 bash -c "mkdir /run/slow && LD_PRELOAD=$E2E_DISK/slow.so:$E2E_DISK/preload/libgd2-tls.so mount.glusterfs 10.20.0.1:/gv0 /run/slow" || fail "cannot mount"
client 20 bash -c 'cd /run/slow && exec 3>>held && until [ -e /run/switched ]; do echo x >&3 && echo y >other && cat other && sleep "$WRITE_PAUSE" || exit; done' >/dev/null & writer=$!
graphs() { client 20 readlink /run/slow/.meta/graphs/active; }
has_switched() { differ "$before" "$(graphs)"; }
for value in off on off on off on off on; do
    before=$(graphs)
    must volume set gv0 performance.quick-read $value
    wait_for 30 "a new graph" has_switched || fail "the client has not switched: $(client 20 tail -n 30 /var/log/glusterfs/run-slow.log)"
done
touch /run/switched
wait $writer && client 20 umount /run/slow || fail "the client has failed"

say "a new CA, while the client stays mounted"
trusts() { [ "$(on "$1" grep -c BEGIN /var/lib/gd2/brickd/tls/glusterfs.ca)" = "$2" ] && on "$1" openssl verify -CAfile /var/lib/gd2/brickd/tls/glusterfs.{ca,pem}; }
# Restarts gd2-pmap, as gd2-pmap-certificates.path does.
reload() { # NUMBER OF CAS
    for i in 1 2 3; do
        wait_for 60 "CAs of h$i" trusts $i "$1" || fail "h$i does not trust $1 CAs"
        on $i bash -c '. Tests/e2e/node.sh; node_hold gd2-pmap; node_release gd2-pmap; wait_for 60 pmap listens /run/glusterd.socket'
    done
}
prints brick-certificate/h1 cli_on 1 credential list
must credential revoke client-certificate/client2 --yes
must certificate rotate-ca
reload 2
must_not "locked out: client1" certificate rotate-ca --finish --yes
must certificate create client1 --folder "$E2E_DISK/renewed"
client 20 cp -a "$E2E_DISK/renewed/." "$SSL_DIRECTORY"
must credential replace network-ca --yes
reload 1
must certificate list

say "restarts of the programs"
on 2 bash -c '. Tests/e2e/node.sh; node_kill gd2-brickd; node_kill gd2-pmap'
pid=$(cli_on 1 volume status gv0 -o json | jq -r '.[] | select(.info.host | test("3$")) | .pid')
on 3 kill -9 "$pid"
# Each node has its own PID namespace, so a brick on another node can have the same PID.
restarted() { [ "$(cli_on 1 volume status gv0 -o json | jq -r --arg pid "$pid" 'map(select(.pid > 0 and (.pid != ($pid | tonumber) or (.info.host | test("3$") | not)))) | length >= 3')" = true ]; }
wait_for 60 "the brick's new process" restarted || fail "$(cli_on 1 volume status gv0)"
for n in 20 30; do wait_for 60 "bricks in 10.$n.0.0" connected $n || fail "not all bricks are back in 10.$n.0.0"; done

say "certificates that are no longer good"
client 20 umount /run/mnt-20
tls_port=$(on 1 grep -aoh 'gv0-server.listen-port=[0-9]*' $(on 1 pgrep -x glusterfsd | sed 's,.*,/proc/&/cmdline,') | tr -dc 0-9 | tail -c 5)
# With TLS 1.2, the client sees a rejection during the handshake.
brick_takes() { client 20 openssl s_client -brief -tls1_2 -connect "10.20.0.1:$tls_port" -cert "$1/glusterfs.pem" -key "$1/glusterfs.key" </dev/null 2>&1 | grep -q ESTABLISHED; }
brick_refuses() { ! brick_takes "$1"; }
shut_out() { # DIRECTORY REASON
    wait_for 30 "the brick's refusal" brick_refuses "$1" || fail "the brick takes $1"
    client 20 cp "$1"/glusterfs.{pem,key} "$SSL_DIRECTORY"
    no_mount "a client with $1" mount -t glusterfs 10.20.0.1:/gv0 /run/mnt-20
    wait_for 20 "the refusal in the log" logs_refusal "client=10.20.0.100.*$2" || fail "$(on 1 tail /run/gd2-node/gd2-pmap.log)"
}
brick_takes "$E2E_DISK/renewed" || fail "the brick refuses a good certificate"
shut_out "$E2E_DISK/client1" "unable to get local issuer"
on 1 env ETCDCTL_API=3 etcdctl --endpoints=unix:///run/gd2/store.sock get --print-value-only \
    "/gluster/$(on 1 jq -r .cluster /var/lib/gd2/store/identity.json)/secrets/gd2-brickd/gluster-authority-1" >"$PKI/gd2.json"
jq -r .certificate "$PKI/gd2.json" >"$PKI/gd2.pem"; jq -r .key "$PKI/gd2.json" >"$PKI/gd2.key"
certificate "$E2E_DISK/expired" gd2 client1 -days 0
shut_out "$E2E_DISK/expired" "has expired"
must certificate revoke client1 --yes
shut_out "$E2E_DISK/renewed" "certificate revoked"

say "TLS between servers"
must_not "volume stop gv0" network edit back --tls required
must volume stop gv0 --yes && must network edit back --tls required && must volume start gv0
wait_for 60 "bricks in 10.30.0.0" connected 30 || fail "not all bricks are back in 10.30.0.0"
python3 Tests/e2e/capture.py n3 /run/capture-back & capture=$!
wait_for 20 "capture" test -e /run/capture-back || fail "the capture does not start"
on 1 bash -c 'mount -t glusterfs localhost:/gv0 /run/mnt && echo content-of-a-file >/run/mnt/copy-of-a-file && umount /run/mnt' || fail "no mount on a server"
on 3 rm /run/bricks/b/name-of-a-file "$(on 3 find /run/bricks/b/.glusterfs -samefile /run/bricks/b/name-of-a-file)"
healed() { cli_on 1 volume heal gv0 full && on 3 grep -q content-of-a-file /run/bricks/b/name-of-a-file; }
wait_for 60 "a heal with TLS" healed || fail "not healed: $(on 1 tail /var/log/glusterfs/glustershd*.log)"
kill $capture; wait $capture
! grep -aq "of-a-file" /run/capture-back || fail "the capture between servers tells of the file"
client 30 umount /run/mnt-30
for n in 20 30; do kill "$(cat /run/client-$n/pid)"; done
say "done"
