# Three hosts migrate from Debian's glusterd to gd2 one by one, roll back halfway, and migrate again. Both sides reject changes
# meanwhile, no brick restarts, and clients see no error. KILLS=n kills daemons during the first n attempts of each step.
. Tests/hosts/library
LIMIT_ON=60
RANDOM=${SEED:=$RANDOM}
say "seed $SEED"
boot start 3 >/dev/null || fail boot
g() { local host=$1; shift; on "$host" gluster --mode=script "$@"; }
for i in 1 2 3; do
    on h$i sh -c "printf 'UUID=%s\noperating-version=%s\n' $(cat /proc/sys/kernel/random/uuid) ${OP_VERSION:-100000} >/var/lib/glusterd/glusterd.info
        systemctl enable -q --now glusterd" || fail "no glusterd on h$i"
    # gd2-pmap does not start, because glusterd has its port.
    suite_start h$i 2>/dev/null
done
g h1 peer probe h2 && g h1 peer probe h3 || fail probe
friends() { [ "$(g "$1" pool list | grep -cw Connected)" = 3 ]; }
for i in 1 2 3; do wait_for 60 friends h$i && wait_for 60 rest_answers h$i || fail "h$i is not ready"; done
g h1 volume create rep replica 3 h{1,2,3}:/data/rep force && g h1 volume create plain h{1,2,3}:/data/plain force &&
    g h1 volume create ec disperse 3 h{1,2,3}:/data/ec force || fail create
cp Tests/e2e/writer.py "$LABDIR/h3/data/"
writers=()
for v in rep plain ec; do
    g h1 volume start $v && on h3 sh -c "mkdir /mnt/$v && mount -t glusterfs h1:/$v /mnt/$v" || fail "mount of $v"
    boot exec h3 python3 /data/writer.py /mnt/$v/w /data/enough & writers+=($!)
done
for i in 2 3; do cluster_join h$i; done
settle
bricks() { for i in 1 2 3; do on h$i pgrep -x glusterfsd; done; }
before=$(bricks)
move() { # HOST start|back
    local victims=(gd2-rest gd2-brickd gd2-store) call
    for _ in $(seq "${KILLS:-0}"); do
        on "$1" glustercli import "$2" & call=$!
        sleep "$((RANDOM % 2)).$((RANDOM % 10))"
        on "$1" systemctl kill -s KILL --kill-who=main "${victims[RANDOM % 3]}"
        wait $call && break
        # An interrupted step can leave both glusterd and gd2-pmap stopped until it is repeated.
        WITHOUT_PMAP=1 cluster_wait "$1" 3
    done
    moved() { on "$1" glustercli import "$2" || { [ "$2" = back ] && on "$1" glustercli import status | grep "^No import"; }; }
    moved "$@" || wait_for 30 moved "$@" || fail "import $2 on $1"
    [ "$(bricks)" = "$before" ] || fail "import $2 on $1 has restarted bricks"
}
frozen() { local said; said=$("$@" 2>&1); grep -e "configuration is frozen" -e "cannot change the configuration while glusterd" <<<"$said" || fail "not frozen: $*: $said"; }

stands_in() { on "$1" pgrep -fx '/usr/lib/gd2/glusterd infinity' && on "$1" systemctl is-active glusterd; }
identity=$(on h1 cat /var/lib/glusterd/glusterd.info)
stands_in h1 && fail "gd2 has replaced glusterd.service before the import"
move h1 start
wait_for 20 stands_in h1 || fail "glusterd.service is not active after the import"
move h1 start
stands_in h1 || fail "a repeated import has stopped glusterd.service"
frozen on h1 glustercli volume set rep user.a b
frozen g h2 volume set rep user.a b
frozen g h2 volume replace-brick rep h1:/data/rep h2:/data/other commit force
g h2 volume status rep >/dev/null || fail "glusterd shows no status"
on h2 sh -c 'mount -t glusterfs h1:/plain /mnt && ls /mnt/w/image && umount /mnt' || fail "no new mount"
move h1 back
stands_in h1 && fail "the stand-in runs after a rollback"
[ "$(on h1 cat /var/lib/glusterd/glusterd.info)" = "$identity" ] || fail "glusterd.info has changed"
no_output on h1 glustercli volume list -o name || fail "gd2 still has volumes"

g h2 volume set plain cluster.server-quorum-type server || fail "glusterd is still frozen"
for i in 1 2 3; do move h$i start; done
settle
on h1 glustercli volume set rep user.a b || fail "gd2 is still frozen"
on h1 glustercli import back 2>&1 | grep "volume rep has changed since the import" || fail "glusterd would miss a change"
on h1 glustercli import finish --yes || fail finish
on h2 grep -x "UUID=$(peer_id h1 h2)" /var/lib/glusterd/glusterd.info || fail "glusterd.info does not have gd2's ID"
wait_for 20 on h2 grep -x user.a=b /var/lib/glusterd/vols/rep/info || fail "scripts read glusterd's old file"
on h1 /usr/lib/gd2/gluster volume info rep | grep "^Brick2: h2:/data/rep" || fail "the host's name is lost"
on h1 glustercli volume add-brick rep h{1,2,3}:/data/more force || fail add-brick
on h3 touch /data/enough
for writer in "${writers[@]}"; do wait "$writer" || fail "a client saw an error"; done
# Rebalance finds its node's bricks by the node ID that they were started with.
on h1 glustercli volume rebalance rep start force && on h1 glustercli volume rebalance rep wait || fail rebalance
[ -n "$(find "$LABDIR/h1/data/more/w" -type f -size +0)" ] || fail "no file has left glusterd's bricks"
boot stop h2 >/dev/null; boot start 3 >/dev/null || fail reboot
h2_sees_bricks() { [ "$(on h2 glustercli volume status plain -o json | jq 'all(.online)')" = true ]; }
wait_for 60 h2_sees_bricks || fail "the bricks are not back after a reboot"
say "done"
