# A node misses the replacement of its brick, and the store is then restored to a time before it. The volume can be attached with all files.
. Tests/e2e/nodes.sh
cluster_start 3
b=/run/bricks
must volume create gv0 replica 3 h{1,2,3}:$b/a force
must volume start gv0
must wait volume gv0 --for online
snapshot=$(cli_on 1 cluster snapshot save -o name) || fail "cannot save the store"

off 2
settle 1 3
retry cli_on 1 volume replace-brick gv0 h2:$b/a h1:$b/new force --fence h2 --yes || fail "cannot replace the brick"
on 1 sh -c 'mount -t glusterfs h1:/gv0 /run/mnt && echo newer >/run/mnt/file && umount /run/mnt' || fail "cannot write"

on 3 node_hold gd2-etcd
is_possible() { cli_on 1 cluster snapshot restore "$snapshot" --dry-run; [ $? = 3 ]; }
wait_for 30 "the loss of the quorum" is_possible || fail "the store keeps its quorum"
must cluster snapshot restore "$snapshot" --yes
wait_for 30 "the restored store" on 1 takes_changes || fail "the store accepts no changes"
on 3 node_release gd2-etcd
boots 2
settle

must volume attach gv0
must wait volume gv0 --for online
on 2 sh -c 'mount -t glusterfs h2:/gv0 /run/mnt && grep -x newer /run/mnt/file' || fail "the file is lost"
cli_on 1 volume info gv0 | grep "$b/new" || fail "the volume has its old bricks"
