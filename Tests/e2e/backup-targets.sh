# Each fault of a backup target, a volume or a run gives a clear finding, and leaves no lock, mount or snapshot. Also
# tests SFTP, S3, the store's backups and that no secret leaks. CASES selects cases.
. Tests/e2e/node.sh
. Tests/e2e/cases
. Tests/e2e/backup-tools
node_start

# Each case has a volume and a target named $V.
volume() { create "${@:-$H/brick}"; start; write a; }
target() { must backup target add "$V" "$@" --credentials "$CREDENTIALS"; }
on_disk() { disk ext4 "${1:-200M}" "$B/disk"; R=$B/disk/repository; target "$R"; }
backup() { cli backup create "$V" --target "$V" "$@"; }
drill() { cli backup drill "$V" --target "$V"; }
finding() { prints "$1" jq -r ".findings[] | select(.code == \"BACKUP_FAILED\" and .name == \"$V\") | .why" <(cli doctor -o json); }
# Starts a backup that takes at least 20 s, and sets $JOB.
slow_backup() { # [RATE [SIZE]]
    head -c "${2:-40M}" /dev/urandom >"$M/large"
    JOB=$(backup --async --limit "${1:-2M}") || fail "the backup does not start"
    eventually 30 prints "reading" cli job show "$JOB"
}
ended() { # STATE [PATTERN]
    eventually 150 prints '^  "ended"' cli job show "$JOB" -o json
    prints "^  \"state\" : \"$1\"" cli job show "$JOB" -o json; prints "${2:-}" cli job show "$JOB"
}
nothing_left() {
    no_output restic -r "$R" list locks --no-lock -q || fail "the repository is locked or unreadable"
    equal "snapshots" 0 "$(cli snapshot list -o json | jq length)"
    equal "workers and their mounts" "" "$(pgrep -f 'gd2-backup[s]/')"
}

test_mistakes() {
    volume
    add() { cli backup target add "$V" "$1" --credentials "${2:-$CREDENTIALS}"; }
    refused "no backup target\|specify a backup target with --target" cli backup create --store --yes
    refused "root file system" add /var/tmp/gd2-no-such-repository
    refused "is not a directory" add /run/missing/deeper
    refused "inside brick" add "$B/brick/backups"
    refused "is not empty" add /run/gd2
    refused "s3:https://HOST/BUCKET" add s3://bucket/path
    refused "RESTIC_PASSWORD" add /run/new /dev/null
    refused "--ssh-key" add sftp:root@127.0.0.1:/run/new
    equal "status of a dry run" 3 "$(cli backup target add dry /run/new --credentials "$CREDENTIALS" --dry-run >&2; echo $?)"
    [ ! -e /run/new ] || fail "a dry run created a repository"
    mount --bind /dev/null /usr/bin/restic
    refused "restic is not installed" add /run/new
    umount /usr/bin/restic
    prints "is on volume $V" target "$M/repository"
    refused "is on the volume being backed up" backup
    exits 1 "glustercli backup schedule delete $V" cli doctor
    refused "there is no successful backup" drill
    refused "password is wrong" cli backup target set "$V" --credentials <(echo RESTIC_PASSWORD=other)
    refused "same repository" cli backup target add twin "$M/repository" --credentials "$CREDENTIALS"
}

test_unmounted() {
    volume; on_disk; backup || fail backup
    umount "$B/disk"
    refused "check that its disk is mounted" backup
    finding "has no repository.*the last good backup is .* old"
    equal "files below the mount point" "" "$(ls "$B/disk")"
    mount -o loop "$B/disk.disk" "$B/disk"
    slow_backup 4M
    umount -l "$B/disk"
    ended "done"
    equal "files below the mount point" "" "$(ls "$B/disk")"
}

test_full() {
    volume; on_disk 30M; backup || fail backup
    head -c 60M /dev/urandom >"$M/large"
    refused "the target is full" backup
    finding "the target is full"
    cat /dev/zero >"$B/disk/filler"
    prints "restored 20 files" cli backup restore "$V" "$V" --path /a
    rm "$B/disk/filler" "$M/large"
    must backup prune "$V"
    backup && drill || fail "no backup after the target had room again"
    nothing_left
}

