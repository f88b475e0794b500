# The manual's commands replace a failed LVM device with a new disk of the same name, while the old thin volume is still
# mounted.
# Runs alone: h2 has its own kernel.
export PATIENCE=20 PLAIN_NODES=1
. Tests/e2e/nodes.sh
. Tests/e2e/lvm-nodes
. Tests/e2e/pools
# With ".", Tests/soak/run would take this for a script that needs hosts.
source Tests/hosts/repairs/pages
cluster_start 2
# While LVM's programs run, the guest's only CPU can miss request deadlines. Status 7 means that a retry may succeed.
cli_on() {
    local status
    for _ in {1..10}; do
        on "$1" cli "${@:2}"; status=$?
        [ $status = 7 ] || break
        sleep 5
    done
    return $status
}
say "two nodes"
# At offset 0, LVM would find the same physical volume on /dev/ubda.
on 2 sh -c 'modprobe loop && losetup -o 64M --sizelimit 900M /dev/loop2 /dev/ubda && losetup -o 1G /dev/loop3 /dev/ubda &&
    ln -s loop2 /dev/sdb' || fail "no disks"
btrfs_pool 1 /run/a
must device add h1 /run/a
must device add h2 /dev/sdb
must volume create gv0 --size 500M replica 2 --yes
must volume set gv0 cluster.heal-timeout 10
must volume start gv0 force
on 1 bash -c 'mount -t glusterfs h1:/gv0 /run/mnt && echo kept >/run/mnt/file && umount /run/mnt' || fail write
brick() { cli_on 1 device show h2 /dev/sdb -o json | jq -r '.bricks[0].path'; }
must device replace h2 /dev/sdb --dry-run

say "the disk is swapped"
group=$(on 2 pvs --noheadings -o vg_name /dev/loop2 | xargs)
for part in tdata tmeta; do on 2 dmsetup wipe_table --force --nolockfs --noflush "${group//-/--}-pool_$part" || fail pull; done
on 2 sh -c 'wipefs -q -a -f /dev/loop2 && ln -sf loop3 /dev/sdb' || fail swap
offline() { cli_on 1 volume status gv0 -o json | jq -e 'any(.online == false)'; }
wait_for 10 offline offline || fail "the brick is online"
exits 3 "would be formatted" cli_on 1 device replace h2 /dev/sdb --failed --dry-run
equal "signatures after a dry run" "" "$(on 2 wipefs /dev/loop3)"

say "the manual's commands"
mapfile -t commands < <(page_commands disk-failed.md 'Replace an LVM device' | sed 's/^glustercli //; s/h3/h2/; s/--yes/& --failed/')
for command in "${commands[@]}"; do must $command; done
on 2 grep kept "$(brick)/file" || fail "the new brick has not healed"
must device replace h2 /dev/sdb --dry-run
must volume grow gv0 100M
equal "the bricks in the trash" 0 "$(cli_on 1 trash list -o json | jq '.bricks | length')"
omits "$group" on 2 cat /proc/mounts
