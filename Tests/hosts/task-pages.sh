# The manual's routine tasks work as written, from installation to a shutdown, and print what the pages show.
# Needs up to 2400 s.
. Tests/hosts/library
. Tests/hosts/manual
SUBSTITUTES+=(s3:https://s3.example.net/gluster=/mnt/usb/gluster https://hooks.example=http://h4:9000 collector:4318=h4.lab:9000)

cat >"$LABDIR/receiver.py" <<'PY'
import http.server
class Receiver(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.send_response(204)
        self.end_headers()
http.server.ThreadingHTTPServer(("", 9000), Receiver).serve_forever()
PY

empty_machines 200G
check secrets 'cd /data && umask 077 && echo RESTIC_PASSWORD=passphrase >FILE && echo secret | tee secret-file >ann.password'
on h4 systemd-run -q --unit receiver python3 -c "$(<"$LABDIR/receiver.py")" || fail "no receiver"
follow install.md 'Install the package'
STEPS='peer pair' follow nodes.md 'Add a node'
code=$(grep -o 'gd2-[^ ]*' <<<"$OUTPUT") || fail "no pairing code"
SUBSTITUTES+=("CODE=$code")
STEPS='peer add|wait' follow nodes.md 'Add a node'
cluster_join h3; cluster_wait h1 3; settle $NODES

follow first-volume.md 'On devices'
follow mount.md 'Mount with the GlusterFS client'
HOST=h4 check write 'mkdir -p /mnt/home/ann && echo hello >/mnt/home/ann/notes.txt'
follow grow.md 'Grow a volume on devices'
follow users.md 'Create a user'
gd2 volume create web-shop --size 1G --replica 3
STEPS=https-ca follow https.md 'Set up a client'
cp "$LABDIR"/h1/data/{gd2-ca.pem,ann.token} "$DATA" || fail "cannot copy the client's files"
STEPS=endpoint follow https.md 'Set up a client'
follow https.md 'Replace the CA'
follow metrics.md Setup
follow events.md Webhooks
STEPS=enable follow traces.md Traces
gd2 volume list
HOST=h4 await "the collector has no trace" 'journalctl -u receiver | grep /v1/traces'
STEPS=disable follow traces.md Traces
follow data-credentials.md 'Volume secret'
follow repair.md 'Enable repair'
follow snapshots.md 'Take a snapshot'
follow snapshots.md 'Mount a snapshot'
follow snapshots.md Schedules

follow backups.md 'Add a target'
follow backups.md 'Back up'
HOST=h4 check delete 'rm /mnt/home/ann/notes.txt'
follow backups.md Restore
follow quota.md 'Limit a directory'
HOST=h4 check unmount 'echo newer >/mnt/home/ann/notes.txt && umount /mnt'

follow snapshots.md 'Restore a snapshot'
follow exports.md Setup
hasten_heals
gd2 wait cluster --for healthy --timeout 15m
follow nodes.md Maintenance
follow doctor.md Health

follow shutdown.md 'Power off'
boot stop $NODES
for host in $NODES; do power_off "$host"; boot heal "$host"; done
boot start 3 >/dev/null || fail "the nodes do not boot"
follow shutdown.md 'Power on'
prints hello on h4 nfs-cat "nfs://$VIP/gv0/home/ann/notes.txt?version=4"

follow multiplexing.md 'Enable or disable'
follow bitrot.md 'Enable detection'
follow kubernetes.md 'Install gd2-csi'
STEPS='block create' follow block-volumes.md 'Block volumes'
hosting=$(grep -om 1 'block_hosting_volume_[0-9a-f-]*' <<<"$OUTPUT") || fail "no hosting volume"
SUBSTITUTES+=("HOSTING-VOLUME=$hosting")
STEPS=^client follow block-volumes.md 'Block volumes'
HOST=h4 check unmount 'umount /mnt/db1 /mnt/hosting'
samples_match
