# New bricks neither delete nor hide old files and directories.
. Tests/e2e/node.sh
export REST_FLAGS="--set convergence-seconds=40"
node_start
H=localhost:/run/bricks
must() { cli "$@" --yes || fail "$*"; }
mounted() {
    mkdir -p /run/mnt && mount -t glusterfs "localhost:/$1" /run/mnt || fail "cannot mount $1"
    wait_for 30 bricks connected_to_all /run/mnt || fail "the client of $1 does not connect"
}

say "a client writes to a sharded volume before the heal of a new brick"
must volume create vm replica 2 $H/{a,b} force
must volume set vm features.shard on features.shard-block-size 4MB cluster.self-heal-daemon off cluster.heal-timeout 5
must volume start vm
head -c 9M /dev/urandom >/run/image
mounted vm && cp /run/image /run/mnt && umount /run/mnt || fail write
must volume replace-brick vm $H/b $H/c force
mounted vm && echo new >/run/mnt/small || fail write
cmp /run/image /run/mnt/image && umount /run/mnt || fail "the image is wrong before the heal"
must volume heal vm enable
must wait volume vm --for healed --timeout $((60 * PATIENCE))
mounted vm
cmp /run/image /run/mnt/image && diff -r /run/bricks/{a,c}/.shard || fail "shards are lost"
umount /run/mnt
must volume stop vm

say "a heal has set the ctime of the root to zero"
must volume create timeless $H/q force
must volume start timeless
mounted timeless && chown 12:34 /run/mnt && chmod 775 /run/mnt && umount /run/mnt || fail write
for new in r s; do
    must volume stop timeless
    setfattr -n trusted.glusterfs.mdata -v "0x01$(printf %0112d 0)" /run/bricks/q || fail setfattr
    cli volume add-brick timeless $H/$new force --dry-run 2>&1 | grep "invalid timestamp" || fail "the dry run accepts a stopped volume"
    must volume start timeless
    must volume add-brick timeless $H/$new force
    mounted timeless; ls /run/mnt; umount /run/mnt
    [ "$(stat -c '%a %u:%g' /run/bricks/q)" = "775 12:34" ] || fail "the root has changed: $(ls -ld /run/bricks/q)"
    ! short || break
done
must volume stop timeless

# Stops a brick until gd2-brickd is released.
kill_brick() {
    local pid; pid=$(pgrep -f -- "[-]-brick-name /run/bricks/$1 ") || fail "brick $1 is not running"
    node_hold gd2-brickd; kill -9 "$pid"
    # A zombie has no command line.
    has_ended() { ! grep -qs . "/proc/$pid/cmdline"; }
    wait_for 10 "end of $1" has_ended || fail "brick $1 does not end"
}

say "the only complete copy fails while the first of two bricks is new"
must volume create two replica 2 $H/{j,k} force
must volume set two cluster.quorum-type auto cluster.self-heal-daemon off cluster.heal-timeout 5
must volume start two
mounted two && mkdir /run/mnt/dir && echo old >/run/mnt/dir/old && umount /run/mnt || fail write
must volume replace-brick two $H/j $H/l force
[ "$(cli volume status two sets -o json | jq '.. | .needed? // empty')" = 2 ] || fail "$(cli volume status two sets)"
mounted two; kill_brick k
! mkdir -p /run/mnt/dir/new || fail "a client wrote to the empty brick alone"
node_release gd2-brickd; settle
must volume heal two enable
must wait volume two --for healed --timeout $((60 * PATIENCE))
kill_brick k
wait_for 10 "the configured quorum" mkdir /run/mnt/dir/new || fail "the healed first brick is not a quorum"
[ "$(cat /run/mnt/dir/old)" = old ] && umount /run/mnt || fail "the old file is lost"
node_release gd2-brickd; settle
must volume stop two

