# A backup to a directory keeps all metadata and the volume's definition. A restore overwrites nothing and follows no
# symbolic link, and retention keeps the last good backup. backup-targets.sh and backup-nodes.sh test the faults.
. Tests/e2e/node.sh
. Tests/e2e/cases
. Tests/e2e/backup-tools
node_start
V=gv0 B=/run/bricks/disk M=/run/mnt/gv0 R=$E2E_DISK/repository
disk btrfs 1G $B
mounted() { mkdir -p "/run/mnt/$1" && mount -t glusterfs -o acl "127.0.0.1:/$1" "/run/mnt/$1" || fail "cannot mount $1"; }
create localhost:$B/gv0
must volume set gv0 performance.cache-size 48MB
must volume start gv0
mounted gv0
files make $M
must volume quota gv0 enable
must volume quota gv0 limit-usage /home/ann 1GB
mkdir $M/recreated
must volume quota gv0 limit-usage /recreated 1GB
rmdir $M/recreated && mkdir $M/recreated || fail "cannot recreate the directory"
files describe $M >/run/expected

say "backup"
prints "KEEP A COPY" cli backup target add disk "$R" --credentials "$CREDENTIALS" --allow-root-dir
prints "has 11 files" cli backup create gv0
equal "snapshots left" 0 "$(cli snapshot list -o json | jq length)"

say "restore into a new volume"
omits "not restored" cli backup restore disk gv0 --to gv1 --bricks localhost:$B/gv1 --create-brick-dir
mounted gv1
files describe /run/mnt/gv1 | diff /run/expected - || fail "the restored volume differs"
[ "$(du -k $B/gv1/sparse | cut -f 1)" -lt 10000 ] || fail "the holes are filled: $(du -k $B/gv1/sparse)"
prints 48MB cli volume get gv1 performance.cache-size
prints "^/home/ann .*1.0 \?G" cli volume quota gv1 list
omits /recreated cli volume quota gv1 list
umount /run/mnt/gv1; must volume stop gv1 --yes

say "restore beside and over the existing files"
echo newer >$M/home/ann/notes; echo added >$M/home/ann/added
prints "notes.restored-.*exists" cli backup restore disk gv0 --path home/ann/notes
equal "the existing file" newer "$(cat $M/home/ann/notes)"
eventually 10 cmp $M/home/ann/notes.restored-* $B/gv1/home/ann/notes
mkdir /run/outside; rm -r $M/home/bob; ln -s /run/outside $M/home/bob
prints "/home/bob.restored-" cli backup restore disk gv0 --path /home --overwrite --yes
eventually 10 cmp $M/home/ann/notes $B/gv1/home/ann/notes
equal "a file that is not in the backup" added "$(cat $M/home/ann/added)"
equal "files behind the link" "" "$(ls /run/outside)"
equal "staging directories" "" "$(find $B/gv0 -maxdepth 1 -name '.gd2-*')"
end_if_short

say "a schedule backs up, drills and prunes"
must backup schedule gv0 --every 1d --keep-last 1
exits 0 "^gv0 .*every 1d" cli backup schedule list
is_pruned() { cli task run backups && cli job list -o json | jq -e 'any(.operation == "backup-prune" and .state == "done")'; }
wait_for 40 prune is_pruned || fail "no prune: $(cli job list)"
exits '[01]' "backup of gv0 to disk: last success: .* ago; last test restore: .* ago" cli status
equal "the backups" "$(cli backup status -o json | jq -r '.[0]."last-good".text' | cut -d ' ' -f 2) true true" \
    "$(cli backup list disk -o json | jq -r '.[] | "\(.id) \(.complete) \(."from-snapshot")"')"

say "plain restic"
restic -r "$R" restore -q latest --host gv0 --target /run/bricks/plain || fail "restic restore"
diff <(files describe $M) <(files describe /run/bricks/plain/files) || fail "restic restored other files"
prints 48MB jq -r '.options."performance.cache-size"' /run/bricks/plain/volume.json

say "names that are patterns, paths that do not exist, and a whole backup beside the files"
rm $M/home/bob; mv $M/home/bob.restored-* $M/home/bob; must backup create gv0; rm -r ${M:?}/home
prints "restored 1 file " cli backup restore disk gv0 --path '/home/bob/[a]*?\ $x'
equal "the restored files" '[a]*?\ $x' "$(ls $M/home/bob)"
refused "does not contain /home/carl" cli backup restore disk gv0 --path /home/carl
ln -s /run/outside $M/home/ann
refused "/home/ann is a directory in the backup, but is now a file or a symbolic link" cli backup restore disk gv0 --path /home/ann/notes --overwrite --yes
prints "to /restored-" cli backup restore disk gv0
refused "no complete backup .* up to 2020-03-01T23:59:59Z" cli backup restore disk gv0 --at 2020-03-01
refused "already exists" cli backup restore disk gv0 --to gv1 --bricks localhost:$B/other

