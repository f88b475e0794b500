# Resets bricks of a three-node replicated volume while a client writes continuously. One brick is stopped, wiped and
# healed, another loses its disk without warning, and one returns with its files. Rejected requests change nothing.
# Needs bricks on the root file system.
. Tests/e2e/nodes.sh
export REST_FLAGS="--set convergence-seconds=40"
cluster_start 3

B=/run/bricks
reset() { cli_on 1 volume reset-brick "$@" || fail "reset-brick $*"; }
sums() { on "$1" bash -c "cd '$2' && find . -path ./.glusterfs -prune -o -type f ! -name now -print0 | sort -z | xargs -0 -r sha256sum"; }
same() { local one; one=$(sums "$1" "$2"); [ -n "$one" ] && [ "$one" = "$(sums "$3" "$4")" ]; }
runs() { on "$1" bash -c "pgrep -f -- '[-]-brick-name $2 '"; }
healed() { wait_for 90 heal same "$1" $B/a 1 $B/a || fail "h$1:$B/a is not healed"; }
filled() { wait_for 90 "the first heal" after_task new-bricks on "$1" test ! -e "$B/${2:-a}/.glusterfs/gd2-unfilled" || fail "h$1:$B/${2:-a} still counts as new"; }

cli_on 1 volume create gv0 replica 3 h1:$B/a h2:$B/a h3:$B/a force --create-brick-dir || fail create
exits 6 "is not started" cli_on 1 volume reset-brick gv0 h3:$B/a start
cli_on 1 volume set gv0 cluster.heal-timeout 5 || fail "heal-timeout"
cli_on 1 volume start gv0 || fail start
on 1 bash -c 'mkdir -p /run/mnt; mount -t glusterfs h1:/gv0 /run/mnt' || fail mount
on 1 bash -c 'for d in $(seq 5); do mkdir -p /run/mnt/d$d; for f in $(seq 20); do head -c $((RANDOM * 4)) /dev/urandom >/run/mnt/d$d/f$f; done; done' || fail write
on 1 bash -c 'n=0; while [ ! -e /run/stop-writing ]; do
    n=$((n + 1)); echo $n >/run/mnt/now && [ "$(cat /run/mnt/now)" = $n ] && ls /run/mnt/d1 >/dev/null || echo "$n failed" >>/run/mount-failed
    sleep $WRITE_PAUSE; done; echo $n >/run/written' &

say "what is refused"
exits 5 "its bricks are h1:$B/a, h2:$B/a, h3:$B/a" cli_on 1 volume reset-brick gv0 h3:$B/x start
exits 6 "it is online; stop it first" cli_on 1 volume reset-brick gv0 h3:$B/a commit
exits 6 "is not being reset" cli_on 1 volume reset-brick gv0 h3:$B/a stop
exits 2 "start, stop or commit" cli_on 1 volume reset-brick gv0 h3:$B/a

say "a wiped disk"
# The self-heal daemons remember that they have created this directory.
wait_for 30 "the first crawl" on 3 sh -c "ls -d $B/a/.glusterfs-anonymous-inode-*" || fail "h3:$B/a is not crawled"
reset gv0 h3:$B/a start
runs 3 $B/a && fail "the brick runs on"
cli_on 1 volume status gv0 | grep -q "the brick is being reset" || { cli_on 1 volume status gv0; fail "status does not say it"; }
exits 6 "is already being reset" cli_on 1 volume reset-brick gv0 h3:$B/a start
exits 6 "its replica or disperse set would lose write quorum, with 1 brick online and 2 required" cli_on 1 volume reset-brick gv0 h2:$B/a start
on 3 rm -rf $B/a
on 3 bash -c "kill \$(cat /run/gd2-node/gd2-brickd.pid)"
settle
cli_on 1 volume start gv0 force || fail "start force"
runs 3 $B/a && fail "a restart and start force started it"
exits 2 "check that the brick's disk is mounted" cli_on 1 volume reset-brick gv0 h3:$B/a commit force
on 3 mkdir $B/a
exits 2 "is on the root file system; check that its disk is mounted" cli_on 1 volume reset-brick gv0 h3:$B/a commit force
reset gv0 h3:$B/a h3:$B/a commit force --allow-root-dir
healed 3
filled 3
wait_for 30 online online gv0 || fail "not all bricks are online"
on 3 bash -c "getfattr -d -m trusted.gd2 $B/a 2>/dev/null | grep gd2" && fail "the brick bears marks of gd2"

say "a disk that is lost without a warning"
# Suspend the brick first, because a running brick recreates its index directories (index_dir_create), and with them $B/a.
on 2 bash -c "pkill -STOP -f -- '[-]-brick-name $B/a ' && mv $B/a $B/lost && mkdir $B/a && pkill -9 -f -- '[-]-brick-name $B/a '" ||
    fail "the disk of h2 is not lost"
