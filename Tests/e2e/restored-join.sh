# A node joins and receives bricks, and the store is then restored to a time before it joined. After the steps in
# docs/operators/recovery.md, the node serves its bricks again.
. Tests/e2e/nodes.sh
nodes_start 2
b=/run/bricks
must volume create gv0 h1:$b/a force
must volume start gv0
snapshot=$(cli_on 1 cluster snapshot save -o name) || fail "cannot save the store"

nodes_join 2
must volume add-brick gv0 h2:$b/a force
on 1 sh -c 'mount -t glusterfs h1:/gv0 /run/mnt && mkdir /run/mnt/d && for i in $(seq 40); do echo $i >/run/mnt/d/$i; done && umount /run/mnt' ||
    fail "cannot write"
on 2 ls $b/a/d | grep -q . || fail "h2 has no files"

on 1 node_hold gd2-etcd; on 2 node_hold gd2-etcd
is_possible() { cli_on 1 cluster snapshot restore "$snapshot" --dry-run; [ $? = 3 ]; }
wait_for 30 "the loss of the quorum" is_possible || fail "the store keeps its quorum"
must cluster snapshot restore "$snapshot" --yes
on 1 node_release gd2-etcd
wait_for 30 "the restored store" on 1 takes_changes || fail "the store accepts no changes"

on 2 node_hold gd2-store
on 2 find /var/lib/gd2/store -mindepth 1 -delete
on 2 node_release gd2-store; on 2 node_release gd2-etcd
wait_for 60 "h2's new store" on 2 takes_changes || fail "h2 does not start"
nodes_join 2

is_reported() { cli_on 1 doctor | grep STORE_BEHIND; }
wait_for 20 "the finding" is_reported || fail "doctor does not report the volume"
must volume attach gv0
cli_on 1 wait volume gv0 --for online --timeout 120 || fail "$(cli_on 1 volume status gv0)"
[ "$(on 1 sh -c 'mount -t glusterfs h1:/gv0 /run/mnt && cat /run/mnt/d/*' | sort -n)" = "$(seq 40)" ] || fail "files are missing"