if ! short; then
    say "a client mounts while only an added set is readable"
    must volume create grown disperse 3 redundancy 1 $H/t{1,2,3} force
    must volume start grown
    mounted grown && chmod 775 /run/mnt && mkdir /run/mnt/dir{1..20} && umount /run/mnt || fail write
    must volume stop grown
    must volume add-brick grown $H/u{1,2,3} force
    must volume start grown
    wait_for 30 layout after_task added-sets getfattr -n trusted.glusterfs.dht /run/bricks/u{1,2,3} || fail "the added set has no layout"
    [ "$(ls /run/bricks/u1 | wc -l)" = 20 ] || fail "the added set has only: $(ls /run/bricks/u1)"
    must wait volume grown --for healed --timeout $((60 * PATIENCE))
    must volume heal grown disable
    must volume replace-brick grown $H/t3 $H/t4 force
    kill_brick t2
    glusterfs -s localhost --volfile-id grown --attribute-timeout=0 --xlator-option='*-md-cache.md-cache-timeout=0' /run/mnt || fail mount
    ls /run/mnt
    [ "$(stat -c %a /run/bricks/u1)" = 775 ] || fail "the root has changed: $(ls -ld /run/bricks/u1)"
    umount /run/mnt; node_release gd2-brickd; settle
    must volume stop grown

    say "the only complete copy fails while one replica is outdated and one is new"
    must volume create stale replica 3 $H/{m,n,o} force
    must volume set stale cluster.self-heal-daemon off cluster.heal-timeout 5
    must volume start stale
    mounted stale && echo old >/run/mnt/file || fail write
    kill_brick n
    echo new >/run/mnt/file && umount /run/mnt || fail write
    kill_brick o; rm -rf /run/bricks/o
    node_release gd2-brickd; settle
    is_online() { [ "$(cli volume status stale -o json | jq '.[1].online')" = true ]; }
    wait_for 30 n is_online || fail "brick n did not start"
    must volume replace-brick stale $H/o $H/p force
    mounted stale; kill_brick m
    ! echo more >>/run/mnt/file || fail "a client appended to the outdated file"
    node_release gd2-brickd; settle
    must volume heal stale enable
    must wait volume stale --for healed --timeout $((60 * PATIENCE))
    wait_for 10 "the current file" grep -x new /run/mnt/file && umount /run/mnt || fail "the last write is lost"
    must volume stop stale

    say "the source of a granular heal has no record that a directory is new"
    must volume create three replica 3 $H/{f,g,h} force
    must volume set three cluster.self-heal-daemon off cluster.heal-timeout 5
    must volume start three
    mounted three && mkdir /run/mnt/dir && touch /run/mnt/dir/old{1..20} || fail write
    kill_brick h
    touch /run/mnt/dir/new && umount /run/mnt || fail write
    # Simulate a heal of the parent directory that created dir on h and used g as its only source.
    for file in /run/bricks/h/dir/*; do find /run/bricks/h -samefile "$file" -delete; done
    setfattr -n trusted.afr.three-client-2 -v 0x000000010000000100000001 /run/bricks/g/dir || fail setfattr
    node_release gd2-brickd; settle
    must volume heal three enable
    wait_for 40 heal diff -r /run/bricks/{g,h}/dir || fail "the new brick has only: $(ls /run/bricks/h/dir)"
    must wait volume three --for healed --timeout $((60 * PATIENCE))
fi

say "a rebalance ends before it has visited any directory"
must volume create wide $H/d force
must volume start wide
mounted wide && mkdir /run/mnt/dir{1..20} && umount /run/mnt || fail write
must volume add-brick wide $H/e force
wait_for 30 directories ls -d /run/bricks/e/dir{1..20} || fail "after add-brick, the new set has only: $(ls /run/bricks/e)"
rmdir /run/bricks/e/dir* && find /run/bricks/e/.glusterfs -lname '*/dir*' -delete || fail "cannot empty the new set"
# The process exits at once if it cannot open its log.
mkdir /var/log/glusterfs/rebalance-wide.log
cli volume rebalance wide start --yes
[ "$(ls /run/bricks/e | wc -l)" = 20 ] || fail "the new set has only: $(ls /run/bricks/e)"
