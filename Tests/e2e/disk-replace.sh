# One command rebuilds the bricks of a disk that was swapped at the same path: on a btrfs device, on a device with loop
# files, and in directories that gd2 did not create. CASES selects some of them.
. Tests/e2e/nodes.sh
. Tests/e2e/pools
cluster_start 3
! short || : "${CASES:=btrfs}"

for kind in $(printf '%s\n' btrfs loop manual | grep -E "${CASES:-.}"); do
    say "$kind"
    disk=/run/$kind
    for i in 1 2 3; do btrfs_pool $i "$disk"; done
    if [ "$kind" = manual ]; then
        for i in 1 2 3; do on $i mkdir "$disk/bricks"; done
        must volume create "$kind" replica 3 h{1,2,3}:"$disk/bricks/b" --create-brick-dir
    else
        for i in 1 2 3; do must device add h$i "$disk" --provisioner "$kind" --tags "$kind"; done
        # The device cannot hold both the old and the new brick.
        must volume create "$kind" --size 1G replica 3 --tags "$kind"
    fi
    must volume set "$kind" cluster.heal-timeout 5
    must volume start "$kind"
    on 1 bash -c "mount -t glusterfs h1:/$kind /run/mnt && echo kept >/run/mnt/file" || fail mount
    brick() { cli_on 1 volume info "$kind" -o json | jq -r '.. | .bricks? // empty | .[].path' | on 2 xargs ls -d 2>/dev/null | head -n 1; }
    old=$(brick)
    must device replace h2 "$disk" --dry-run

    # A running brick would create its directories again on the new disk.
    on 2 bash -c "pid=\$(pgrep -f -- '[-]-brick-name $disk/') && kill -STOP \$pid && umount -l $disk && kill -9 \$pid" || fail pull
    offline() { cli_on 1 volume status "$kind" -o json | jq -e 'any(.online == false)'; }
    wait_for 30 offline offline || fail "the brick is online"
    must_not "no disk is mounted" device replace h2 "$disk" --yes
    on 2 rm -r "$disk" "/run/bricks/$kind.disk"
    btrfs_pool 2 "$disk"
    if [ "$kind" != manual ]; then
        must_not "device replace h2 $disk" volume reset-brick "$kind" "h2:$old" commit --create-brick-dir
        must_not "no suitable target" device remove h2 "$disk" --failed --yes
        equal "the state" enabled "$(cli_on 1 device show h2 "$disk" -o json | jq -r .state)"
    fi
    exits 3 "would be rebuilt" cli_on 1 device replace h2 "$disk" --dry-run
    equal "files after a dry run" "" "$(on 2 ls -A "$disk")"

    must device replace h2 "$disk" "$disk" --yes
    must device replace h2 "$disk" --dry-run
    wait_for 60 heal on 2 grep kept "$(brick)/file" || fail "the new brick has not healed"
    if [ "$kind" != manual ]; then
        equal "the provisioner" "$kind" "$(cli_on 1 device show h2 "$disk" -o json | jq -r .provisioner)"
        path=$(brick) && [ -n "$path" ] || fail "h2 has no brick"
        refused 'quota exceeded\|No space left' on 2 fallocate -l 1300M "$path/large"
        on 2 rm "$(brick)/large"
        must volume grow "$kind" 100M
        equal "the bricks in the trash" 0 "$(cli_on 1 trash list -o json | jq '.bricks | length')"
    fi
    if [ "$kind" = btrfs ] && ! short; then
        say "only the subvolume is lost, and a plain directory would have no size limit"
        must wait volume "$kind" --for healed
        must volume reset-brick "$kind" "h2:$path" start
        on 2 btrfs subvolume delete "$path" || fail "cannot delete the subvolume"
        must_not "device replace h2 $disk" volume reset-brick "$kind" "h2:$path" commit --create-brick-dir
        must device replace h2 "$disk" --yes
        wait_for 60 heal on 2 grep kept "$(brick)/file" || fail "the new brick has not healed"
    fi
    on 1 bash -c 'grep kept /run/mnt/file && umount /run/mnt' || fail "the client has lost its files"
done
