# FILES (10000) files are geo-replicated without root, with a node killed at each site. Then the secondary takes over, is
# modified, and fails back. Both trees must match after each step.
. Tests/e2e/nodes.sh
. Tests/e2e/sites
nodes_start 4
for i in 1 2 3 4; do small_disk $i /run/bricks; done
for pair in "1 2 gv0" "3 4 copy"; do
    set -- $pair
    line=$(cli_on $2 peer pair) && cli_on $1 ${line#glustercli } && settle $1 $2 && cli_on $1 volume create $3 replica 2 h{$1,$2}:/run/bricks/b force || fail "site of $3"
    cli_on $1 volume set $3 network.ping-timeout 5 && cli_on $1 volume start $3 && on $1 mount -t glusterfs h$1:/$3 /run/mnt || fail "mount of $3"
    site $1; site $2
done
geo() { local node=$1; shift; cli_on "$node" geo-replication "$@" || fail "geo-replication $*"; }
logs() { for i in 1 3; do cli_on $i geo-replication status; on $i bash -c 'tail -n 15 /var/log/glusterfs/geo-replication*/*/gsyncd.log'; done; }
same() { diff <(tree 1) <(tree 3) >"$E2E_DISK/diff"; }
copied() {
    local now=$SECONDS
    caught_up() { [ "$(geo 1 status -o json | jq '[.[0].workers[].lag_seconds | values] | max')" -lt $((SECONDS - now - 1)) ]; }
    wait_for 200 "$1" caught_up && wait_for 20 "$1" same || fail "$1: $(head "$E2E_DISK/diff"; logs)"
    say "$1: both sites have the same"
}
change() { on "$1" bash -c "cd /run/mnt/d$1 && mv $1 moved && rm 1$1 && ln 2$1 hard && ln -s moved soft && setfattr -n user.a -v $1 3$1 &&
    echo more >>4$1 && chown 7 5$1 && mkdir new && echo $1 >new/file && setfattr -n user.b -v $1 new" || fail "change on h$1"; }
geo 3 accept copy --account geo "$(geo 1 key gv0 -o name)"
wait_for 20 create cli_on 1 geo-replication create gv0 geo@h3::copy || geo 1 create gv0 geo@h3::copy
on 3 runuser -u nobody ls /run/gd2-mountbroker/geo/copy && fail "others reach the user's mount"
geo 1 start gv0 geo@h3::copy
copied "an empty volume"
on 1 sh -c 'echo first >/run/mnt/first' || fail write
copied "one file"
codes=$(for i in 1 2; do on $i sh -c 'grep -oh "return_code=[0-9]*" /var/log/glusterfs/geo-replication/*/gsyncd.log'; done | sort -u)
[ "$codes" = return_code=0 ] || fail "rsync did not succeed every time: ${codes:-no run is logged}"
on 1 bash -c 'cd /run/mnt && mkdir d{0..9} && for f in $(seq $0); do echo $f >d$((f % 10))/$f; done' "${FILES:-10000}" || fail write
off 2; off 4
change 1
boots 2; boots 4
settle
copied "without root"
on 1 gluster volume geo-replication gv0 status detail | grep Active || fail "gluster shows no active worker"

cli_on 3 geo-replication failback copy h1::gv0 --yes 2>&1 | grep "no failover took place" || fail "a failback without a failover"
geo 3 failover copy
change 3
geo 1 accept gv0 "$(geo 3 key copy -o name)"
has_history() { on "$1" bash -c 'test -s "$(ls /run/bricks/b/.glusterfs/changelogs/htime/HTIME.* | tail -n 1)"'; }
for i in 3 4; do wait_for 20 "a closed changelog" has_history $i || fail "h$i closes no changelog"; done
on 3 timeout $((150 * PATIENCE)) "$BIN/glustercli" geo-replication failback copy h1::gv0 --yes || fail "failback: $(logs)"
wait_for 5 failback same || fail "the first site lacks changes: $(head "$E2E_DISK/diff"; logs)"
on 3 touch /run/mnt/late && fail "the copy takes changes"
on 1 sh -c 'echo again >/run/mnt/again'
copied "after the failback"
[ "$(on 3 getfattr --only-values -n user.b /run/mnt/d1/new)" = 1 ] || fail "an attribute of a directory was not copied"