test_damaged() {
    volume; on_disk; backup && backup && drill || fail "backup and drill"
    local pack
    for pack in "$R"/data/*/*; do printf damage | dd of="$pack" bs=1 seek=20 conv=notrunc status=none; done
    refused "the repository is damaged" drill
    finding "drill .* the repository is damaged"
    refused "the repository is damaged" cli backup restore "$V" "$V"
    equal "the volume's files" a "$(ls -A "$M")"
    must backup schedule "$V" --target "$V" --every 1d --at 00:00 --keep-last 1
    cli backup prune "$V"
    equal "backups after a failed drill" 2 "$(cli backup list "$V" -o json | jq length)"
    must backup unschedule "$V" --target "$V"
}

test_old_damage() {
    volume; on_disk; head -c 1M /dev/urandom >"$M/old"; backup || fail backup
    local pack; pack=$(find "$R/data" -type f -size +400k | head -n 1)
    rm -r "$M/old" "${M:?}/a"; echo new >"$M/new"; backup || fail backup
    cp "$pack" "$B/pack"; printf damage | dd of="$pack" bs=1 seek=200000 conv=notrunc status=none
    refused "the repository is damaged" drill
    exits 3 "a drill found damage" cli backup restore "$V" "$V" --dry-run
    must backup unschedule "$V" --target "$V"
    prints doubtful backup
    cp "$B/pack" "$pack"
    refused "last good backup" drill
    omits doubtful backup
    prints "part 1 of 1" drill
}

test_omitted() {
    volume; on_disk; umount "$M"
    # Moving the file itself would change its ctime on the brick.
    mv "$B/brick/a" "$B/hidden"; cp -a "$B/hidden" "$B/brick/a"; rm "$B/brick/a/7"
    eventually 10 no_output find "$B/brick/a" -newerct '5 seconds ago'
    omits doubtful backup
    # A client with a slow clock creates a file like this one, which looks old only on a mount.
    cp -a "$B/hidden/7" "$B/brick/a"; drill || fail "a new file fails the drill"
    rm -r "$B/brick/a"; mv "$B/hidden" "$B/brick/a"
    refused "is missing at least 1 file .*/a/7" drill
    remount; rm "$M/a/7"
    refused "is missing at least 1 file" drill
    backup || fail backup
    mv "$M/a" "$M/b"; write a/new
    drill || fail "later changes fail the drill"
}

test_guarded() {
    . Tests/e2e/pki.sh
    authority ours; certificate "$B/ssl" ours; use_certificate "$B/ssl"
    create "$H/brick"; must volume set "$V" server.ssl on client.ssl on; start; write a; chmod 600 "$M/a/1"
    must volume set "$V" server.root-squash on features.worm on
    on_disk; backup && drill || fail "backup and drill"
    refused "turn features.worm off" cli backup restore "$V" "$V" --dry-run
    must backup restore "$V" "$V" --to sealed --bricks "$H/sealed" --force
    intact "$B/sealed/a"
    equal "owner and mode" "0 600" "$(stat -c '%u %a' "$B/sealed/a/1")"
    prints "features.worm: on" cli volume info sealed
    must volume stop sealed --yes
}

test_quota() {
    volume; on_disk; head -c 12M /dev/urandom >"$M/a/large"
    must volume quota "$V" enable; must volume quota "$V" limit-usage /a 20MB
    backup || fail backup
    restore() { cli backup restore "$V" "$V" --path /a --overwrite --yes; }
    counted() { eventually 60 prints "^/a .* 12\.[0-9] \?M" cli volume quota "$V" list; }
    counted; prints "restored 21 files" restore
    remount; mv "$M/a/large" "$M/a/other"; echo newer >"$M/a/1"; counted
    refused "to /a, but its quota has room for" restore
    equal "a file after the refusal" newer "$(cat "$B/brick/a/1")"
    rm -r "${M:?}/a"
    prints "not restored: 1 quota limit" restore
    must volume quota "$V" limit-usage /a 20MB; counted
}

