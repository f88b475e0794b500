# Sized volumes on btrfs and in loop files enforce their size, grow, survive a reboot, move off a device while a
# client reads, and leave nothing behind.
. Tests/e2e/nodes.sh
. Tests/e2e/pools
cluster_start 3
for i in 1 2 3; do btrfs_pool $i /run/a; done

say "devices"
must_not "no such directory" device add h1 /run/none
must_not "disk not found" device add h1 /dev/none
must_not "the cluster has no devices" volume create gv0 --size 1G replica 3
for i in 1 2 3; do must device add h$i /run/a --tags SSD; must device add h$i /run/bricks; done
on 1 mkdir /run/a/more
must_not "same file system" device add h1 /run/a/more
must device list
on 1 rmdir /run/a/more

say "a volume keeps to its size, and grows"
cli_on 1 volume create gv0 --size 300M replica 3 --tags ssd --dry-run | grep "h2:/run/bricks: missing tag ssd" || fail "dry run"
must_not "not enough space (.* free" volume create gv0 --size 10G replica 3 --tags ssd
must volume create gv0 --size 300M replica 3 --tags ssd
must volume start gv0
on 1 mount -t glusterfs h1:/gv0 /run/mnt || fail mount
on 1 bash -c 'mkdir /run/mnt/d && for n in {1..20}; do echo $n >/run/mnt/d/$n; done' || fail write
on 1 fallocate -l 400M /run/mnt/large 2>&1 | grep "quota exceeded" || fail "the volume holds more than its size"
must volume grow gv0 200M
on 1 bash -c 'fallocate -l 400M /run/mnt/large && rm /run/mnt/large' || fail "it has not grown"

if ! short; then
    say "clones count, and so do limits"
    must snapshot create s1 gv0
    must snapshot clone copy s1
    [ "$(cli_on 1 device show h2 /run/a -o json | jq '."used-size" / 1048576')" = 1036 ] || fail "$(cli_on 1 device list)"
    must volume delete copy --yes
    must trash empty copy --yes
    must snapshot delete s1 --yes
    # A snapshot keeps its brick's limit until Linux frees it, which can take a minute without an explicit sync.
    for i in 1 2 3; do on $i bash -c 'btrfs filesystem sync /run/a && btrfs subvolume sync /run/a >/dev/null' || fail "no sync on h$i"; done
    must device limit set 'gv*' --size 1200M
    must_not "of 1.2 GiB used" volume create gv1 --size 800M
    must device limit set 'gv*' --count 2
    for i in 1 2 3; do cli_on $i volume create gv-$i --size 300M & made[i]=$!; done
    wait "${made[@]}"
    lucky=$(cli_on 1 volume list -o name | grep gv-)
    [ "$(wc -w <<<"$lucky")" = 1 ] || fail "three at once made: $lucky"
    must volume delete "$lucky" --yes
    must trash empty --yes
    must device limit delete 'gv*'

    say "loop files, which are mounted again after a reboot"
    must volume create gv1 --size 600M disperse 3 --provisioner loop
    must volume start gv1
    on 2 bash -c 'mount -t glusterfs h2:/gv1 /run/mnt && echo kept >/run/mnt/file' || fail "mount gv1"
    must volume grow gv1 400M
    size=$(on 2 df -m --output=avail /run/mnt | tail -n 1)
    [ "$size" -ge 1000 ] && [ "$size" -le 1100 ] || fail "gv1 has $size MiB"
    on 2 umount /run/mnt
    must volume stop gv1 --yes
    on 3 bash -c '. Tests/e2e/node.sh; node_hold gd2-brickd; umount /run/bricks/brick-*/ && node_release gd2-brickd && node_ready' || fail reboot
    settle
    must volume start gv1
    on 2 bash -c 'mount -t glusterfs h2:/gv1 /run/mnt && grep kept /run/mnt/file && umount /run/mnt' || fail "gv1 after a reboot"
    must volume stop gv1 --yes
    cli_on 1 volume delete gv1 <<<n 2>&1 | grep "nothing was changed" || fail "no question"
    must volume delete gv1 --yes
    must trash restore gv1
    must volume start gv1
    on 2 bash -c 'mount -t glusterfs h2:/gv1 /run/mnt && grep kept /run/mnt/file && umount /run/mnt' || fail "gv1 from the trash"
    must volume stop gv1 --yes
    must volume delete gv1 --yes
fi

say "a device is replaced"
btrfs_pool 2 /run/b
must volume create alone --size 300M --tags ssd --limit-peers h2
must volume start alone
on 3 bash -c 'mount -t glusterfs h3:/alone /run/mnt && mkdir /run/mnt/e && for n in {1..20}; do echo $n >/run/mnt/e/$n; done' || fail write
must_not "no suitable target device" device remove h2 /run/a --yes
must device replace h2 /run/a /run/b --yes
on 2 umount /run/a || fail "the removed device is in use"
on 2 mount -o loop /run/bricks/a.disk /run/a || fail mount
[ -z "$(on 2 ls /run/a)" ] || fail "left on the removed device: $(on 2 ls /run/a)"
must job wait "$(cli_on 1 job list -o json | jq -r '.[] | select(.operation == "move-bricks").id')"
healed() { [ "$(on 2 bash -c 'cat /run/b/brick-*/d/* | sort -n | xargs')" = "$(seq 20 | xargs)" ]; }
wait_for 60 heal healed || fail "the new brick is not filled"
[ "$(on 1 cat /run/mnt/d/7)" = 7 ] || fail "the client lost its files"
[ "$(on 3 bash -c 'cat /run/mnt/e/* | sort -n | xargs')" = "$(seq 20 | xargs)" ] || fail "the only copies did not move"
[ "$(cli_on 1 volume info alone -o json | grep -o '/run/./' | sort -u)" = /run/b/ ] || fail "$(cli_on 1 volume info alone)"

say "nothing is left"
on 3 umount /run/mnt
must volume stop alone --yes
must volume delete alone --yes
on 1 umount /run/mnt
must volume stop gv0 --yes
# A pending heal survives a restore under a new name.
brick=$(cli_on 1 device show h1 /run/a -o json | jq -r '.bricks[] | select(.volume == "gv0").path')
pending=0x000000000000000700000000
on 1 setfattr -n trusted.afr.gv0-client-1 -v $pending "$brick" || fail setfattr
on 1 touch "$brick/.glusterfs/indices/xattrop/00000000-0000-0000-0000-000000000001" || fail "no heal index"
must volume delete gv0 --yes
must trash restore gv0 --as again
on 1 getfattr -e hex -n trusted.afr.again-client-1 "$brick" | grep $pending || fail "the pending heal is lost"
must volume delete again --yes
must trash empty --yes
for i in 1 2 3; do [ -z "$(leftovers $i)" ] || fail "left on h$i: $(leftovers $i)"; done
