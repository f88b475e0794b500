# On three nodes with devices, one command brings back a node that has lost its system disk. The node keeps the bricks
# on its data disks, or rebuilds them on a new disk. Its old system disk cannot rejoin.
. Tests/e2e/nodes.sh
. Tests/e2e/pools
# A replaced machine is notified only until the CAs are rotated.
export STORE_FLAGS="--set exchange-after-removal-seconds=3600"
cluster_start 3
for i in 1 2 3; do btrfs_pool $i /run/a; must device add h$i /run/a; done

B=/run/bricks
is_gone() { cli_on 1 peer show h3 -o json | jq -e '.online | not'; }
paired() { code=$(cli_on 3 peer pair -o json | jq -re .code); }
all_vote() { cli_on 1 cluster members -o json | jq -e '.members | length == 3 and all(.healthy and .role != "learner")'; }
has_file() { on 3 bash -c 'grep -q text /run/a/brick-*/file'; }
lose_system_disk() {
    off 3
    on 3 bash -c "rm -rf $B/old && cp -a /var/lib/gd2 $B/old && rm -rf /var/lib/gd2/*" || fail "cannot erase h3"
}
pair() {
    boots 3
    wait_for 60 is_gone is_gone || fail is_gone
    wait_for 30 paired paired || fail paired
    settle 1 2
}
replace() {
    must peer replace h3 h3 --code "$code" --yes
    notes_secret() { cli_on 1 doctor -o json | grep REMOVED_PEER_HAS_SECRET; }
    wait_for 30 doctor notes_secret || fail "doctor does not note that the old disk has the cluster secret"
    wait_for 60 all_vote all_vote || fail all_vote
}

must volume create gv0 --size 300M replica 3
must volume start gv0
on 1 bash -c 'mount -t glusterfs h1:/gv0 /run/mnt && echo text >/run/mnt/file && umount /run/mnt' || fail write

say "the data disks survive"
subvolumes() { on 3 btrfs subvolume list -u /run/a | awk '{print $(NF - 2)}' | sort | xargs; }
must volume create single h3:$B/{single,second} force --create-brick-dir
must volume start single
must volume create deleted --size 300M replica 3
must volume delete deleted --yes
must snapshot create kept gv0
before=$(subvolumes)
lose_system_disk
pair
if ! short; then
    say "another brick is in the place of the node's own"
    on 3 bash -c "mv $B/single $B/own && cp -a $B/second $B/single" || fail "cannot swap the bricks"
    must_not "mount the correct disk" peer replace h3 h3 --code "$code" --yes
    wait_for 60 all_vote all_vote || fail "the store does not keep three voters while h3 waits for its disk"
    is_reported() { cli_on 1 doctor | grep REPLACEMENT_UNFINISHED; }
    wait_for 30 doctor is_reported || fail "$(cli_on 1 doctor)"
    must_not "peer replace h3 h3" peer maintenance exit h3
    on 3 setfattr -n trusted.gd2.brick -v 0123456789abcdef $B/single/.glusterfs || fail "cannot change the brick's ID"
    must_not "not part of volume single" peer replace h3 h3 --code "$code" --yes
    on 3 bash -c "rm -r $B/single && mv $B/own $B/single" || fail "cannot restore the brick"
    # The command is then repeated after its job has finished.
    replace
fi
replace
for volume in gv0 single; do must wait volume $volume --for online; done
equal "the subvolumes of h3" "$before" "$(subvolumes)"
equal "the bricks in the trash" 3 "$(cli_on 1 trash list -o json | jq '.bricks | length')"
end_if_short
must volume stop single --yes

say "the device's disk is new"
lose_system_disk
on 3 bash -c "umount -l /run/a && rmdir /run/a && rm $B/a.disk" || fail "cannot remove the disk"
btrfs_pool 3 /run/a
pair
replace
wait_for 90 has_file has_file || fail has_file
equal "the bricks of gv0 in the trash" 0 "$(cli_on 1 trash list -o json | jq '[.bricks[] | select(.volume == "gv0")] | length')"

say "the old system disk cannot return"
off 3
on 3 bash -c "rm -rf /var/lib/gd2/* && cp -a $B/old/. /var/lib/gd2" || fail "cannot restore the old disk"
boots 3
is_alone() { cli_on 3 peer list -o json | jq -e 'length == 1'; }
wait_for 60 is_alone is_alone || fail is_alone
wait_for 60 is_gone is_gone || fail is_gone
