# Snapshots of btrfs bricks on three nodes are consistent across bricks while clients write, and are rolled back if a node
# fails. The volume is then restored while a client is mounted.
. Tests/e2e/nodes.sh
cluster_start 3
B=/run/btrfs
for i in 1 2 3; do
    on $i bash -c "truncate -s 1G /run/bricks/image && mkfs.btrfs -q /run/bricks/image && mkdir $B && mount -o loop /run/bricks/image $B" || fail "no btrfs on h$i"
done
planned() { cli_on 1 volume create "$@" --create-brick-dir --dry-run; }
wait_for 30 "what btrfs offers" eval 'planned gv0 replica 3 h{1,2,3}:$B/a | grep "the volume would support snapshots"' || fail "dry run"
planned gv0 h1:/run/bricks/plain force | grep "the volume would not support snapshots: h1: .*not on btrfs" || fail "dry run on no btrfs"
cli_on 1 volume create gv0 replica 3 h{1,2,3}:$B/a h{1,2,3}:$B/b --create-brick-dir || fail create
cli_on 1 volume start gv0 || fail start
snapshot() { cli_on 1 snapshot "$@"; }
exits 2 "letters, digits" snapshot create "a b" gv0
exits 5 "gv9" snapshot create s0 gv9
exits 5 "does not exist" snapshot info s0
exits 5 "does not exist" snapshot delete s0 --yes
exits 2 "Add --yes" snapshot delete s0
cli_on 1 volume create plain h1:/run/bricks/plain force --create-brick-dir || fail plain
exits 2 "not on btrfs, ZFS or" snapshot create s0 plain

if ! short; then
    say "a directory that becomes a subvolume"
    for i in 1 2 3; do on $i mkdir $B/dir; done
    cli_on 1 volume create dir replica 3 h{1,2,3}:$B/dir && cli_on 1 volume start dir || fail "volume dir"
    on 1 sh -c 'mkdir /run/dir && mount -t glusterfs h1:/dir /run/dir && mkdir /run/dir/d && echo text >/run/dir/d/f' || fail "mount of dir"
    exits 2 "not a btrfs subvolume" snapshot create d1 dir
    for i in 1 2 3; do
        cli_on 1 volume reset-brick dir h$i:$B/dir start || fail "reset start"
        on $i bash -c "mv $B/dir $B/old && btrfs -q subvolume create $B/dir && cp -a --reflink=always $B/old/. $B/dir/" || fail "copy on h$i"
        cli_on 1 volume reset-brick dir h$i:$B/dir commit || fail "reset commit"
        # Otherwise the client would lose the next brick before it reconnects to this one.
        connected() { online dir 3 && is_healed dir && on 1 grep -q "connected = 1" /run/dir/.meta/graphs/active/dir-client-$((i - 1))/private; }
        wait_for 40 "brick of h$i" connected || fail "$(cli_on 1 volume status dir; cli_on 1 volume heal dir info -o json)"
    done
    snapshot create d1 dir && [ "$(on 1 cat /run/dir/d/f)" = text ] || fail "no snapshot of dir"
    snapshot delete d1 --yes && on 1 umount /run/dir && cli_on 1 volume stop dir --yes && cli_on 1 volume delete dir --yes || fail "delete dir"
fi

say "a writer whose files have to agree"
# Each round writes its number to every file in order, with an fsync after each. So no file is ever more than one round
# ahead of another, and an earlier file is never behind a later one.
cat >"$E2E_DISK/write" <<'W'
import os, sys
files = [f"/run/mnt/{n}" for n in range(8)]
n = 0
while not os.path.exists(sys.argv[1] + "/end"):
    n += 1
    for name in files:
        with open(name + ".new", "w") as f:
            f.write(f"{n}\n" * 500)
            f.flush()
            os.fsync(f.fileno())
        os.rename(name + ".new", name)
    with open(sys.argv[1] + "/round", "w") as f: f.write(str(n))
