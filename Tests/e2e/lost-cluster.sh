# After a node loses all its state, volume recover attaches the volumes from their bricks' labels. Reused bricks keep
# their sharding.
. Tests/e2e/node.sh
export REST_FLAGS="--set convergence-seconds=40"
B=/run/bricks H=localhost:/run/bricks
DEVICE=${DEVICE:-$B/pool}
mkdir -p /run/mnt $B/pool
# The search must not reach the bricks of other scripts.
mount -t tmpfs hidden "${SCRATCH:-/var/tmp}" || fail "cannot hide the scratch directory"
node_start
must() { cli "$@" || fail "$*"; }
mounted() { must wait volume "$1" --for online --timeout $((30 * PATIENCE)); mount -t glusterfs "127.0.0.1:/$1" /run/mnt || fail "mount of $1"; }
intact() { mounted "$1"; cmp /run/large /run/mnt/large || fail "$1 is damaged"; equal "the names" large "$(ls -A -I '.glusterfs-anonymous-*' /run/mnt)"; umount /run/mnt; }
described() { cli volume list -o json | jq -Sc 'map([.name, .id, .state, .options, [.subvols[].bricks[] | .id, .path]]) | sort'; }
label_has() { wait_for 10 "the label" jq -e "$2" "$1/.glusterfs/gd2-volume.json" || fail "the label of $1 does not have $2"; }
is_found() { cli doctor | grep VOLUMES_FOUND; }
lose() { # DIRECTORY
    node_stop
    wait_for 30 "the bricks' end" no_bricks || fail "a brick still runs"
    findmnt -rno TARGET | grep -E '/brick-[0-9]+$|^/srv/gd2-clones/' | xargs -r umount || fail umount
    find "$1" -mindepth 1 -delete
}
no_bricks() { ! brick_pids; }
head -c 10M /dev/urandom >/run/large

must device add "$(cli peer list -o name)" "$DEVICE"
must volume create gv0 replica 2 $H/b $H/a force
must volume create sized --size 300M
must volume create deleted --size 300M
must volume set gv0 features.shard on
must volume set gv0 features.shard-block-size 4MB
for volume in gv0 sized; do
    must volume start $volume
    mounted $volume
    cp /run/large /run/mnt && umount /run/mnt || fail write
done
[[ $DEVICE != /dev/* ]] || { must snapshot create s1 sized; must snapshot clone cloned s1; }
must volume delete deleted --yes
cp -a $B/a $B/former
must volume replace-brick gv0 $H/a $H/c force --yes
must wait volume gv0 --for healed
must volume rename gv0 renamed
label_has $B/b '.head.name == "renamed"'
before=$(described)

say "the state is lost, and a former brick is in the place of the current one"
lose /var/lib/gd2
mv $B/c $B/current && cp -a $B/former $B/c && rm -r $B/a && mv $B/former $B/a || fail mv
node_start
wait_for 20 doctor is_found || fail "$(cli doctor)"
must_not "volume recover" volume create gv0 $H/b --allow-root-dir
must_not "/c was not found" volume recover renamed
must_not "requires the name" volume recover --discard-data
exits 3 "sized would be attached" cli volume recover --dry-run
no_output cli volume list -o name || fail "the dry run has attached a volume"

say "the volumes return"
exits 6 "sized attached" cli volume recover
rm -r $B/c && mv $B/current $B/c
exits 3 "/a is a former brick" cli volume recover --dry-run
must volume recover
exits 0 "found no volumes" cli volume recover
equal "the volumes" "$before" "$(described)"
equal "the devices" "$DEVICE" "$(cli device list -o json | jq -r '.[].device')"
intact renamed; intact sized
no_finding VOLUMES_FOUND || fail "doctor still reports the volumes"

say "reused bricks keep their sharding"
must volume stop renamed --yes; must volume delete renamed --yes
must volume create again $H/b force
must volume start again
intact again
end_if_short

say "a restored store is older than the labels"
snapshot=$(cli cluster snapshot save -o name)
must volume add-brick again $H/d force
for brick in b d; do label_has $B/$brick '.head.bricksCount == 2'; done
must cluster snapshot restore "$snapshot" --yes
wait_for 60 changes takes_changes || fail "the store takes no changes"
lose /var/lib/gd2/brickd
node_start
is_held() { cli volume status again | grep "volume recover again"; }
wait_for 30 "the refusal" is_held || fail "$(cli volume status again)"
must volume recover again
intact again
equal "the bricks" 2 "$(cli volume status again | grep -c "$B/")"
