# A volume holds its size, also after growing.
# Metrics show a btrfs brick at its limit, a device that holds snapshots cannot be removed, and a volume whose
# nodes are all offline still has metrics. CASES selects some of the cases.
. Tests/e2e/nodes.sh
. Tests/e2e/pools
cluster_start 2
btrfs_pool 1 /run/a
must device add h1 /run/a
has_metric() { on 1 curl -sf --unix-socket /run/gd2/rest.sock http://localhost/metrics | grep -E "$1"; }

case_limit() {
    must volume create full --size 300M --provisioner btrfs
    must volume start full
    on 1 bash -c 'mount -t glusterfs h1:/full /run/mnt && fallocate -l 292M /run/mnt/large && umount /run/mnt && sync -f /run/a' || fail write
    wait_for 10 metric has_metric '^gd2_brick_limit_used_percent.*"full".* 9[0-9]' || fail "no metric for the limit"
    cli_on 1 volume status full -o json | jq -e '.[0].size | .capacity > 300e6 and .capacity < 400e6 and .free < 40e6' >/dev/null ||
        fail "the status ignores the limit: $(cli_on 1 volume status full)"
}

case_holds() {
    local kind
    must device add h1 /run/bricks
    write() { on 1 dd if=/dev/zero of="/run/mnt/$1" bs=1M count="$1" conv=fsync status=none; } # MEBIBYTES
    for kind in loop btrfs; do
        must volume create $kind --size 300M --provisioner $kind
        must volume start $kind
        on 1 mount -t glusterfs h1:/$kind /run/mnt || fail mount
        write 300 || fail "$kind holds less than its size"
        must volume grow $kind 200M
        # A full brick checks its free space only every 5 s (GlusterFS posix-helpers.c).
        wait_for 10 "the new space" on 1 touch /run/mnt/200 || fail "$kind stays full after growing"
        write 200 || fail "$kind holds less than its size after growing"
        on 1 fallocate -l 50M /run/mnt/more 2>&1 | grep -E "No space|quota exceeded" || fail "$kind holds much more than its size"
        on 1 umount /run/mnt
        must volume stop $kind --yes
    done
}

case_clone() {
    second_brick() { cli_on 1 volume info "$1" -o json | jq '.[0].subvols[0].bricks[1]'; }
    for i in 1 2; do btrfs_pool $i /run/c; must device add h$i /run/c --tags c; done
    must volume create whole --size 300M replica 2 --tags c --yes
    must volume start whole
    must snapshot create half whole
    on "$(second_brick whole | jq -r '.host[-1:]')" bash -c 'cd /run/c && btrfs subvolume delete "$(btrfs subvolume list -s . | sed "s/.* path //")"' ||
        fail "cannot delete a copy"
    must snapshot clone part half
    must volume start part
    must volume grow part 100M
    must volume replace-brick part "$(second_brick part | jq -r '.host + ":" + .path')" --yes
    must volume grow part 100M
}

case_copies() {
    btrfs_pool 1 /run/b
    must device add h1 /run/b
    must volume create moved replica 2 h1:/run/{a,b}/moved force
    must snapshot create s1 moved
    must_not "still contains snapshots" device remove h1 /run/b --yes
    must snapshot delete s1 --yes
    must device remove h1 /run/b --yes
}

case_offline() {
    must volume create away h2:/run/bricks/away force
    must volume start away
    has_metric '"away"' && fail "h1 reports a volume of h2"
    off 2
    wait_for 15 metric has_metric '^gd2_volume_writable.*"away".* 0' || fail "no metric for the offline volume"
}

failed=
for name in ${CASES:-limit holds clone copies offline}; do
    say "case $name"
    isolated "case_$name" || failed+=" $name"
done
[ -z "$failed" ] || fail "cases:$failed"
