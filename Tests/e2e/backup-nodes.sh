# Another node takes over a backup whose node dies. A backup to S3, made while a client writes, restores on a new cluster
# after the old one is destroyed, and both clusters can share the repository. CASES selects takeover or disaster.
. Tests/e2e/nodes.sh
. Tests/e2e/backup-tools
selected() { grep -qE "${CASES:-.}" <<<"$1"; }
cluster_start 3
B=/run/btrfs M=/run/mnt/gv0
btrfs_on() { on "$1" bash -c "truncate -s 1G /run/bricks/image && mkfs.btrfs -q /run/bricks/image && mkdir $B && mount -o loop /run/bricks/image $B" || fail "no btrfs on h$1"; }
mounted() { on "$1" bash -c "mkdir -p $3 && mount -t glusterfs -o acl h$1:/$2 $3" || fail "cannot mount $2"; } # NODE VOLUME DIRECTORY
described() { on "$1" python3 Tests/e2e/backup-files.py describe "$2"; }
for i in 1 2 3; do btrfs_on $i; done
must volume create gv0 replica 3 h{1,2,3}:$B/gv0 --create-brick-dir
must volume set gv0 network.ping-timeout 5
must volume start gv0
mounted 1 gv0 $M
on 1 python3 Tests/e2e/backup-files.py make $M || fail "cannot create the files"
job() { cli_on "$1" job show "$JOB" -o json | jq -er "$2"; }
snapshots() { cli_on "$1" snapshot list -o json | jq -r '.[].snaps[].snapinfo.name'; }

if selected takeover; then
    say "the node of the worker and of the job loses power"
    R=$E2E_DISK/shared
    must backup target add shared "$R" --credentials "$CREDENTIALS" --nodes h2 --allow-root-dir
    on 1 sh -c "head -c 20M /dev/urandom >$M/slow"
    JOB=$(cli_on 2 backup create gv0 --async --limit 1M) || fail "the backup does not start"
    wait_for 60 reading job 1 '.progress.text | test("reading.*on h2")' || fail "$(cli_on 1 job show "$JOB")"
    must backup target set shared --nodes h1,h2,h3
    on 2 sh -c 'kill -9 $(pgrep -f "worker[.]py")' & off 2
    wait_for 120 takeover job 1 .ended && job 1 '.state == "done"' || fail "$(cli_on 1 job show "$JOB")"
    no_output snapshots 1 && no_output restic -r "$R" list locks --no-lock -q || fail "a snapshot or a lock is left"
    boots 2; settle
    is_clean() { [ -z "$(on 2 find $B /run/gluster/gd2-backups/workers -maxdepth 2 -path '*/.gd2-snapshots/*' -o -path '*/workers/*')" ]; }
    wait_for 60 "clean-up" is_clean || fail "h2 still has a copy of the snapshot, or a worker"

    say "a worker that is cut off pauses before another takes over"
    on 1 sh -c "head -c 20M /dev/urandom >$M/slow"
    JOB=$(cli_on 1 backup create gv0 --async --limit 200K) || fail "the backup does not start"
    wait_for 60 reading job 1 '.progress.text | test("reading")' || fail "$(cli_on 1 job show "$JOB")"
    old=$(job 1 '.progress.text | capture("on h(?<n>.)").n'); other=$((old % 3 + 1))
    on "$old" node_hold gd2-brickd
    wait_for 120 takeover job $other ".progress.text | test(\"reading.*on h[^$old]\")" || fail "$(cli_on $other job show "$JOB")"
    [[ $(on "$old" ps -C restic -o stat=) == T* ]] || fail "the old restic runs: $(on "$old" ps -C restic -o stat=)"
    on "$old" node_release gd2-brickd
    wait_for 60 "the old worker's end" on "$old" sh -c '! pgrep -f "gd2-backup[s]/"' || fail "the old worker remains"
    must job cancel "$JOB"
    wait_for 60 cancel job 1 '.state == "cancelled"' || fail "$(cli_on 1 job show "$JOB")"
    no_output snapshots 1 && no_output restic -r "$R" list locks --no-lock -q || fail "a snapshot or a lock is left"
    must backup drill gv0

    say "a restore that is cancelled while its node is dead leaves no files"
    must backup target set shared --nodes h2
    JOB=$(cli_on 1 backup restore shared gv0 --async --limit 200K) || fail "the restore does not start"
    wait_for 60 writing job 1 '.progress.text | test("writing")' || fail "$(cli_on 1 job show "$JOB")"
    staging() { on 1 find $B/gv0 -maxdepth 1 -name '.gd2-restore-*'; }
    [ -n "$(staging)" ] || fail "the restore has no staging directory"
    on 2 sh -c 'kill -9 $(pgrep -f "worker[.]py")' & off 2
    wait_for 60 "the request" cli_on 1 job cancel "$JOB" || fail "cannot cancel the restore"
    wait_for 120 cancel job 1 '.state == "cancelled"' || fail "$(cli_on 1 job show "$JOB")"
    [ -z "$(staging)" ] || fail "$(staging) is left"
    boots 2; settle
    on 1 rm $M/slow
    settle
