# Clones a snapshot that was taken while one brick was out of date. The clone has all files, heals its own brick, and is
# independent of the original volume.
. Tests/e2e/nodes.sh
cluster_start 2
B=/run/btrfs
for i in 1 2; do
    on $i bash -c "truncate -s 1G /run/bricks/image && mkfs.btrfs -q /run/bricks/image && mkdir $B && mount -o loop /run/bricks/image $B" || fail "no btrfs on h$i"
done
cli_on 1 volume create gv0 replica 2 h1:$B/a h2:$B/a h1:$B/b h2:$B/b --create-brick-dir --yes || fail create
for option in "network.ping-timeout 2" "cluster.quorum-type none" "cluster.self-heal-daemon off"; do
    cli_on 1 volume set gv0 $option || fail "set $option"
done
cli_on 1 volume start gv0 || fail start
clone() { cli_on 1 snapshot clone "$@"; }

on 1 bash -c 'mkdir -p /run/mnt && mount -t glusterfs h1:/gv0 /run/mnt && cd /run/mnt && mkdir d && ln -s d link &&
    for n in {1..20}; do echo "old $n" >d/$n && mv d/$n d/of-$n; done' || fail write
cli_on 1 volume quota gv0 enable || fail "enable quota"
counted() { cli_on 1 volume quota "$1" status -o json | jq -e .complete; }
wait_for 60 "count of gv0" counted gv0 || fail "$(cli_on 1 volume quota gv0 status)"
cut 2
on 1 bash -c 'cd /run/mnt && echo more >>d/of-1 && echo new >d/new && chmod 700 d' || fail "write without h2"
mend 2
four_online() { cli_on 1 volume status gv0 -o json | jq -e '[.[] | select(.online)] | length >= 4'; }
wait_for 30 "h2" four_online || fail "h2 is not back"
taken() { cli_on 1 snapshot create s1 gv0; }
wait_for 30 snapshot taken || fail "no snapshot"
tree() { on "$1" bash -c "cd $2 && find . -type f -print0 | sort -z | xargs -0 sha256sum && ls -lR --time-style=full-iso | grep -v ^total"; }
tree 1 /run/mnt >"$E2E_DISK/old" || fail "list"
on 1 rm -r /run/mnt/d || fail rm

exits 5 "does not exist" clone copy s9
exits 2 "letters, digits" clone "a b" s1
exits 6 "already exists" clone gv0 s1
on 2 mkdir $B/copy-3
exits 6 "copy-3: the path already exists" clone copy s1
on 1 bash -c "ls -d $B/copy*" && fail "h1 keeps bricks of a clone that failed"
on 2 rmdir $B/copy-3
clone copy s1 --dry-run; [ $? = 3 ] || fail "dry run"
clone copy s1 || fail clone
on 2 ls $B/copy-1/d/new $B/copy-3/d/new 2>/dev/null && fail "h2 lacks nothing, so that nothing is shown"
cli_on 1 volume info copy
cli_on 1 volume set copy cluster.self-heal-daemon on && cli_on 1 volume start copy || fail "start the clone"
on 1 bash -c 'mkdir -p /run/copy && mount -t glusterfs h1:/copy /run/copy' || fail "mount the clone"
tree 1 /run/copy >"$E2E_DISK/new" && diff "$E2E_DISK/old" "$E2E_DISK/new" || fail "the clone has other files"

say "its brick of h2 gets what it lacked"
same() { on 2 grep -q -s more $B/copy-{1,3}/d/of-1 && on 2 grep -q -s new $B/copy-{1,3}/d/new && [ "$(on 2 stat -c %a $B/copy-1/d $B/copy-3/d | sort -u)" = 700 ]; }
wait_for 60 heal same || { cli_on 1 volume heal copy info; on 2 ls -lR $B/copy-1 $B/copy-3; fail "it does not heal"; }

end_if_short
say "quota of the clone counts its own files"
on 1 bash -c 'rm /run/copy/d/of-* && head -c 3000000 /dev/zero >/run/copy/d/new' || fail "write to the clone"
enabled() { cli_on 1 volume quota copy enable; }
wait_for 90 "the end of old counts" enabled && wait_for 60 "count of copy" counted copy || fail "$(cli_on 1 volume quota copy status)"
cli_on 1 volume quota copy limit-usage /d 1GB || fail limit
used() { cli_on 1 volume quota copy list /d -o json | jq -e '.[0].size == 3000320'; }
wait_for 20 usage used || fail "$(cli_on 1 volume quota copy list /d -o json)"

say "each can be deleted without the other, and a schedule goes on"
schedule() { cli_on 1 snapshot schedule "$@"; }
exits 0 "T17:30:00Z" schedule set often gv0 --every 1d --at 02:30 --time-zone Asia/Tokyo --keep 1
exits 0 "^time-zone: Asia/Tokyo" schedule show often
exits 2 "invalid interval" schedule set often gv0 --every 7m --keep 1
schedule set often gv0 --every 1m --keep 1 && schedule list || fail schedule
cli_on 1 snapshot delete s1 --yes || fail "delete the snapshot"
on 1 bash -c 'echo own >/run/copy/own && ! [ -e /run/mnt/own ]' || fail "write to the clone"
taken && clone second s1 && cli_on 1 volume delete second --yes || fail "a second clone"
cli_on 1 volume stop copy --yes && cli_on 1 volume delete copy --yes || fail "delete the clone"
on 1 ls /run/mnt/link || fail "the first volume"
scheduled() { cli_on 1 snapshot list gv0 -o name | grep -x "often_GMT_[0-9_]*"; }
wait_for 90 "a scheduled snapshot" after_task scheduled-snapshots scheduled || fail "$(schedule list)"
schedule delete often gv0 && no_output schedule list -o name || fail "delete the schedule: $(schedule list)"
on 1 umount /run/mnt /run/copy
cli_on 1 volume stop gv0 --yes || fail stop
for i in 1 2; do on $i umount $B; done
say "done"
