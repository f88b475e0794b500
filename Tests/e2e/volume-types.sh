# Every volume type can be created, started, mounted by the stock client, written, read back, stopped,
# deleted, and re-created on the same bricks.
. Tests/e2e/node.sh
node_start
bricks() { # NAME COUNT: arguments for COUNT bricks
    local i
    for i in $(seq "$2"); do mkdir -p "/run/bricks/$1-$i"; printf 'localhost:/run/bricks/%s-%s ' "$1" "$i"; done
}
one_type() { # NAME COUNT ARGUMENTS...
    local name=$1 count=$2 sum; shift 2
    say "$name: $*"
    cli volume create "$name" "$@" $(bricks "$name" "$count") force || fail "$name: create"
    cli volume start "$name" || fail "$name: start"
    mkdir -p /run/mnt
    mount -t glusterfs "127.0.0.1:/$name" /run/mnt || fail "$name: mount"
    dd if=/dev/urandom of=/run/mnt/big bs=1M count=8 status=none || fail "$name: write"
    for i in $(seq 30); do echo "$name $i" >"/run/mnt/file$i" || fail "$name: write $i"; done
    sum=$(md5sum </run/mnt/big)
    umount /run/mnt
    mount -t glusterfs "127.0.0.1:/$name" /run/mnt || fail "$name: second mount"
    [ "$(md5sum </run/mnt/big)" = "$sum" ] || fail "$name: the big file differs"
    for i in $(seq 30); do [ "$(cat "/run/mnt/file$i")" = "$name $i" ] || fail "$name: file$i differs"; done
    rm -rf /run/mnt/* || fail "$name: remove"
    umount /run/mnt
    cli volume status "$name" -o json | jq -e 'all(.[]; .online)' >/dev/null || fail "$name: a brick is offline"
    cli volume stop "$name" --yes || fail "$name: stop"
    cli volume delete "$name" --yes || fail "$name: delete"
}
one_type dist 3
short || one_type rep2 2 replica 2
one_type rep3 3 replica 3
one_type arb 3 replica 3 arbiter 1
one_type disp 3 disperse 3 redundancy 1
short || one_type distrep 6 replica 3
short || one_type distarb 6 replica 3 arbiter 1
short || one_type distdisp 6 disperse 3 redundancy 1
say "what cannot be, and what cannot be mounted, is refused"
exits 2 "split brain" cli volume create no replica 2 $(bricks no 2)
mkdir -p /run/bricks/real
ln -s /run/bricks/real /run/bricks/link
ln -s /run/bricks /run/same
exits 2 "is a symbolic link" cli volume create no localhost:/run/bricks/link force
exits 6 "of the same volume through a symbolic link" cli volume create no localhost:/run/bricks/real localhost:/run/same/real force
cli volume create yes --force replica 2 $(bricks yes 2) || fail "--force"
exits 6 "of another volume through a symbolic link" cli volume create no localhost:/run/bricks/real localhost:/run/same/yes-1 --force
cli volume start yes && cli --mode=script volume stop yes && cli volume delete yes --yes || fail "--mode=script before the command"
[ -z "$(getfattr -d -m trusted.glusterfs.volume-id /run/bricks/real 2>/dev/null)" ] || fail "a refused brick is marked"
say "the same bricks again"
one_type rep3 3 replica 3
no_output cli volume list -o name || fail "a volume is left over"
none() { [ -z "$(brick_pids)" ]; }
wait_for 10 end none || fail "brick processes are left over"
node_stop
say "all types work"
