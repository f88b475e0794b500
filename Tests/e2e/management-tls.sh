# GlusterFS management encryption (the secure-access file) works on the same port as HTTPS.
. Tests/e2e/node.sh
. Tests/e2e/pki.sh
pki=$PKI
authority ours; authority foreign
certificate "$pki/server" ours; certificate "$pki/client" ours
# Install the certificate where stock clients read it.
use_certificate "$pki/client"
PMAP_FLAGS="--set certificate-directory=$pki/server"
node_start
cli volume create gv0 127.0.0.1:/run/bricks/b1 force --create-brick-dir || fail create
cli volume start gv0 || fail start
mkdir -p /run/mnt /run/plain
mount -t glusterfs 127.0.0.1:/gv0 /run/plain || fail "a mount in the clear"

code() { curl -sk -o /dev/null -w '%{http_code}' "$@"; }
for way in http://127.0.0.1 https://127.0.0.1 https://localhost "--no-alpn https://127.0.0.1" "--no-alpn https://localhost" "--no-alpn --tls-max 1.2 https://127.0.0.1"; do
    [ "$(code $way:24007/ping)" = 200 ] || fail "curl $way"
done
node_hold gd2-rest; rm -f /run/gd2/handover.sock
[ "$(code --no-alpn https://127.0.0.1:24007/ping)" = 503 ] || fail "no 503 without gd2-rest"
node_release gd2-rest

say "a mount with management encryption"
touch /var/lib/glusterd/secure-access
mount -t glusterfs 127.0.0.1:/gv0 /run/mnt || fail "no mount: $(tail -n 5 /var/log/glusterfs/run-mnt.log)"
grep -q "SSL support for MGMT is ENABLED" /var/log/glusterfs/run-mnt.log || fail "the client does not encrypt"
echo before >/run/mnt/file || fail write
node_kill gd2-pmap
echo after >>/run/mnt/file || fail "write without gd2-pmap"
[ "$(cat /run/plain/file)" = "$(printf 'before\nafter')" ] || fail "the file is not whole"
wait_for 20 "gd2-pmap" listens /run/glusterd.socket || fail "gd2-pmap does not come back"
clients() { cli volume status gv0 clients -o json | jq -e 'map(select(.trusted)) | length >= 2'; }
wait_for 30 "both clients" clients || fail "not both clients are back and trusted: $(cli volume status gv0 clients)"
cli volume set gv0 performance.cache-size 65MB || fail set
has_new() { grep -q "cache-size using set value 65MB" /var/log/glusterfs/run-mnt.log; }
wait_for 20 "the new volfile" has_new || fail "the client is not told of a change"
umount /run/mnt || fail umount

say "clients that are refused"
# gd2-pmap logs a rejection only after the client has received it.
refused_once() { [ "$(grep -c "GlusterFS client refused.*$1" "$RUN/gd2-pmap.log")" = 1 ]; }
certificate "$pki/client" foreign
mount -t glusterfs 127.0.0.1:/gv0 /run/mnt 2>/dev/null && fail "a foreign certificate is taken"
wait_for 20 "the refusal in the log" refused_once "client=127.0.0.1.*unable to get local issuer" || fail "not named: $(tail -n 5 "$RUN/gd2-pmap.log")"
python3 - <<'PY' || fail "a client without a certificate is answered"
import socket, ssl, struct
context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
with context.wrap_socket(socket.create_connection(("127.0.0.1", 24007), 20)) as s:
    # NULL of GlusterFS's handshake program.
    s.sendall(struct.pack(">11I", 0x80000028, 1, 0, 2, 14398633, 2, 0, 0, 0, 0, 0))
    assert s.recv(100) == b""
PY
wait_for 20 "the refusal in the log" refused_once "no certificate was sent" || fail "not named: $(tail -n 5 "$RUN/gd2-pmap.log")"
certificate "$pki/client" ours

say "encryption required"
node_hold gd2-pmap
echo 'require-encryption = true' >/etc/gd2/gd2-pmap.toml
node_release gd2-pmap
wait_for 20 "gd2-pmap" listens /run/glusterd.socket || fail "gd2-pmap does not come back"
mount -t glusterfs 127.0.0.1:/gv0 /run/mnt || fail "no mount with encryption"
umount /run/mnt
rm /var/lib/glusterd/secure-access
mount -t glusterfs 127.0.0.1:/gv0 /run/mnt 2>/dev/null && fail "a client in the clear is let in"
wait_for 20 "the refusal in the log" refused_once "is not encrypted" || fail "not named: $(tail -n 5 "$RUN/gd2-pmap.log")"
umount /run/plain
node_stop
say "done"
