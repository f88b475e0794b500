# No command discards the last good copy of a file without --discard-data: not while a new brick is still empty, not
# when a brick has missed writes, and not when a disk is unreadable. Self-heal is off, so that these states persist.
. Tests/e2e/node.sh
export REST_FLAGS="--set convergence-seconds=40"
node_start
B=/run/bricks H=localhost:/run/bricks
mkdir -p /run/mnt
must() { cli "$@" || fail "$*"; }
mounted() { mount -t glusterfs "127.0.0.1:/$1" /run/mnt || fail "mount of $1"; }
write() { mkdir -p /run/mnt/d && for f in $(seq 20); do echo "$1 $f" >/run/mnt/d/$f || fail write; done; }
intact() { # VOLUME TEXT
    mounted "$1"
    [ "$(cat /run/mnt/d/* | grep -c "^$2 ")" = 20 ] || fail "$1 has lost files: $(cat /run/mnt/d/*)"
    umount /run/mnt
}
filled() { # VOLUME ARGS...: creates and starts the volume, and writes 20 files
    must volume create "$@" force --create-brick-dir --yes
    must volume heal "$1" disable
    must volume set "$1" cluster.heal-timeout 60
    must volume start "$1"
    mounted "$1"
    wait_for 30 bricks connected_to_all /run/mnt || fail "the client of $1 has not connected to all bricks"
    write old
    umount /run/mnt
}
healed() {
    must volume heal "$1" enable
    cli wait volume "$1" --for healed --timeout $((90 * PATIENCE)) && return
    cli volume heal "$1" info summary; getfattr -d -m 'trusted.(ec|afr)' -e hex $B/*/d/1
    tail -n 20 "/var/log/glusterfs/glustershd-$1.log"
    fail "$1 is not healed"
}

say "all bricks of a replicated set are replaced in a row"
filled rep replica 3 $H/r{1,2,3}
must volume replace-brick rep $H/r1 $H/n1 force --yes
refused "n1 is new and has not finished healing" cli volume replace-brick rep $H/r2 $H/n2 force --yes
must volume replace-brick rep $H/r2 $H/n2 force --yes --discard-data
refused "n1 is new and has not finished healing" cli volume replace-brick rep $H/r3 $H/n3 commit force --yes
refused "n2 is new and has not finished healing" cli volume replace-brick rep $H/r3 $H/n3 force --dry-run
refused "cannot reset" cli volume reset-brick rep $H/r3 start force
refused "cannot remove" cli volume remove-brick rep replica 2 $H/r3 force --yes
refused "files on .*r3 may be lost" cli volume replace-brick rep $H/r3 $H/n3 force --discard-data
must volume heal rep enable

say "two fragments of a dispersed set are wiped in a row"
filled ec disperse 3 redundancy 1 $H/e{1,2,3}
must volume reset-brick ec $H/e1 start
rm -rf $B/e1
must volume reset-brick ec $H/e1 commit --create-brick-dir --allow-root-dir
refused "e1 is new and has not finished healing" cli volume reset-brick ec $H/e2 start
refused "e1 is new and has not finished healing" cli volume replace-brick ec $H/e2 $H/e4 force --yes
cli doctor | grep "new brick .*e1 has not finished healing" || fail "doctor does not report the empty brick"
must volume heal ec enable

say "one of two copies has missed writes"
filled two replica 2 $H/a $H/b
must volume reset-brick two $H/b start
mounted two; write new; umount /run/mnt
must volume reset-brick two $H/b commit
refused "b has missed changes to 20 entries" cli volume replace-brick two $H/a $H/c force --yes
refused "b has missed changes to 20 entries" cli volume remove-brick two replica 1 $H/a commit

say "and the disk of the other is not mounted"
mount -t tmpfs none $B/a || fail "cannot hide the brick"
refused "a cannot be examined" cli volume remove-brick two replica 1 $H/a commit
refused "a cannot be examined" cli volume replace-brick two $H/a $H/c force --yes
umount $B/a
must volume start two force

say "after the heals, the same commands succeed"
for volume in rep ec two; do healed $volume; done
must volume replace-brick rep $H/r3 $H/n3 force --yes
must volume reset-brick ec $H/e2 start
must volume remove-brick two replica 1 $H/a commit
intact rep old; intact ec old; intact two new

say "a dispersed brick dies after a change to a directory, but before the delayed update of its version"
filled late disperse 3 redundancy 1 $H/l{1,2,3}
must volume set late disperse.other-eager-lock-timeout 5
pid=$(pgrep -f -- "[-]-brick-name $B/l2 ") || fail "no process for l2"
marks() { getfattr --absolute-names -d -m trusted.ec -e hex $B/l1/dir; }
is_updated() { [ "$(marks)" != "$before" ]; }
mounted late
wait_for 30 bricks connected_to_all /run/mnt && mkdir -p /run/mnt/dir/below || fail write
before=$(marks); kill -STOP "$pid"
wait_for 10 "the update" is_updated || fail "the client has not updated the other bricks"
kill -9 "$pid"; umount /run/mnt
must volume start late force
healed late
wait_for 90 "a reset" cli volume reset-brick late $H/l1 start || fail "cannot stop l1"
mounted late
equal "the directory on the two other bricks" below "$(ls /run/mnt/dir)"
umount /run/mnt
must volume stop late --yes

say "a removed brick with old files is not added again"
refused "contains files from an earlier volume" cli volume add-brick two $H/a --allow-root-dir

say "a brick that never had files is reset"
must volume create bare replica 2 $H/x $H/y force --create-brick-dir --yes
must volume start bare
must volume reset-brick bare $H/y start
must volume reset-brick bare $H/y $H/y commit force

say "sharding stays on"
must volume set bare features.shard on
refused "truncated to its first block" cli volume set bare features.shard off
refused "truncated to its first block" cli volume reset bare features.shard
must volume reset bare all force
cli volume info bare | grep "features.shard: on" || fail "a reset of all options turned sharding off"
must volume reset bare features.shard --force
node_stop
say "done"