W
cat >"$E2E_DISK/check" <<'C'
import os, sys
found = []
for n in range(8):
    # One brick has the file, and other bricks may have link files that point to it.
    texts = [open(f"{folder}/{n}").read() for folder in sys.argv[1:] if os.path.exists(f"{folder}/{n}")]
    lines = max(texts, key=len).split()
    assert len(lines) == 500 and len(set(lines)) == 1, f"file {n} is torn: {len(lines)} lines"
    found.append(int(lines[0]))
assert found == sorted(found, reverse=True) and found[0] - found[-1] <= 1, found
print(found)
C
on 2 sh -c 'mkdir -p /run/mnt && mount -t glusterfs h1:/gv0 /run/mnt' || fail mount
on 2 python3 "$E2E_DISK/write" "$E2E_DISK" >"$E2E_DISK/writer" 2>&1 & writer=$!
rounds() { cat "$E2E_DISK/round" 2>/dev/null || echo 0; }
goes_on() {
    local before; before=$(rounds)
    more() { [ "$(rounds)" -gt $((before + 2)) ]; }
    wait_for 30 "more rounds" more || fail "the writer has stopped: $(cat "$E2E_DISK/writer")"
}
goes_on
numbered=5
! short || numbered=3
for n in $(seq $numbered); do snapshot create s$n gv0 --description "number $n" || fail "snapshot $n"; goes_on; done
exits 6 "already exists" snapshot create s1 gv0
snapshot create nightly gv0 --timestamp || fail timestamp
# The timestamp in the name changes only once a second.
again() { snapshot create nightly gv0 --timestamp --keep 1; }
wait_for 5 "another nightly" again || fail keep
# The short form takes no more snapshots.
! short || touch "$E2E_DISK/end"
snapshot list
[ "$(snapshot list gv0 -o name | grep -c -x 's[1-5]\|nightly_GMT_[0-9_]*')" = $((numbered + 1)) ] || fail "list: $(snapshot list)"
snapshot info s1
for name in $(snapshot list gv0 -o name); do
    snapshot info "$name" -o json >"$E2E_DISK/info" || fail "info $name"
    for i in 1 2 3; do
        mapfile -t folders < <(jq -r ".snapinfo.subvols[].bricks[$((i - 1))].path" "$E2E_DISK/info")
        on $i python3 "$E2E_DISK/check" "${folders[@]}" || fail "snapshot $name on h$i was not taken at one moment"
    done
done
copies() { on "$1" bash -c "ls $B/.gd2-snapshots 2>/dev/null | wc -l"; }
for i in 1 2 3; do [ "$(copies $i)" = $((2 * numbered + 2)) ] || fail "h$i has $(copies $i) copies"; done

if ! short; then
    say "a brick that does not run"
    pid=$(on 3 pgrep -f -- "--brick-name $B/[a] ") || fail "no brick"
    on 3 kill -STOP "$pid"
    exits 7 "cannot pause writes" snapshot create stuck gv0
    on 3 kill -CONT "$pid"
    for i in 1 2 3; do [ "$(copies $i)" = 12 ] || fail "h$i keeps $(copies $i) copies"; done
    goes_on

    say "gd2-rest dies on the way"
    cli_on 1 snapshot create lost gv0 & caller=$!
    copied() { [ "$(copies 1)" != 12 ]; }
    wait_for 10 copies copied || fail "the snapshot does not begin"
    on 1 bash -c 'kill -9 $(cat /run/gd2-node/gd2-rest.pid)'
    wait $caller; say "the caller got $?"
    settled() { local left; left=$(snapshot list gv0 -o name | wc -l) && for i in 1 2 3; do [ "$(copies $i)" = $((left * 2)) ] || return 1; done; }
    wait_for 60 "finished or undone" settled || fail "$(snapshot list): $(copies 1) $(copies 2) $(copies 3)"
    goes_on

    say "gd2-rest is paused until another node has taken over its job"
    settle
    before=$(copies 1) pid=$(on 1 cat /run/gd2-node/gd2-rest.pid)
    cli_on 1 snapshot create paused gv0 --idempotency-key paused & caller=$!
    on 1 timeout 60 bash -c "until set -- $B/.gd2-snapshots/*; [ \$# != $before ]; do :; done; kill -STOP $pid" ||
        fail "the snapshot does not begin"
    job_ended() { cli_on 2 job list -o json | jq -e 'all(.state == "done" or .state == "failed")'; }
    wait_for 60 "finished or undone" job_ended || fail "$(cli_on 2 job list)"
    on 1 kill -CONT "$pid"
    wait $caller; say "the caller got $?"
    settle
    cli_on 2 snapshot create paused gv0 --idempotency-key paused || fail "the retry"
    snapshot delete paused --yes || fail "delete paused"
    goes_on
