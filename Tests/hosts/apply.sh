# One file and one command turn three hosts into a file server with snapshots and backups, within a minute.
# Runs alone, because it measures the time.
. Tests/hosts/library
. Tests/hosts/gateways
export LIMIT_ON=60
D=$LABDIR/h1/data
boot start 3 >/dev/null || fail boot
ssh-keygen -q -t ed25519 -N "" -f "$D/key" || fail "no key"
for host in $NODES; do
    HOST=$host check disk 'cd /data && mkdir glusterd disk && truncate -s 3G disk.img && mkfs.btrfs -q disk.img >/dev/null &&
        mount -o loop disk.img disk && mount --bind glusterd /var/lib/glusterd'
done
cluster_start 3
for host in h2 h3; do
    cp "$D/key.pub" "$LABDIR/$host/data" || fail "cannot copy the key"
    HOST=$host check sshd 'mkdir -p /run/sshd && ssh-keygen -q -t ed25519 -N "" -f /run/sshd/key &&
        systemd-run -q /usr/sbin/sshd -D -f /dev/null -h /run/sshd/key -o AuthorizedKeysFile=/data/key.pub -o StrictModes=no'
done
check ssh 'printf "%s\n" "IdentityFile /data/key" "IdentitiesOnly yes" "UserKnownHostsFile /data/known" >/etc/ssh/ssh_config'
echo RESTIC_PASSWORD=secret >"$D/credentials"
echo secret >"$D/password"
cat >"$D/cluster.yaml" <<YAML
nodes:
  h1: {devices: [/data/disk]}
  h2: {devices: [/data/disk], ssh: root@h2}
  h3: {devices: [/data/disk], ssh: root@h3}
backup-targets:
  disk:
    url: /data/backups
    credentials-file: credentials
    allow-root-dir: true
volumes:
  office:
    size: 500M
    snapshots:
      hourly: {every: 1h, keep: 24, time-zone: Europe/Berlin}
    backups:
      disk: {every: 1d, keep: {daily: 7}}
gateways:
  office: {address: $VIP/24}
smb-users:
  ann: {password-file: password}
exports:
  office:
    volume: office
    gateway: office
    nfs: true
    smb: true
    clients: [$NET.0/24]
repair: {after: 30m}
YAML

say "an unknown host key stops the run before any change"
await "no ssh to h2" 'ssh -o BatchMode=yes -o StrictHostKeyChecking=accept-new h2 true'
exits 1 "cluster.yaml:4:.*cannot get a pairing code" cluster_cli apply -f /data/cluster.yaml
equal "nodes" h1 "$(cluster_cli peer list -o name)"
await "no ssh to h3" 'ssh -o BatchMode=yes -o StrictHostKeyChecking=accept-new h3 true'

say "one command"
began=$SECONDS
on h1 glustercli apply -f /data/cluster.yaml </dev/null || fail "apply"
say "apply took $((SECONDS - began)) s"
short || [ $((SECONDS - began)) -le 60 ] || fail "apply took over a minute"
all_ready
check "cannot list the share" "smbclient -U ann%secret //$VIP/office -c ls"
await "no backup" "glustercli backup status -o json | jq -e '.[0].\"last-good\"'"
prints "nothing to change" cluster_cli apply -f /data/cluster.yaml

say "killed at every step"
cp Tests/e2e/apply-killer.py "$D"
cat >"$D/more.yaml" <<YAML
gateways: {second: {address: $NET.51/24}}
smb-users: {bob: {password-file: password, groups: [3000]}}
exports: {scans: {volume: office, path: /scans, gateway: second, nfs: true, clients: [$NET.0/24]}}
YAML
check "apply does not complete" 'python3 /data/apply-killer.py glustercli /data/more.yaml >/data/kills'
equal "kills" 4 "$(wc -l <"$D/kills")"
gd2 apply -f /data/more.yaml --dry-run
wait_for 60 is_held "$NET.51" || fail "no node has the second address"