test_unreadable() {
    volume replica 2 "$H"/{0,1}; on_disk; backup || fail backup
    echo text >"$M/torn"; umount "$M"
    local i
    for i in 0 1; do setfattr -n "trusted.afr.$V-client-$((1 - i))" -v 0x000000010000000000000000 "$B/$i/torn"; done
    refused "1 file could not be read.*incomplete: /torn" backup
    finding "/torn"
    must backup schedule "$V" --target "$V" --every 1d --at 00:00 --keep-last 1 --drill-every never
    must backup prune "$V"
    equal "completeness" "true false" "$(cli backup list "$V" -o json | jq '.[].complete' | xargs)"
    exits 3 "using backup $(cli backup list "$V" -o name | head -n 1)" cli backup restore "$V" "$V" --dry-run
    must backup unschedule "$V" --target "$V"
}

test_busy() {
    volume; on_disk
    python3 -c '
import itertools, os, sys, time
os.chdir(sys.argv[1])
for n in itertools.count():
    open(f"a/1", "w").write(str(n)); open(f"t{n}", "w").close(); time.sleep(0.02)
    if n >= 30: os.unlink(f"t{n - 30}")' "$M" &
    local writer=$! output
    output=$(backup 2>&1 && backup && drill); local status=$?
    kill $writer
    equal "status: $output" 0 $status
    prints "not a point-in-time copy" echo "$output"
}

test_offline() {
    volume "$H"/{0,1}; on_disk
    must volume set "$V" diagnostics.client-log-level ERROR
    slow_backup
    node_hold gd2-brickd
    kill -9 "$(pgrep -f "brick-name $B/0")"
    node_release gd2-brickd
    ended failed "bricks of the volume went offline"
    must volume reset-brick "$V" "$H/1" start force --yes
    refused "on offline bricks" backup
    equal "complete backups" 0 "$(cli backup list "$V" -o json | jq 'map(select(.complete)) | length')"
}

# An added set could be offline when the client loads it, which fails the backup for another reason.
test_more_bricks() {
    # restic must still be reading when the brick is added, and newer versions read 40 MiB ahead.
    volume replica 2 "$H"/{0,1}; on_disk 500M; slow_backup 1M 160M
    must volume add-brick "$V" replica 3 "$H/2" force
    ended failed "bricks were added"
    equal "complete backups" 0 "$(cli backup list "$V" -o json | jq 'map(select(.complete)) | length')"
    backup || fail "the next backup"
}

test_interrupted() {
    disk btrfs 1G "$B/btrfs"; volume "$H/btrfs/brick"; on_disk
    slow_backup 500K
    refused "already running" backup
    refused "a backup is running" cli backup target remove "$V" --yes
    must job cancel "$JOB"
    ended cancelled
    nothing_left
    slow_backup
    local worker; worker=$(pgrep -f 'worker[.]py')
    node_kill gd2-brickd; node_kill gd2-rest
    eventually 30 prints "reading" cli job show "$JOB"
    equal "the worker" "$worker" "$(pgrep -f 'worker[.]py')"
    ended "done"
    slow_backup
    kill -9 "$(pgrep -f 'worker[.]py')"
    ended "done"
    nothing_left
    rm "$M/large"
    JOB=$(cli backup restore "$V" "$V" --path /large --limit 500K --async)
    eventually 30 prints "writing" cli job show "$JOB"
    must job cancel "$JOB"
    ended cancelled
    equal "the volume's files" a "$(ls -A "$M")"
    nothing_left
}

test_stopped() {
    volume; on_disk; slow_backup 500K
    must volume stop "$V" --yes
    ended failed "is stopped\|went offline"
    refused "is not started" backup
    umount -l "$M"; start; slow_backup 500K
    must volume stop "$V" --yes; must volume delete "$V" --yes
    ended failed "is stopped\|went offline\|was deleted"
    nothing_left
    must backup target remove "$V" --yes
}

