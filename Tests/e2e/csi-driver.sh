# gd2-csi, with a provisioner's token, creates, copies, grows and deletes claims of both kinds without touching other
# claims' files. Its mounts survive the plugin, work without the REST API, and are repaired when their client dies.
. Tests/e2e/node.sh
. Tests/e2e/csi-calls
node_start
truncate -s 4G /run/bricks/image && mkfs.btrfs -q /run/bricks/image >/dev/null && mkdir /run/disk &&
    mount -o loop /run/bricks/image /run/disk && cli device add localhost /run/disk || fail "no device"
cli volume create k8s-pool localhost:/run/bricks/pool --create-brick-dir force && cli volume start k8s-pool || fail "no pool"
cli user create k8s --role provisioner --volume 'k8s-*' && cli user token create k8s >/run/token || fail "no token"
csi_start --set "endpoints=https://$(hostname):24007" --set token-file=/run/token --set ca-file=/var/lib/gd2/rest/https.pem \
    --set servers=localhost 2>/dev/null
POOL='"pool": "k8s-pool"'
as_pod() { setpriv --reuid 1000 --regid 1000 --clear-groups "$@"; }
contents() { (cd "/run/pods/$1" && find . -printf '%p %y %m %U %n %l\n' | sort && md5sum dir/file && getfattr -d dir/file); }

exercise() { # NAME MIB PARAMETERS
    local name=$1 size=$2 parameters=$3 first snapshot restored clone again
    say "$name: create and share"
    first=$(create "$name" "$size" "$parameters, \"uid\": \"1000\"") || fail "cannot create $name"
    [ "$(create "$name" "$size" "$parameters, \"uid\": \"1000\"")" = "$first" ] || fail "a repeated request creates another claim"
    csi_fails ALREADY_EXISTS CreateVolume "$(claim "$name" $((size * 2)) "$parameters")"
    publish "$first" a; publish "$first" a; publish "$first" b '"readonly": true'
    [ -z "$(ls -A /run/pods/a)" ] || fail "a new claim has $(ls -A /run/pods/a)"
    as_pod sh -ec 'cd /run/pods/a; mkdir dir; head -c 300000 /dev/urandom >dir/file; ln dir/file hard; ln -s /etc link
        setfattr -n user.note -v x dir/file' || fail "the owner cannot write"
    cmp /run/pods/{a,b}/dir/file || fail "the mounts differ"
    ! touch /run/pods/b/new 2>/dev/null || fail "a read-only mount is writable"
    contents a >/run/before

    say "$name: snapshot, clone, and restore after the source is deleted"
    snapshot=$(csi CreateSnapshot "{\"name\": \"$name-s\", \"source_volume_id\": \"$first\"}" | jq -er .snapshot.snapshot_id) &&
        [ -n "$snapshot" ] || fail "no snapshot"
    clone=$(create "$name-clone" "$size" "$parameters" "\"volume\": {\"volume_id\": \"$first\"}") || fail "no clone"
    echo later >/run/pods/a/later
    unpublish "$first" a; unpublish "$first" b; delete "$first"
    restored=$(create "$name-back" $((size + 20)) "$parameters" "\"snapshot\": {\"snapshot_id\": \"$snapshot\"}") || fail "no restore"
    csi DeleteSnapshot "{\"snapshot_id\": \"$snapshot\"}" >/dev/null || fail "cannot delete the snapshot"
    publish "$clone" a; publish "$restored" b
    contents a | diff /run/before - && contents b | diff /run/before - || fail "a copy differs from its source"

    say "$name: the size is enforced, and grows"
    ! dd if=/dev/urandom of=/run/pods/b/big bs=1M count=$((size + 50)) conv=fsync 2>/dev/null || fail "the size is not enforced"
    [ "$(stat -c %s /run/pods/b/big)" -gt $((size << 20)) ] || fail "the restored claim is not larger"
    csi ControllerExpandVolume "{\"volume_id\": \"$restored\", \"capacity_range\": {\"required_bytes\": $(((size + 90) << 20))}}" |
        jq -e ".capacity_bytes == \"$(((size + 90) << 20))\"" >/dev/null || fail "no expansion"
    wait_for 20 space dd if=/dev/urandom of=/run/pods/b/more bs=1M count=20 conv=fsync || fail "the claim has not grown"
    unpublish "$restored" b; delete "$restored"

    say "$name: a stale handle reaches nothing"
    csi_fails NOT_FOUND NodePublishVolume "$(publication "$restored" c)"
    again=$(create "$name" "$size" "$parameters") || fail "the name is not free"
    publish "$again" b; echo mine >/run/pods/b/file
    csi_fails NOT_FOUND NodePublishVolume "$(publication "$first" c)"
    delete "$first"
    grep -q mine /run/pods/b/file && [ ! -e /run/pods/c ] && contents a | diff /run/before - || fail "another claim was touched"
    unpublish "$again" b; unpublish "$clone" a; delete "$again"; delete "$clone"
}
exercise small 10 "$POOL"
exercise whole 300 '"snapshots": "true"'

