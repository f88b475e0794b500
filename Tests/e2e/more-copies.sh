# Adds replicas on three nodes while clients write continuously. One volume grows from one replica to two and then three,
# and two replica 2 sets each get an arbiter. The new bricks heal, and the clients see no errors.
. Tests/e2e/nodes.sh
export REST_FLAGS="--set convergence-seconds=40"
cluster_start 3

B=/run/bricks
add() { cli_on 1 volume add-brick "$@" force --create-brick-dir || { on 2 bash -c 'tail -n 30 /var/log/glusterfs/*replace-brick* | cut -c1-200'; fail "add-brick $*"; }; }
sums() { on "$1" bash -c "cd '$2' && find . -path ./.glusterfs -prune -o -type f ! -name now -print0 | sort -z | xargs -0 -r sha256sum"; }
names() { on "$1" bash -c "cd '$2' && find . -path ./.glusterfs -prune -o -print | sort"; }
same() { local one; one=$($1 "$2" "$3"); [ -n "$one" ] && [ "$one" = "$($1 "$4" "$5")" ]; }
unblamed() { # NODE BRICK: true if the brick records no pending heals for other bricks
    ! on "$1" bash -c "getfattr -d -m 'trusted.afr.*-client' -e hex -R '$2' 2>/dev/null | grep -v '=0x0*\$' | grep -q trusted.afr"
}
mounted() { # VOLUME: mounts the volume and writes to it until /run/stop-writing exists
    on 1 bash -c "mkdir -p /run/$1 && mount -t glusterfs h1:/$1 /run/$1" || fail mount
    on 1 bash -c "for d in \$(seq 5); do mkdir -p /run/$1/d\$d; for f in \$(seq 20); do head -c \$((RANDOM * 4)) /dev/urandom >/run/$1/d\$d/f\$f; done; done" || fail write
    on 1 bash -c "n=0; while [ ! -e /run/stop-writing ]; do
        n=\$((n + 1)); echo \$n >/run/$1/now && [ \"\$(cat /run/$1/now)\" = \$n ] && mkdir /run/$1/d1/x\$n && echo \$n >/run/$1/d1/x\$n/f || echo \"\$n failed\" >>/run/mount-failed
        sleep $WRITE_PAUSE; done; echo \$n >/run/written-$1" &
}

say "one copy, then two, then three"
cli_on 1 volume create gv0 h1:$B/a force --create-brick-dir || fail create
cli_on 1 volume start gv0 || fail start
mounted gv0
cli_on 1 volume add-brick gv0 replica 2 h2:$B/a force --dry-run; [ $? = 3 ] || fail "dry run"
add gv0 replica 2 h2:$B/a
cli_on 1 volume set gv0 cluster.heal-timeout 5 || fail "heal-timeout"
wait_for 90 heal same names 1 $B/a/d2 2 $B/a/d2 || fail "h2 is not healed"
must wait volume gv0 --for healed --timeout 300
add gv0 replica 3 h3:$B/a
wait_for 30 online online gv0 || fail "not all bricks are online"

say "a replica and an arbiter in one step"
must volume create single h1:$B/single force
must volume start single
on 1 bash -c "mkdir /run/single && mount -t glusterfs h1:/single /run/single && mkdir /run/single/d && echo kept >/run/single/d/f &&
    umount /run/single" || fail write
add single replica 3 arbiter 1 h{2,3}:$B/single
must volume set single cluster.heal-timeout 5
wait_for 90 heal same sums 1 $B/single 2 $B/single || fail "the new replica is not healed"
wait_for 90 heal same names 1 $B/single 3 $B/single || fail "the new arbiter is not healed"
must volume stop single --yes

say "an arbiter for each of two sets"
cli_on 1 volume create gv1 replica 2 h1:$B/r h2:$B/r h2:$B/s h3:$B/s force --create-brick-dir || fail create
cli_on 1 volume set gv1 cluster.heal-timeout 5 || fail "heal-timeout"
cli_on 1 volume start gv1 || fail start
mounted gv1
add gv1 replica 3 arbiter 1 h3:$B/r h1:$B/s
bricks=$(cli_on 1 volume info gv1 | sed -n 's/^Brick[0-9]*: h//p' | xargs)
[ "$bricks" = "1:$B/r 2:$B/r 3:$B/r (arbiter) 2:$B/s 3:$B/s 1:$B/s (arbiter)" ] || fail "the sets are not as asked: $bricks"
wait_for 60 online online gv1 || fail "not all bricks are online"

on 1 touch /run/stop-writing
written() { on 1 test -e /run/written-gv0 -a -e /run/written-gv1; }
wait_for 20 writers written || fail "a writer hangs"
on 1 test ! -e /run/mount-failed || { on 1 head -n 3 /run/mount-failed; fail "a mount failed meanwhile"; }
for i in 2 3; do
    wait_for 90 heal same sums 1 $B/a $i $B/a || { diff <(sums 1 $B/a) <(sums $i $B/a) | head; fail "h$i:$B/a is not healed"; }
done
wait_for 90 heal same names 1 $B/r 3 $B/r || fail "the first arbiter is not healed"
wait_for 90 heal same names 2 $B/s 1 $B/s || fail "the second arbiter is not healed"
for brick in "1 $B/a" "1 $B/r" "2 $B/s"; do wait_for 60 "no blame" unblamed $brick || fail "${brick/ /:} still blames"; done
for volume in gv0 gv1; do
    [ "$(on 1 bash -c "ls /run/$volume/d1 | grep -c x")" = "$(on 1 cat /run/written-$volume)" ] || fail "$volume lost a directory"
    on 1 umount /run/$volume
done
end_if_short

say "volumes that are not started"
must volume create idle h1:$B/i force
add idle replica 2 h2:$B/i
must volume start idle
on 1 bash -c 'mkdir /run/idle && mount -t glusterfs h1:/idle /run/idle && echo kept >/run/idle/f && umount /run/idle' || fail write
must volume stop idle --yes
exits 6 "while the volume is stopped" cli_on 1 volume add-brick idle replica 3 h3:$B/i
add idle replica 3 h3:$B/i
must_not "is new and has not finished healing" volume remove-brick idle replica 1 h1:$B/i h2:$B/i force --yes
must volume start idle
wait_for 90 heal same sums 1 $B/i 3 $B/i || fail "h3:$B/i is not healed"
must volume create unused replica 3 h{1,2,3}:$B/u force
must volume remove-brick unused replica 2 h3:$B/u commit --yes
