# Each feature works under the shipped units, whose sandboxes deny none of its system calls. Features that need a second host
# or glusterd are in features-sites.sh. Fails if a directory of Sources/Features is in neither script.
. Tests/hosts/library
. Tests/hosts/sandboxed
for directory in Sources/Features/*/; do
    name=$(basename "$directory")
    grep -qx "feature $name" Tests/hosts/{features*,gateways}.sh || fail "no script runs $directory under the units: add \"feature $name\" and its checks"
done
sandboxed_start 1
check disks 'cd /data && truncate -s 2G btrfs.img && mkfs.btrfs -q btrfs.img >/dev/null && mkdir images /mnt/{btrfs,rep,dist,sized,loop,copy,block} &&
    mount -o loop btrfs.img /mnt/btrfs'
serve() { gd2 volume start "$1"; check mount "mount -t glusterfs h1:/$1 /mnt/$1"; }

say "webhooks"
cat >"$LABDIR/h1/data/receiver.py" <<'PY'
import http.server
class Receiver(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        with open("/data/events", "ab") as file:
            file.write(self.rfile.read(int(self.headers["Content-Length"])) + b"\n")
        self.send_response(204)
        self.end_headers()
http.server.HTTPServer(("198.51.100.1", 9000), Receiver).serve_forever()
PY
check receiver 'systemd-run -q python3 /data/receiver.py'
gd2 events webhook-add http://h1:9000/

feature Hooks
check hook 'd=/var/lib/glusterd/hooks/1/start/post; mkdir -p $d && printf "#!/bin/sh\necho \$1 >>/data/hooked\n" >$d/S10test && chmod +x $d/S10test'
gd2 volume create rep replica 2 h1:/data/rep{1,2} force
gd2 volume create dist h1:/data/dist1 force
serve rep; serve dist
check "only root can enter the volume" 'setpriv --reuid 1000 --regid 1000 --clear-groups ls /mnt/dist'
await "the hook has not run" 'grep -x -- --volname=rep /data/hooked && grep -x status=1 /var/lib/glusterd/vols/rep/info'
await "the webhook has no event" 'grep volume.started /data/events'

feature Gfproxy
gd2 volume set dist config.gfproxyd on
await "the thin client does not mount" 'mountpoint -q /mnt/copy || glusterfs --thin-client -s h1 --volfile-id dist /mnt/copy; ls /mnt/copy && mountpoint -q /mnt/copy'
await "the thin client cannot write" 'echo proxied >/mnt/copy/thin && sync /mnt/copy/thin && grep proxied /data/dist1/thin'
check "the thin client cannot read" 'echo direct >/mnt/dist/thick && grep direct /mnt/copy/thick'
check umount 'rm /mnt/copy/{thin,thick} && umount /mnt/copy'
gd2 volume set dist config.gfproxyd off

feature Quota
check write 'mkdir -p /mnt/dist/home/{ann,bob} && ln -s home /mnt/dist/link'
gd2 volume quota dist enable
gd2 volume quota dist soft-timeout 0
gd2 volume quota dist hard-timeout 0
gd2 volume quota dist limit-usage /home/ann 1MB
gd2 volume quota dist limit-objects /home/bob 5
check "a limit is set through a link" 'glustercli volume quota dist limit-usage /link/ann 1MB 2>&1 | grep "has no directory"'
await "the size limit is not enforced" 'dd if=/dev/zero of=/mnt/dist/home/ann/$RANDOM bs=128k count=16 oflag=sync 2>&1 | grep "quota exceeded"'
await "the object limit is not enforced" 'touch /mnt/dist/home/bob/$RANDOM-{1..6} 2>&1 | grep "quota exceeded"'
await "usage is not listed" 'glustercli volume quota dist list /home/ann | grep "Yes *Yes"'
gd2 volume quota dist disable

feature Profile
gd2 volume profile rep start
await "no writes are counted" 'echo x >/mnt/rep/file && glustercli volume profile rep info cumulative | grep -w WRITE'

feature BrickDetails
check "no inode counts" 'glustercli volume status rep detail | grep -w "rep1 .* $(stat -f -c %c /data)"'
check lock 'systemd-run -q --unit holder flock /mnt/rep/file sleep infinity'
await "the file is not locked" '! flock -n /mnt/rep/file true'
check "the open file is not listed" 'glustercli volume status rep fd | grep "rep2  */file"'