say "mounts do not depend on the plugin, the REST API or the store"
handle=$(create kept 10 "$POOL") || fail create
publish "$handle" a
exec 7>/run/pods/a/file
node_hold gd2-rest; node_hold gd2-etcd; node_hold gd2-csi
echo one >&7 && sync /run/pods/a/file || fail "the mount ended with the plugin"
exec 7>&-
node_release gd2-csi; csi_ready
publish k8s-pool/claims whole '"volume_context": {"servers": "127.0.0.1"}'
csi_fails UNAVAILABLE DeleteVolume "{\"volume_id\": \"$handle\"}"
unpublish k8s-pool whole
node_release gd2-rest; node_release gd2-etcd

say "a dead client is replaced"
stats() { csi NodeGetVolumeStats "{\"volume_id\": \"$handle\", \"path\": \"/run/pods/a\"}"; }
stats | jq -e '.usage[0].total == "10485760" and (.condition.abnormal | not)' >/dev/null || fail "stats: $(stats)"
is_replaced() { [ ! -e "$1.json" ] && grep -q one /run/pods/a/file; }
for signal in KILL TERM; do
    client=$(echo /run/csi/node/*.pid)
    kill -$signal "$(cat "$client")" || fail "not exactly one client: $client"
    wait_for 30 repair is_replaced "${client%.pid}" || fail "no repair after SIG$signal"
    rm "${client%.pid}.log" || fail "the dead client's log is gone"
done

say "the node service returns the specification's codes"
csi_fails NOT_FOUND NodeGetVolumeStats '{"volume_id": "k8s-pool/other", "path": "/run/pods/a"}'
with_mount() { publication "$handle" a | jq -c ".capability.mount = $1"; }
csi_fails ALREADY_EXISTS NodePublishVolume "$(with_mount '{"mount_flags": ["noexec"]}')"
csi_fails FAILED_PRECONDITION NodePublishVolume "$(with_mount '{"fs_type": "ext4"}')"
unpublish "$handle" a

say "nothing is left"
settle
delete "$handle"; delete k8s-pool
[ "$(cli volume list -o json | jq -r '.[].name')" = k8s-pool ] || fail "volumes: $(cli volume list)"
left=$(find /run/bricks/pool/{claims,snapshots} /run/csi/node /run/pods -mindepth 1)
[ -z "$left" ] && [ "$(cli volume quota k8s-pool list -o json | jq length)" = 0 ] || fail "left: $left"
end_if_short

say "with quota, df shows a whole volume's own size and usage"
QUOTA='"quota": "true"'
df_mib() { df -BM --output="$1" /run/pods/a | tail -n 1 | tr -dc 0-9; }
has_size() { [ "$(df_mib size)" = "$1" ]; }
has_file() { [[ $(df_mib used) = 2[01] ]]; }
csi_fails INVALID_ARGUMENT CreateVolume "$(claim sized 300 "$QUOTA, $POOL")"
handle=$(create sized 300 "$QUOTA"', "options": "features.shard=on,features.shard-block-size=4MB"') || fail "no claim with quota"
publish "$handle" a
has_size 300 || fail "new: $(df -m /run/pods/a)"
dd if=/dev/urandom of=/run/pods/a/file bs=1M count=20 conv=fsync status=none && wait_for 20 usage has_file ||
    fail "written: $(df -m /run/pods/a)"
csi ControllerExpandVolume "{\"volume_id\": \"$handle\", \"capacity_range\": {\"required_bytes\": $((400 << 20))}}" >/dev/null &&
    has_size 400 || fail "expanded: $(df -m /run/pods/a)"
cli volume grow k8s-sized 100M && wait_for 40 "the limit" has_size 500 || fail "grown: $(df -m /run/pods/a)"
unpublish "$handle" a
copy() { create sized-copy 600 "$QUOTA" "\"volume\": {\"volume_id\": \"$handle\"}"; }
wait_for 90 "the clone" copy && clone=$(copy) || fail "no clone with quota"
publish "$clone" a
has_size 600 && wait_for 20 usage has_file || fail "cloned: $(df -m /run/pods/a)"
unpublish "$clone" a; delete "$clone"; delete "$handle"

say "a mount survives the end of the plugin's cgroup"
node_hold gd2-csi
group=$(findmnt -rn -t cgroup2 -o TARGET | head -n 1)$(sed -n 's/^0:://p' /proc/self/cgroup)/gd2-csi-test.${E2E_DISK##*.}
mkdir "$group" || fail "cannot create a cgroup"
end_group() { echo 1 >"$group/cgroup.kill" && wait_for 10 cgroup rmdir "$group"; }
at_exit '[ ! -d "$group" ] || end_group'
sh -c 'echo $$ >"$0/cgroup.procs" && exec "$@"' "$group" "$BIN/gd2-csi" --set socket=/run/csi.sock --set services=node \
    --set state-directory=/run/csi --set servers=localhost 2>/dev/null &
csi_ready
publish k8s-pool a
end_group || fail "the cgroup is not empty"
echo two >/run/pods/a/file && sync /run/pods/a/file || fail "the mount ended with the cgroup"
say "done"
