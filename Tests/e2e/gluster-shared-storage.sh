# cluster.enable-shared-storage creates a volume that every node keeps mounted, and that only root on a node can mount.
. Tests/e2e/nodes.sh
nodes_start 3
key=cluster.enable-shared-storage place=/run/gluster/shared_storage
has_file() { on "$1" timeout 10 test -e $place/file; }
unmounted() { ! on "$1" grep -q " $place " /proc/self/mounts; }

say "one node is not enough"
must_not "More than one node" volume set all $key enable

say "enable"
nodes_join 2
must volume set all $key enable
on 1 touch $place/file && has_file 2 || fail "the volume is not mounted when the command returns"
cli_on 2 volume get all $key -o json | grep '"value" *: *"enable"' || fail "the option is not shown"
must_not "already exists" volume set all $key enable
must_not "cannot reset" volume reset all $key

say "a node that joins later, and a client that dies"
nodes_join 3
wait_for 60 "the mount on h3" has_file 3 || fail "h3 does not mount the volume"
client=$(on 3 pgrep -f "^/usr/sbin/glusterfs .* $place\$") && on 3 kill -9 "$client" || fail "no client on h3"
wait_for 60 "the mount on h3" has_file 3 || fail "h3 does not mount the volume again"

say "a mount from another host gets no volfile"
on 3 sh -c 'mkdir -p /run/other; timeout 30 mount -t glusterfs h1:/gluster_shared_storage /run/other' && fail "mounted"

say "disable keeps the files, and the next volume starts empty"
must_not "Add --yes" volume set all $key disable </dev/null
must volume set all $key disable --yes
for i in 1 2 3; do wait_for 30 "the unmount on h$i" unmounted $i || fail "still mounted on h$i"; done
must volume set all $key enable
has_file 1 && fail "the old file is back"
on 1 sh -c 'ls /var/lib/glusterd/ss_brick.old-*/file' || fail "the old file is gone"