feature Locks
gd2 volume clear-locks rep /file kind granted posix
check "the lock remains" 'flock -n /mnt/rep/file true && systemctl stop holder'

feature Statedump
# The dumps of GlusterFS 11 have no mallinfo section.
marker=mempool
[[ $(glusterfsd --version) != "glusterfs 10."* ]] || marker=mallinfo_arena
check "no state dump" 'grep -lF '$marker' $(glustercli volume statedump rep mem -o name || echo /none) </dev/null'

feature SelfHeal
gd2 volume reset-brick rep h1:/data/rep2 start
gd2 volume set rep cluster.quorum-type none
check write 'echo missed >/mnt/rep/missed'
await "the pending heal is not listed" 'glustercli volume heal rep info | grep /missed'
check wipe 'rm -r /data/rep2 && mkdir /data/rep2'
gd2 volume reset-brick rep h1:/data/rep2 commit --allow-root-dir
await "the reset brick is not healed" 'glustercli volume heal rep; grep missed /data/rep2/missed && glustercli wait volume rep --for healed --timeout 2'
gd2 volume replace-brick rep h1:/data/rep2 h1:/data/rep3 force
await "the new brick is not healed" 'glustercli volume heal rep; grep missed /data/rep3/missed'

feature Bitrot
gd2 volume bitrot rep enable
gd2 volume bitrot rep signing-time 1
gd2 volume bitrot rep scrub-throttle aggressive
check write 'echo precious >/mnt/rep/signed'
# Signing is slow, so this check continues further down.

feature Rebalance
check write 'for n in {1..30}; do echo $n >/mnt/dist/$n; done'
gd2 volume add-brick dist h1:/data/dist2 force
gd2 volume rebalance dist start force
gd2 volume rebalance dist wait
check "no file has moved" 'find /data/dist2 -maxdepth 1 -type f -size +0 | grep -q .'
gd2 volume remove-brick dist h1:/data/dist2 start
await "the brick is not removed" 'glustercli --yes volume remove-brick dist h1:/data/dist2 commit'
check "files are missing" '[ "$(cat /data/dist1/{1..30})" = "$(seq 30)" ]'

feature Devices
gd2 device add h1 /mnt/btrfs --tags btrfs
gd2 device add h1 /data/images --tags images --provisioner loop
gd2 volume create sized --size 300M --tags btrfs
gd2 volume create loop --size 300M --tags images
serve sized; serve loop
gd2 volume grow loop 300M
await "no event reports the growth" 'glustercli events --volume loop --since 10m -o name | grep -x volume.expanded'
await "the image has not grown" '[ $(df -m --output=avail /mnt/loop | tail -n 1) -ge 600 ]'
check "the subvolume has no limit" 'btrfs qgroup show -r /mnt/btrfs | grep -E "3[0-9]{2}[.][0-9]+MiB"'

feature Repair
check "the failure has no effect" 'glustercli what-if device h1 /mnt/btrfs | grep "^sized .*unavailable .*impossible"'
check "a delay without a unit is accepted" 'glustercli repair enable --after 30 2>&1 | grep "add a unit"'
gd2 repair enable --after 1h
check "the delay is reset" 'glustercli repair enable --at-once 3 | grep "rebuilt 1 h after"'
gd2 device edit h1 /data/images --state failed
gd2 task run repair
check "the failure is not timed" 'glustercli repair status | grep "^h1:/data/images .*marked as failed"'
check "the only copy would be replaced" 'glustercli repair plan | grep "^loop .*no redundancy"'
gd2 device edit h1 /data/images --state enabled
gd2 repair disable

