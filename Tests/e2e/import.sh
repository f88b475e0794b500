# Imports volumes from three glusterd nodes that run alongside gd2. The check reports what blocks the import.
# After the import, existing mounts keep working and have all their files.
. Tests/e2e/nodes.sh
cluster_start 3
check() { cli_on 1 import check "$@"; }
found() { check -o json | jq -r '.findings[].code' | sort | xargs; }

say "without glusterd"
check | grep "^nothing to import" || fail "something to import"

say "glusterd beside gd2, whose gd2-pmap does not run"
glusterds_start 100000
b=/run/bricks
g volume create gv0 replica 3 h1:$b/a h2:$b/a h3:$b/a force && g volume start gv0 || fail gv0
g volume create gv1 h1:$b/b h2:$b/b force || fail gv1
g volume set gv0 performance.cache-size 64MB || fail "volume set"
g volume set all cluster.server-quorum-ratio 60 || fail "volume set all"
on 2 sh -c 'mkdir -p $0 && echo performance.cache-size=48MB >$0/mine' /var/lib/glusterd/groups || fail "no option group"
check || { check; fail "something is in the way: $(found)"; }
[ "$(check -o json | jq -r '[.volumes[] | .name, .layout, .state, .ready] | join(" ")')" = \
    "gv0 replica 3 started true gv1 distribute created true" ] || fail "$(check -o json)"

say "a brick on the way out and a copy that is another"
on 3 sed -i s/64MB/32MB/ /var/lib/glusterd/vols/gv0/info
exits 1 COPIES_DIFFER check
[ "$(found)" = "COPIES_DIFFER" ] || fail "$(found)"

say "import"
# The brick of gv2 keeps running through the import.
g volume create gv2 h1:$b/kept force && g volume start gv2 && g volume bitrot gv2 enable && g volume bitrot gv2 disable || fail gv2
on 2 sh -c 'mkdir /run/gv2 && mount -t glusterfs h1:/gv2 /run/gv2 && for f in $(seq 30); do echo $f >/run/gv2/f$f; done; umount /run/gv2' || fail "no files in gv2"
client() { on 2 mount -t glusterfs h1:/gv0 /run/mnt && on 2 sh -c 'echo before >/run/mnt/file'; }
client || fail "no mount of glusterd's volume"
cli_on 1 import volumes gv0 2>"$E2E_DISK/err" && fail "imported while glusterd runs"
grep "glusterd is running on h1, h2, h3" "$E2E_DISK/err" || fail "$(cat "$E2E_DISK/err")"
for i in 1 2 3; do
    on $i bash -c '. Tests/e2e/node.sh; kill $(cat /run/glusterd.pid); kill $(cat /run/gluster/vols/gv0/*.pid /run/gluster/shd/gv0/gv0-shd.pid)
        wait_for 20 "end of the bricks" bash -c "! pgrep -ax glusterfsd | grep -w gv0" && rm -f /run/glusterd.socket
        node_release gd2-pmap; wait_for 60 pmap listens /run/glusterd.socket' || fail "gd2-pmap does not start on h$i"
done
all() { [ "$(check -o json | jq '[.volumes[] | select(.ready)] | length')" = 3 ]; }
wait_for 30 ready all || fail "$(check)"
warnings=$(found)
marks() { on "$1" getfattr -n trusted.glusterfs.volume-id -e hex --only-values $b/a | od -An -tx1; }
before=$(marks 1)
on 3 mv $b/a $b/away
cli_on 1 import volumes gv0 2>"$E2E_DISK/err" && fail "imported without a brick"
grep "10.9.0.3:$b/a has no volume ID; check that its disk is mounted" "$E2E_DISK/err" || fail "$(cat "$E2E_DISK/err")"
[ "$(marks 1)" = "$before" ] && [ -n "$before" ] || fail "h1's brick has lost its mark"
on 3 mv $b/away $b/a
exits 3 gv0 cli_on 1 import volumes --dry-run
cli_on 1 import volumes || fail import
cli_on 1 volume get all cluster.server-quorum-ratio | grep -w 60 || fail "the cluster option was not imported"
cli_on 1 volume group list | grep -w mine || fail "the option group was not imported"
check
alike "$(cli_on 1 volume info gv0 -o json | jq -r '.[0].id')" "$(on 1 sed -n 's/^volume-id=//p' /var/lib/glusterd/vols/gv0/info)" ||
    fail "gv0 has another id"
goes_on() { [ "$(on 2 timeout 10 cat /run/mnt/file)" = before ] && on 2 timeout 10 sh -c 'echo after >/run/mnt/new'; }
wait_for 60 "the old mount" goes_on || fail "the client has lost its volume"
on 3 sh -c 'mkdir /run/again && mount -t glusterfs h3:/gv0 /run/again && grep after /run/again/new' || fail "a new mount"
healthy() { cli_on 1 volume heal gv0 info -o json | jq -e '[.[].entries // 0] | add == 0'; }
wait_for 60 heal healthy || fail "$(cli_on 1 volume heal gv0 info)"

say "a rebalance moves files off a brick that glusterd started"
cli_on 1 volume add-brick gv2 h2:$b/added force && cli_on 1 volume rebalance gv2 start force || fail "no rebalance"
ended() { cli_on 1 volume rebalance gv2 status >"$E2E_DISK/status" && [ "$(grep -c '^ *h[12] .*completed' "$E2E_DISK/status")" = 2 ]; }
wait_for 30 "the rebalance" ended || fail "$(cat "$E2E_DISK/status")"
on 2 find $b/added -maxdepth 1 -name 'f*' -size +0 | grep -c . || fail "no file has moved: $(cat "$E2E_DISK/status")"
[[ $warnings != *OPTIONS_LEFT* ]] || fail "the check warned about the options of disabled bitrot detection"
cli_on 1 volume stop gv2 --yes || fail "stop gv2"

say "back to glusterd"
# glusterd would reject h3 because its copy of the volume configuration differs.
on 3 sed -i s/32MB/64MB/ /var/lib/glusterd/vols/gv0/info
on 3 umount /run/again
cli_on 1 volume stop gv0 --yes || fail stop
for i in 1 2 3; do
    on $i bash -c '. Tests/e2e/node.sh; touch "$RUN/gd2-pmap.hold"; node_hold gd2-pmap; rm -f /run/glusterd.socket; glusterd -p /run/glusterd.pid' ||
        fail "no glusterd on h$i"
done
back() { [ "$(g volume status gv0 | grep -c "^Brick .* Y ")" = 3 ]; }
wait_for 60 "glusterd's bricks" back || fail "$(g volume status gv0)"
on 1 sh -c 'mkdir /run/old && mount -t glusterfs h1:/gv0 /run/old && grep after /run/old/new' || fail "files are lost"
say "done"
