# The volume secret is replaced on a volume that admits only trusted clients. Busy and idle mounts, a lock, shared
# storage and the self-heal daemon survive it and can reconnect later, and the old credentials are rejected.
. Tests/e2e/nodes.sh
cluster_start 2
shared=/run/gluster/shared_storage
must volume create gv0 replica 2 h{1,2}:/run/bricks/a force --create-brick-dir
must volume set gv0 auth.allow 10.9.0.99
must volume set gv0 config.gfproxyd on
must volume start gv0
must volume set all cluster.enable-shared-storage enable
for i in 1 2; do on $i mount -t glusterfs localhost:/gv0 /run/mnt || fail "mount on h$i"; done
on 2 bash -c 'mkdir /run/old && cat /run/mnt/.meta/graphs/active/volfile >/run/old.vol' || fail volfile
on 2 sed -i -n '/^volume gv0-client-0$/,/^end-volume/p' /run/old.vol
on 2 sed -i -E '/option/{/remote-|transport-type|username|password/!d}' /run/old.vol
mount_old() { on 2 glusterfs -f /run/old.vol -l /run/old.log /run/old && on 2 test -e /run/old/private; }
on 1 touch /run/mnt/private || fail write
mount_old || fail "the copied credentials do not work: $(on 2 tail /run/old.log)"
on 1 python3 Tests/e2e/writer.py /run/mnt/w /run/stop &
writer=$!
on 1 python3 -c '
import fcntl, os, time
file = open("/run/mnt/lock", "w")
fcntl.lockf(file, fcntl.LOCK_EX)
open("/run/locked", "w")
while not os.path.exists("/run/stop"):
    time.sleep(0.2)' &
wait_for 30 lock on 1 test -e /run/locked || fail "no lock"
on 1 bash -c 'mkdir /run/thin && glusterfs --thin-client -s localhost --volfile-id gv0 /run/thin' || fail "thin mount"
on 1 bash -c 'exec 3>/run/mnt/temp; rm /run/mnt/temp; touch /run/deleted; until [ -e /run/finish ]; do sleep 0.2; done; echo x >&3' &
temporary=$!
wait_for 30 deletion on 1 test -e /run/deleted || fail "no deleted file"
processes() { for i in 1 2; do on $i pgrep -f "glusterfsd |glusterfs .* $shared\$"; done; }
before=$(processes)
progress() { on 1 curl -sf --unix-socket /run/gd2/rest.sock http://x/v1/credentials | jq -r '.credentials[] | select(.name == "volume-secret") | .progress // "done"'; }
shows() { progress | grep -q "$1"; }

say "the replacement waits for every node"
exits 3 "new credentials" cli_on 1 credential replace volume-secret --dry-run
on 2 node_hold gd2-brickd
must credential replace volume-secret --yes
wait_for 30 blocker shows "phase 1.*on h2" || fail "$(progress)"
on 2 node_release gd2-brickd
wait_for 30 blocker shows "on h1, process .* deleted file" || fail "$(progress)"
on 1 touch /run/finish
wait $temporary || fail "the deleted file was lost"
wait_for 60 replacement shows '^done$' || fail "$(progress)"

say "the old credentials are rejected"
wait_for 30 rejection on 2 grep -q "Authentication failed" /run/old.log || fail "the old client is still connected"
wait_for 30 unmount not on 2 grep -q " /run/old " /proc/self/mounts || fail "the old client is still mounted"
if mount_old; then fail "the old credentials still work"; fi

say "trusted clients continue"
wait_for 30 gfproxyd on 1 test -e /run/thin/lock || fail "the thin mount has failed"
refused BlockingIOError on 2 python3 -c 'import fcntl; fcntl.lockf(open("/run/mnt/lock", "a"), fcntl.LOCK_EX | fcntl.LOCK_NB)'
on 1 touch $shared/file && on 2 test -e $shared/file || fail "shared storage"
equal "bricks and shared storage clients" "$before" "$(processes)"

say "they reconnect to a restarted brick"
must volume reset-brick gv0 h2:/run/bricks/a start
on 1 bash -c 'echo healed >/run/mnt/missed' || fail write
must volume reset-brick gv0 h2:/run/bricks/a stop
wait_for 60 heal on 2 grep -q healed /run/bricks/a/missed || fail "the file is not healed"
for i in 1 2; do
    wait_for 30 reconnect on $i connected_to_all /run/mnt || fail "the mount on h$i does not reconnect"
    not on $i grep -rl "Authentication failed" /var/log/glusterfs --exclude-dir=bricks || fail "a client on h$i was rejected"
done
on 1 touch /run/stop
wait $writer || fail "the writer failed"

say "a damaged record is repaired"
key=/gluster/$(on 1 jq -r .cluster /var/lib/gd2/store/identity.json)/options/volume-secret
on 1 env ETCDCTL_API=3 etcdctl --endpoints=unix:///run/gd2/store.sock put "$key" damaged || fail put
wait_for 30 repair shows '^done$' || fail "the record stays damaged"

end_if_short
say "a node that missed a forced switch restarts its daemons"
healer=$(on 2 pgrep -f shd/gv0) || fail "no self-heal daemon"
on 2 node_hold gd2-brickd
must credential replace volume-secret --force --yes
wait_for 120 "phase 3" shows "phase 3" || fail "$(progress)"
on 2 node_release gd2-brickd
wait_for 60 replacement shows '^done$' || fail "$(progress)"
[ "$(on 2 pgrep -f shd/gv0)" != "$healer" ] || fail "the self-heal daemon keeps the old credentials"