fi

say restore
touch "$E2E_DISK/end"
wait $writer || fail "the writer got an error: $(cat "$E2E_DISK/writer")"
last=$(on 2 python3 "$E2E_DISK/check" /run/mnt) || fail "the writer's files do not agree"
exits 2 "Add --yes" snapshot restore s3
exits 6 "stop it first" snapshot restore s3 --yes
for n in 3 1; do
    cli_on 1 volume stop gv0 --yes || fail stop
    exits 6 "has snapshot" cli_on 1 volume delete gv0 --yes
    snapshot restore s$n --dry-run; [ $? = 3 ] || fail "restore --dry-run"
    snapshot restore s$n --yes || fail restore
    cli_on 1 volume start gv0 || fail start
    readable() { found=$(on 2 timeout 20 python3 "$E2E_DISK/check" /run/mnt 2>"$E2E_DISK/why"); }
    wait_for 60 "files of s$n" readable || fail "s$n: $(cat "$E2E_DISK/why")"
    say "s$n: $found; before: $last"
    [ "$found" != "$last" ] || fail "the files are those from before"
    last=$found
done
# Two bricks of a set are enough to read, so the client may not have reconnected to h3 yet.
wait_for 30 "all bricks" on 2 connected_to_all /run/mnt || fail "the client has not reconnected to all bricks"
# A layout that the client read while one set was still down has a gap until the next lookup (dht-common.c, `dht_do_revalidate`).
wait_for 10 "the layout" on 2 getfattr -n dht.file.hashed-subvol.new /run/mnt || fail "the root's layout has a gap"
on 2 sh -c 'echo new >/run/mnt/new' || fail "no write after the restore"
[ "$(on 3 cat $B/a/new $B/b/new 2>/dev/null)" = new ] || fail "a write after the restore did not reach h3"
cli_on 1 volume heal gv0 info

end_if_short
say "as gluster"
ln -s "$BIN/glustercli" "$E2E_DISK/gluster"
gluster() { on 1 "$E2E_DISK/gluster" --mode=script "$@"; }
gluster snapshot create g1 gv0 no-timestamp description one more | grep -x "snapshot create: success: Snap g1 created successfully" || fail "gluster create"
gluster snapshot info g1
gluster snapshot list gv0 --xml | grep -F "<snapshot>g1</snapshot>" || fail "gluster list"
exits 1 "already exists" gluster snapshot create g1 gv0 no-timestamp
gluster snapshot delete g1 | grep -x "snapshot delete: g1: snap removed successfully" || fail "gluster delete"

say delete
for name in $(snapshot list gv0 -o name); do snapshot delete "$name" --yes || fail "delete $name"; done
for i in 1 2 3; do on $i test ! -e $B/.gd2-snapshots || fail "h$i keeps copies: $(on $i ls $B/.gd2-snapshots)"; done
for event in created restored deleted; do
    cli_on 3 events -o name | grep -qx snapshot.$event || fail "no event snapshot.$event: $(cli_on 3 events)"
done
on 2 umount /run/mnt
cli_on 1 volume stop gv0 --yes && cli_on 1 volume delete gv0 --yes || fail "delete the volume"
for i in 1 2 3; do on $i umount $B; done
say "done"
