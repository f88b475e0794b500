# A rolling upgrade under load from the programs and units of 388ab1b4, the last release: halfway, back, then all the way.
# Afterwards, that release's backup restores, and its CSI and Docker claims of both kinds mount and can be deleted.
RELEASED=$(Tests/released 388ab1b4) || exit 1
DATA=$LABDIR/h1/data
CAPABILITY='{"mount": {}, "access": {"mode": "MULTI_NODE_MULTI_WRITER"}}'
declare -A PARAMETERS=([directory]='"pool": "pool"' [whole]='"replica": "1"') handles

gd2() { LIMIT_ON=60 change h1 "$@" || fail "glustercli $*"; }
files() { on h1 python3 /data/backup-files.py "$@"; }
mount_volume() { on h1 mkdir "/mnt/$1" && on h1 mount -t glusterfs -o acl "h1:/$1" "/mnt/$1" || fail "cannot mount $1"; }

csi() { on h1 /usr/bin/python3 /data/csi-call.py /run/csi.sock "$@"; }
plugin() { on h1 curl -sS --fail-with-body --unix-socket /run/docker/plugins/gd2.sock "http://x/VolumeDriver.$1" -d "{${2:-}}"; }
plugins_start() { # VERSION PROGRAM-DIRECTORY
    local name
    for name in gd2-csi gd2-docker; do
        packaging/install-program "$2/$name" /data "/data/$1" "$LABDIR/h1" || fail "cannot install $2/$name"
    done
    on h1 systemd-run -q --unit "$1-csi" /data/gd2-csi --set socket=/run/csi.sock --set state-directory=/run/csi --set servers=h1 &&
        on h1 systemd-run -q --unit "$1-docker" /data/gd2-docker && wait_for 30 csi Probe && wait_for 30 plugin Capabilities ||
        fail "the $1 plugins do not start: $(on h1 journalctl -n 20 -u "$1-*")"
}

# These functions take a key of PARAMETERS, and work on the claim of that name in both plugins.
claims_create() { # prints the CSI handle
    plugin Create "\"Name\": \"$1\", \"Opts\": {\"size\": \"300M\", ${PARAMETERS[$1]}}" >&2 &&
        csi CreateVolume "{\"name\": \"$1\", \"capacity_range\": {\"required_bytes\": $((300 << 20))},
            \"capabilities\": [$CAPABILITY], \"parameters\": {${PARAMETERS[$1]}}}" | jq -er .volume.volume_id
}
claims_mount() {
    csi NodePublishVolume "{\"volume_id\": \"${handles[$1]}\", \"target_path\": \"/run/pods/$1\", \"capability\": $CAPABILITY}" &&
        plugin Mount "\"Name\": \"$1\", \"ID\": \"container\"" || fail "cannot mount the $1 claims"
}
claims_unmount() {
    csi NodeUnpublishVolume "{\"volume_id\": \"${handles[$1]}\", \"path\": \"/run/pods/$1\"}" &&
        plugin Unmount "\"Name\": \"$1\", \"ID\": \"container\"" || fail "cannot unmount the $1 claims"
}
claims_run() { # KIND SCRIPT: $0 is a file in the claim
    local file
    for file in /run/{pods,gd2-docker/volumes}/"$1"/file; do on h1 sh -ec "$2" "$file" || fail "$file: $2"; done
}

before_upgrade() {
    local kind
    say "the release makes a backup and claims"
    cp Tests/e2e/{backup-files,csi-call}.py "$DATA" && protoc -I Sources/gd2-csi/Service/Wire --python_out="$DATA" csi.proto ||
        fail "cannot copy the clients to h1"
    gd2 volume create saved h1:/data/saved --create-brick-dir force; gd2 volume start saved
    gd2 volume create pool h{1,2}:/data/pool --create-brick-dir force; gd2 volume start pool
    mount_volume saved
    files make /mnt/saved && files describe /mnt/saved >"$DATA/expected" && on h1 umount /mnt/saved || fail "cannot write the files"
    echo RESTIC_PASSWORD=upgrade-test >"$DATA/credentials"
    LIMIT_ON=60 on h1 glustercli backup target add disk /data/backups --credentials /data/credentials --allow-root-dir ||
        fail "cannot add the backup target"
    gd2 backup create saved

    on h1 sh -ec 'mkdir /run/pods /data/device; truncate -s 3G /data/disk; mkfs.btrfs -q /data/disk >/dev/null
        mount -o loop /data/disk /data/device' || fail "cannot create a btrfs file system"
    gd2 device add h1 /data/device
    plugins_start old "$RELEASED"
    for kind in "${!PARAMETERS[@]}"; do
        handles[$kind]=$(claims_create "$kind") || fail "cannot create the $kind claims"
        claims_mount "$kind"
        claims_run "$kind" 'echo "$0" >"$0"; sync "$0"'
    done
}

after_upgrade() {
    local kind
    say "the release's backup restores"
    on h1 glustercli backup list disk -o json | jq -e 'map(.complete) == [true]' || fail "the backup is not listed as complete"
    gd2 backup drill saved
    gd2 backup restore disk saved --to restored --bricks h1:/data/restored --create-brick-dir --force
    mount_volume restored
    files describe /mnt/restored | diff "$DATA/expected" - || fail "the restored volume differs"
    on h1 umount /mnt/restored

    say "the new plugins take over the release's mounts and claims"
    on h1 systemctl stop old-csi old-docker || fail "cannot stop the old plugins"
    plugins_start new "$BIN"
    for kind in "${!PARAMETERS[@]}"; do
        claims_run "$kind" 'grep -Fx "$0" "$0"'
        claims_unmount "$kind"
        equal "the handle after a repeated request" "${handles[$kind]}" "$(claims_create "$kind")"
        claims_mount "$kind"
        claims_run "$kind" 'grep -Fx "$0" "$0"; echo more >>"$0"; sync "$0"'
        claims_unmount "$kind"
        csi DeleteVolume "{\"volume_id\": \"${handles[$kind]}\"}" && plugin Remove "\"Name\": \"$kind\"" || fail "cannot delete the $kind claims"
    done
}

. Tests/soak/upgrade.sh
