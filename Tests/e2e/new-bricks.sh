# New bricks neither delete the shards of old files nor hide old directories.
. Tests/e2e/node.sh
export REST_FLAGS="--set convergence-seconds=40"
node_start
H=localhost:/run/bricks
must() { cli "$@" --yes || fail "$*"; }
mounted() {
    mkdir -p /run/mnt && mount -t glusterfs "localhost:/$1" /run/mnt || fail "cannot mount $1"
    wait_for 30 bricks connected_to_all /run/mnt || fail "the client of $1 does not connect"
}

say "a client writes to a sharded volume before the heal of a new brick"
must volume create vm replica 2 $H/{a,b} force
must volume set vm features.shard on features.shard-block-size 4MB cluster.self-heal-daemon off cluster.heal-timeout 5
must volume start vm
head -c 9M /dev/urandom >/run/image
mounted vm && cp /run/image /run/mnt && umount /run/mnt || fail write
must volume replace-brick vm $H/b $H/c force
mounted vm && echo new >/run/mnt/small || fail write
cmp /run/image /run/mnt/image && umount /run/mnt || fail "the image is wrong before the heal"
must volume heal vm enable
must wait volume vm --for healed --timeout $((60 * PATIENCE))
mounted vm
cmp /run/image /run/mnt/image && diff -r /run/bricks/{a,c}/.shard || fail "shards are lost"
umount /run/mnt

say "a rebalance ends before it has visited any directory"
must volume create wide $H/d force
must volume start wide
mounted wide && mkdir /run/mnt/dir{1..20} && umount /run/mnt || fail write
must volume add-brick wide $H/e force
# The process exits at once if it cannot open its log.
mkdir /var/log/glusterfs/rebalance-wide.log
cli volume rebalance wide start --yes
[ "$(ls /run/bricks/e | wc -l)" = 20 ] || fail "the new set has only: $(ls /run/bricks/e)"