say "a change that keeps the size and the modification time"
touch -r $M/large /run/time; printf X | dd of=$M/large conv=notrunc status=none; touch -r /run/time $M/large
echo mine >$M/.gd2-restore-notes
must backup create gv0
equal "a file named like a staging directory" mine "$(restic -r "$R" dump latest --host gv0 /files/.gd2-restore-notes)"
cmp <(restic -r "$R" dump latest --host gv0 /files/large) $M/large || fail "the backup has the old contents"

say "a restored store does not repeat a finished restore"
job() { cli job show "$JOB" -o json | jq -e "$1"; }
JOB=$(cli backup restore disk gv0 --path /large --overwrite --yes --async --limit 300K) || fail "the restore does not start"
eventually 60 job '.progress.text | test("writing")'
snapshot=$(cli cluster snapshot save -o json | jq -er .name) || fail "cannot save the store"
job '.ended | not' || fail "the restore ended before the store was saved"
must job wait "$JOB"
# While its directory exists, the finished worker still reports its result.
eventually 60 no_output ls /run/gluster/gd2-backups/workers
umount $M; mounted gv0
echo "newer work" >$M/large && umount $M || fail "cannot write"
must backup schedule gv0 --every 1d --keep-last 9; must backup create gv0
# Exit status 7 means that the outcome is unknown.
cli cluster snapshot restore "$snapshot" --yes || [ $? = 7 ] || fail "cannot restore the store"
eventually 60 takes_changes; settle
eventually 120 job '.state == "failed"'
prints "was restored, recovered or moved" cli job show "$JOB" -o json
mounted gv0
cmp $M/large <<<"newer work" || fail "the newer file was overwritten"

say "the restored retention is held until it is confirmed, also after a rename"
must volume rename gv0 photos
must backup create photos
count() { cli backup list disk "$1" -o json | jq length; }
before=$(count photos)
# A scheduled prune may be running.
eventually 60 cli backup prune disk
equal "backups under the former name" "$before" "$(count gv0)"
exits '[01]' BACKUP_RETENTION_HELD cli doctor -o json
must backup schedule photos --every 1d --keep-last 1
eventually 60 cli backup prune disk
equal "backups after the confirmation" 1 "$(count photos)"

say "a live backup has the files that are saved by rename, also with root squash"
V=live M=/run/mnt/live B=/run/bricks/xfs
disk xfs 400M $B
create localhost:$B/{0,1}; must volume start live; mounted live
FILES=100 write d; chmod 600 $M/d/1; chmod 777 $M/d
for i in 1 2 3; do head -c 20M /dev/urandom >$M/d/0$i; done
mkdir -m 777 $M/{a,z}; echo old >$M/z/$'un\tlisted'
must volume set live server.root-squash on
last() { cli backup list disk live -o json | jq -c "last | $1"; }
JOB=$(cli backup create live --async --limit 8M) || fail "the backup does not start"
eventually 60 job '.progress.text | test("reading")'
for i in $(seq 2 40); do echo new >$M/d/tmp && mv -f $M/d/tmp "$M/d/$i" || fail "cannot replace file $i"; done
mv $M/z/un* $M/a/moved || fail "cannot move the file"
must job wait "$JOB"
prints '/files/[az]/[mu]' restic -r "$R" ls latest --host live
equal "completeness" true "$(last .complete)"
equal "saved files" 103 "$(restic -r "$R" ls latest --host live | grep -c '^/files/d/[0-9]')"
must volume set live server.root-squash off

say "a full read finds a punched hole, and a sharp drop holds the retention"
umount $M; mounted live
fallocate -p -l 512K $M/d/01 && rm $M/d/{61..100} || fail "cannot change the files"
prints "confirm-drop live" cli backup create live --full
cmp <(restic -r "$R" dump latest --host live /files/d/01) $M/d/01 || fail "the backup has the old contents"
must backup schedule live --every 1d --at 00:00 --keep-last 1 --drill-every never
before=$(count live)
eventually 60 cli backup prune disk
equal "backups after the drop" "$before" "$(count live)"
exits '[01]' "confirm-drop live" cli doctor -o json
eventually 60 cli backup prune disk --confirm-drop live
equal "backups after the confirmation" 1 "$(count live)"

say "a bad sector makes a backup doubtful"
touch $M/d/a-name-that-is-too-long-to-stay-in-the-inode-{1..40}; umount $M; must volume stop live --yes
sector=$(xfs_bmap $B/0/d | sed -n '2s/.*: \([0-9]*\)\.\..*/\1/p')
eventually 30 umount $B
dd if=/dev/zero of=$B.disk seek="${sector:?}" count=8 conv=notrunc status=none && mount -o loop $B.disk $B || fail "cannot damage the disk"
must volume start live
prints "warning: the backup is doubtful" cli backup create live
prints "false.*partly unreadable" last '[.complete, .doubts]'
eventually 60 cli backup prune disk
equal "backups after a doubtful one" 2 "$(count live)"
prints "restored [0-9]* files" cli backup restore disk live --id "$(last .id | xargs)" --to photos