fi

selected disaster || exit 0
[ -n "$WEED" ] || skip "no case failed, but the disaster needs WEED"
say "a backup to S3 while a client writes"
ip address add 10.9.0.100/24 dev br0
s3_start 10.9.0.100
R=s3:http://10.9.0.100:8333/backups/gluster
must backup target add offsite $R --credentials "$CREDENTIALS"
on 1 bash -c "mkdir $M/busy; while [ ! -e /run/enough ]; do n=\$((\${n:-0} + 1)); echo \$n | tee $M/busy/{\$n,latest} >/dev/null; sleep 0.1; done" &
writer=$!
JOB=$(cli_on 1 backup create gv0 --target offsite --async --limit 300K) || fail "the backup does not start"
wait_for 60 reading job 1 '.progress.text | test("reading")' || fail "$(cli_on 1 job show "$JOB")"
# A file that is created during the snapshot can be in only some replicas, and a mount lists its own node's replica.
worker=$(job 1 '.progress.text | capture("on h(?<n>.)").n') || fail "$(cli_on 1 job show "$JOB")"
mounted "$worker" "snaps/$(snapshots 1)/gv0" /run/mnt/snapshot
described "$worker" /run/mnt/snapshot >/run/expected || fail "cannot read the snapshot"
on "$worker" umount /run/mnt/snapshot
must job wait "$JOB"
on 1 touch /run/enough; wait $writer
differ "$(described 1 $M)" "$(cat /run/expected)" || fail "the client wrote nothing during the backup"

say "the cluster is destroyed, and a new one restores"
for i in 1 2 3; do kill -9 "${NODES[$i]}"; unset 'NODES[i]'; rm -rf "$E2E_DISK/h$i"; done
node_boot 4
wait_for 60 h4 test -e "$E2E_DISK/h4/ready" || fail "h4 does not start"
btrfs_on 4
new() { cli_on 4 "$@" || fail "$*"; }
new backup target add found $R --credentials "$CREDENTIALS"
new backup list found | grep "gv0 .*complete  *snapshot" || fail "the backup is not listed"
new backup restore found gv0 --bricks h4:$B/{a,b,c} --force
mounted 4 gv0 $M
described 4 $M | diff /run/expected - || fail "the restored volume differs from the snapshot"
new volume info gv0 | grep "1 x 3 = 3" && new volume get gv0 network.ping-timeout | grep -w 5 || fail "the definition is lost"
restic -r $R restore -q latest --host gv0 --target /run/bricks/plain || fail "restic restore"
files describe /run/bricks/plain/files | diff /run/expected - || fail "restic restored other files"

say "the new cluster's retention leaves the old cluster's backup"
new backup schedule gv0 --every 1d --at 00:00 --keep-last 1 --drill-every never
new backup create gv0; new backup create gv0
is_pruned() { cli_on 4 task run backups; [ "$(cli_on 4 backup list found -o json | jq -c '[length, (map(.origin) | unique | length)]')" = "[2,2]" ]; }
wait_for 30 prune is_pruned || fail "$(cli_on 4 backup list found)"