test_small() {
    volume; on_disk; head -c 60M /dev/urandom >"$M/large"
    # No client has this address, so only the nodes' own credentials admit the worker.
    must volume set "$V" auth.allow 127.0.0.99
    backup || fail backup
    disk ext4 40M "$B/small"
    refused "but the volume has .* free" cli backup restore "$V" "$V" --to tiny --bricks "$H/small/brick" --create-brick-dir
    refused "the volume is full" cli backup restore "$V" "$V" --to tiny --skip-space-check
    equal "files left" .glusterfs "$(ls -A "$B/small/brick")"
    must volume stop tiny --yes
}

test_reserve() {
    disk ext4 100M "$B/small"; volume "$H/small/brick"; on_disk; head -c 24M /dev/urandom >"$M/large"
    backup || fail backup
    must volume set "$V" server.root-squash on storage.reserve 55
    refused "storage.reserve" cli backup restore "$V" "$V" --path /large --skip-space-check --limit 1M
    equal "files left" "" "$(find "$B/small/brick" -maxdepth 1 -name '*restore*')"
}

test_layouts() {
    create disperse 3 "$H"/{0,1,2}
    must volume set "$V" features.shard on features.shard-block-size 4MB
    must volume start "$V"; mount -t glusterfs -o acl "127.0.0.1:/$V" "$M"
    files make "$M"; setfattr -n trusted.private -v 1 "$M/large"; stat -c '%y %z' "$M/large"
    on_disk; backup || fail backup
    # This changes neither the size nor the times of the first shard.
    printf changed | dd of="$M/large" bs=1 seek=4500000 conv=notrunc,fsync status=none
    stat -c '%y %z' "$M/large"; umount "$M"; mount -t glusterfs -o acl "127.0.0.1:/$V" "$M"; stat -c '%y %z' "$M/large"
    must volume set "$V" features.read-only on
    backup && drill || fail "backup and drill"
    refused "multiple of 3 bricks" cli backup restore "$V" "$V" --to copy --bricks "$H"/{3,4} --force
    must backup restore "$V" "$V" --to copy --bricks "$H"/{3,4,5} --force
    files describe "$M" | sed "s/('trusted.private', b'1')//" >"$B/expected"
    umount "$M"; mount -t glusterfs -o acl 127.0.0.1:/copy "$M"
    files describe "$M" | diff "$B/expected" - || fail "the restored volume differs"
    [ -n "$(ls "$B/3/.shard")" ] || fail "the restored files are not sharded"
    refused "Read-only" touch "$M/new"
    must volume stop copy --yes
}