offline() { cli_on 1 volume status gv0 -o json | jq -e '.[1].online == false'; }
wait_for 30 offline offline || { cli_on 1 volume status gv0 -o json; on 2 ps ax; on 2 getfattr -d -m . $B/a; fail "the brick of h2 is online"; }
reset gv0 h2:$B/a commit --allow-root-dir
healed 2

if ! short; then
    say "one whose disk was not changed after all"
    complete() { [ "$(cli_on 1 volume heal gv0 info -o json | jq '[.[]."entries-in-heal-pending"] | add')" = 0 ]; }
    wait_for 60 complete complete || { cli_on 1 volume heal gv0 info; fail "something is not healed"; }
    begin() { cli_on 1 volume reset-brick gv0 h3:$B/a start; }
    wait_for 20 start begin || { begin; fail "start"; }
    inode=$(on 3 stat -c %i $B/a/d1/f1)
    on 3 mv $B/a $B/kept
    on 3 bash -c "mkdir $B/a && setfattr -n trusted.glusterfs.volume-id -v \$(getfattr -n trusted.glusterfs.volume-id -e hex --only-values $B/kept | xxd -p | sed s/^/0x/) $B/a && mkdir -p $B/a/.glusterfs/ab/cd && touch $B/a/.glusterfs/ab/cd/abcd"
    exits 6 "is empty except for a leftover .glusterfs directory" cli_on 1 volume reset-brick gv0 h3:$B/a commit force
    exits 6 "its files are gone" cli_on 1 volume reset-brick gv0 h3:$B/a stop
    on 3 bash -c "rm -r $B/a; mv $B/kept $B/a"
    reset gv0 h3:$B/a commit
    wait_for 30 online online gv0 || fail "not all bricks are online"
    [ "$(on 3 stat -c %i $B/a/d1/f1)" = "$inode" ] || fail "the files were made again"
    healed 3
    wait_for 20 start begin || { begin; fail "start"; }
    say "a directory is replaced while the brick that was wiped is down"
    on 1 sh -c 'cd /run/mnt && rm -r d5 && mkdir d5 && echo new >d5/new' || fail "cannot replace d5"
    reset gv0 h3:$B/a stop
    wait_for 30 online online gv0 || fail "not all bricks are online"
    healed 3
fi

on 1 touch /run/stop-writing
written() { on 1 test -e /run/written; }
wait_for 20 writer written || fail "the writer hangs"
on 1 test ! -e /run/mount-failed || { on 1 head -n 3 /run/mount-failed; fail "the mount failed meanwhile"; }
alike "$(on 1 cat /run/written)" "$(on 1 cat /run/mnt/now)" || fail "the last write is lost"
on 1 umount /run/mnt

say "a volume without copies"
cli_on 1 volume create gv1 h1:$B/s h2:$B/s force --create-brick-dir || fail create
cli_on 1 volume start gv1 || fail start
on 1 bash -c 'mount -t glusterfs h1:/gv1 /run/mnt && mkdir -p /run/mnt/d{1..6}/e{1..3} && touch /run/mnt/d{1..6}/e{1..3}/f{1..3} && umount /run/mnt' || fail write
on 1 bash -ec 'mount -t glusterfs -o acl h1:/gv1 /run/mnt; cd /run/mnt; setfacl -m d:u:1234:rwx . d?; setfacl -m u:99:r . d?/e1
    setfattr -n user.k -v v . d?/e?; setfattr -n security.NTACL -v v d?/e?; cd /; umount /run/mnt' || fail "cannot set attributes"
attributes() { on "$1" bash -c "cd $B/s; getfattr -e hex -dm '^(user|security.NT|system.posix)' . d? d?/e? | sed -n '/^# /h; /=/{G;s/\n/ /p}' | sort"; }
before=$(attributes 1)
exits 6 "it has no replicas, so its files would be unavailable" cli_on 1 volume reset-brick gv1 h2:$B/s start
reset gv1 h2:$B/s start force
on 2 bash -c "rm -rf $B/s"
exits 6 "no other brick has a copy of this brick's files" cli_on 1 volume reset-brick gv1 h2:$B/s commit force --create-brick-dir --allow-root-dir
reset gv1 h2:$B/s commit --discard-data --yes --create-brick-dir --allow-root-dir
wait_for 30 online online gv1 || fail "not all bricks are online"
filled 2 s
for node in 1 2; do equal "the attributes of directories on h$node" "$before" "$(attributes $node)"; done
on 1 mount -t glusterfs h1:/gv1 /run/mnt || fail mount
equal "the files of the other brick" "$(sums 1 $B/s)" "$(sums 1 /run/mnt)"
on 1 bash -c 'for f in $(seq 30); do echo $f >/run/mnt/f$f || exit 1; done' || fail write
[ -n "$(on 2 find $B/s -maxdepth 1 -type f)" ] || fail "the brick gets no files"
on 1 umount /run/mnt
say "done"