feature BlockVolumes
gd2 block create image --size 20M --type ext4 --hosting-volume loop
check "the image has no file system" 'blkid -p /mnt/loop/image | grep ext4'
gd2 block delete image
await "the image remains" '! ls /mnt/loop | grep image'

feature Snapshots
check write 'echo first >/mnt/sized/file && sync /mnt/sized/file'
gd2 snapshot create s1 sized
check write 'echo second >/mnt/sized/file && umount /mnt/sized'
holds_first() { await "$1 does not have the snapshot's file" "mount -t glusterfs h1:/$1 /mnt/copy && { grep first /mnt/copy/file; s=\$?; umount /mnt/copy; exit \$s; }"; }
gd2 snapshot activate s1
holds_first snaps/s1/sized
gd2 snapshot deactivate s1
gd2 snapshot clone cloned s1
gd2 volume start cloned
holds_first cloned
gd2 volume stop sized
gd2 snapshot restore s1
gd2 volume start sized
holds_first sized
gd2 snapshot delete s1

feature Backups
check credentials 'echo RESTIC_PASSWORD=sandboxed >/data/credentials'
gd2 backup target add disk /data/backups --credentials /data/credentials --allow-root-dir
gd2 backup create sized
gd2 backup restore disk sized --to dist --path /file
await "the file is not restored" 'grep first /mnt/dist/file'

say "Bitrot, continued"
# gd2 restarts a signer that gets no events from the other brick. A new signer signs every file again, even a damaged one
# (bit-rot.c, bitd_oneshot_crawl), so each attempt writes new damage.
is_detected() {
    run 'echo $RANDOM | dd of=/data/rep1/signed conv=notrunc status=none; glustercli volume bitrot rep scrub ondemand'
    wait_for 3 run 'glustercli volume bitrot rep scrub status -o name | grep /data/rep1/signed'
}
wait_for 150 is_detected ||
    fail "the damage is not found: $(run 'getfattr -d -m bit-rot -e hex /data/rep?/signed; glustercli volume bitrot rep scrub status' | tr -s '\n' ' ')"

say "store snapshot and support bundle"
gd2 cluster snapshot save
check "no intact snapshot" 'glustercli cluster snapshot list -o json | jq -e "length > 0 and all(.damaged | not)"'
gd2 support-bundle /data/bundle.tar.gz
check "the bundle has no journal" 'tar -xOf /data/bundle.tar.gz | grep -c "process started"'

say "deletion"
check umount 'umount /mnt/{rep,dist,loop}'
for volume in loop sized cloned dist; do gd2 volume stop $volume; gd2 volume delete $volume; done

feature Salvage
gd2 volume recover
await "no brick has a label" 'find /mnt/btrfs /data -path "*/.glusterfs/gd2-volume.json" | grep .'

feature Reattach
gd2 trash restore loop
gd2 volume delete loop
gd2 trash empty
await "an image remains" '! findmnt -rn | grep /data/images && ! find /data/images -type f -size +1M | grep .'

say "networks and certificates"
check address 'ip address add 203.0.113.1/24 dev eth0'
gd2 peer edit h1 --address 198.51.100.1 --address 203.0.113.1
gd2 network create back --subnet 198.51.100.0/24
gd2 network create office --subnet 203.0.113.0/24 --tls required
await "gd2-pmap has no certificate" 'journalctl -u gd2-pmap | grep "management encryption enabled"'
gd2 certificate create client --directory /data/client
await "the certificate is not accepted" 'cd /data/client && openssl s_client -connect 203.0.113.1:24007 -cert glusterfs.pem -key glusterfs.key \
    -CAfile glusterfs.ca -verify_return_error </dev/null >/dev/null'

for unit in gd2-store gd2-rest; do
    check "$unit cannot read the load" "nsenter -m -t \$(systemctl show -P MainPID $unit) grep / /run/gd2/loadavg"
done
nothing_denied
say "done"