test_store() {
    on_disk
    refused "take over the cluster" cli backup create --store --target "$V"
    must backup create --store --target "$V" --yes
    must backup drill --store
    local name; name=$(cli cluster snapshot list -o name | head -n 1)
    rm "/var/lib/gd2/store/snapshots/$name"
    must backup restore "$V" --store
    equal "damaged" false "$(cli cluster snapshot list -o json | jq ".[] | select(.name == \"$name\") | .damaged")"
    metrics() { curl -s --unix-socket /run/gd2/rest.sock http://x/metrics; }
    eventually 30 prints '^gd2_backup_age_seconds{operation="drill",target="store"}' metrics
    umount "$B/disk"
    refused "has no repository" cli backup create --store --yes
    exits 1 "backup of the store [(]target store[)] failed" cli doctor
}

sshd_start() {
    mkdir -p /run/sshd
    setsid /usr/sbin/sshd -D -f /dev/null -h "$B/host" -o ListenAddress=127.0.0.1:2222 -o StrictModes=no -o PidFile=none \
        -o "AuthorizedKeysFile=$B/key.pub" -o "Subsystem=sftp internal-sftp" &
    SSHD=$!
    wait_for 10 sshd ssh-keyscan -p 2222 127.0.0.1
}

test_sftp() {
    local name url=sftp://root@127.0.0.1:2222/$B/repository
    volume; R=$B/repository
    for name in host key other; do ssh-keygen -q -t ed25519 -N '' -f "$B/$name"; done
    sshd_start
    refused "rejected the credentials" cli backup target add "$V" "$url" --credentials "$CREDENTIALS" --ssh-key "$B/other"
    prints "$(ssh-keygen -lf "$B/host" | cut -d ' ' -f 2)" target "$url" --ssh-key <(sed 's/$/\r/' "$B/key")
    backup && drill || fail "backup and drill"
    slow_backup 500K
    omits "$SECRETS" ps -eww -o args
    kill $SSHD $(pgrep -P $SSHD)
    ended failed "the target is unreachable"
    finding "the target is unreachable"
    cp "$B/other" "$B/host"; rm "$B/host.pub"; sshd_start
    refused "host key has changed" backup
    must backup target set "$V" --new-host-key
    backup || fail "no backup with the new host key"
    nothing_left
    kill $SSHD
}

test_s3() {
    [ -n "$WEED" ] || skip "needs WEED"
    at_exit 'kill -9 ${S3_PID:-}'
    volume; s3_start 127.0.0.1; R=s3:http://127.0.0.1:8333/backups
    refused "rejected the credentials" cli backup target add "$V" $R --credentials <(sed 's/s3-key$/wrong/' "$CREDENTIALS")
    refused "unreachable" cli backup target add "$V" s3:http://127.0.0.1:8334/backups --credentials "$CREDENTIALS"
    target $R; backup && drill || fail "backup and drill"
    slow_backup 500K
    kill -9 $S3_PID
    ended failed "the target is unreachable"
    finding "the target is unreachable"
    AWS_SECRET_ACCESS_KEY=rotated s3_start 127.0.0.1
    refused "rejected the credentials" backup
    finding "rejected the credentials"
    must backup target set "$V" --credentials <(echo AWS_SECRET_ACCESS_KEY=rotated)
    backup || fail "no backup with the new key"
    AWS_SECRET_ACCESS_KEY=rotated nothing_left
}

test_tls() {
    [ -n "$WEED" ] || skip "needs WEED"
    local name url=s3:https://127.0.0.1:8443/encrypted
    for name in server other; do
        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj "/CN=$name" \
            -addext subjectAltName=IP:127.0.0.1 -keyout "$B/$name.key" -out "$B/$name.pem" || fail "no certificate"
    done
    volume; s3_start 127.0.0.1 -s3.port.https=8443 -s3.cert.file="$B/server.pem" -s3.key.file="$B/server.key"
    refused "TLS connection failed.*--server-ca" target $url
    refused "TLS connection failed" target $url --ca-cert "$B/other.pem"
    target $url --ca-cert <(sed 's/$/\r/' "$B/server.pem")
    backup && drill || fail "backup and drill"
    slow_backup 2M
    kill -9 $S3_PID
    ended failed "the target is unreachable"
}

test_sized() {
    volume; on_disk; backup || fail backup
    refused "pass --bricks or --size" cli backup restore "$V" "$V" --to grown
    refused "pass --bricks" cli backup restore "$V" "$V" --to grown --size 300M
    device xfs device
    prints "restored 20 files" cli backup restore "$V" "$V" --to grown --size 300M
    # The backup of a volume on devices has its size.
    must backup create grown --target "$V"
    must backup restore "$V" grown --to twin
    umount "$M"; mount -t glusterfs 127.0.0.1:/twin "$M" || fail "cannot mount twin"
    intact "$M/a"
    equal "the capacity" $((300 << 20)) "$(cli volume info twin -o json | jq '.. | .capacity? // empty')"
    must volume stop grown --yes; must volume stop twin --yes
}

test_secrets() {
    volume; on_disk; backup || fail backup
    refused "keys are not allowed in the URL" cli backup target add x s3:https://secret-key-id:secret-s3-key@127.0.0.1/b --credentials "$CREDENTIALS"
    local command
    for command in "backup target list" "backup status" "job list" history "events --since 1h"; do
        omits "$SECRETS" cli $command -o json
    done
    must support-bundle "$B/bundle.tar.gz"
    no_match "$SECRETS" tar -xOf "$B/bundle.tar.gz" || fail "a secret is in the support bundle"
    ! grep -rsa "$SECRETS" "$RUN"/*.log /var/log/glusterfs /run/gluster /var/lib/gd2/{brickd,rest,pmap} || fail "a secret is in a file"
}

run_cases
