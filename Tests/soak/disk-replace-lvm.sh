# The manual's commands replace a failed LVM device with a new disk of the same name, while the old thin volume is still
# mounted. Runs two nodes on a kernel of their own (with-lvm).
[ -e /dev/ubda ] || exec Tests/e2e/with-lvm 4G "$0"
export PATIENCE=20 E2E_DISK=/dev/shm/nodes
modprobe -a loop bridge veth
# The guest has no udev, and process substitution needs this link.
ln -sfn /proc/self/fd /dev/fd
. Tests/e2e/nodes.sh
# With ".", Tests/soak/run would take this for a script that needs hosts.
source Tests/hosts/repairs/pages
for n in 1 2 3; do losetup -o $((n << 30)) --sizelimit 1G /dev/loop$n /dev/ubda || fail "disk $n"; done
ln -s loop2 /dev/sdb
say "two nodes"
cluster_start 2
must device add h1 /dev/loop1
must device add h2 /dev/sdb
must volume create gv0 --size 500M replica 2 --yes
must volume set gv0 cluster.heal-timeout 10
must volume start gv0
on 1 bash -c 'mount -t glusterfs h1:/gv0 /run/mnt && echo kept >/run/mnt/file && umount /run/mnt' || fail write
brick() { cli_on 1 device show h2 /dev/sdb -o json | jq -r '.bricks[0].path'; }
must device replace h2 /dev/sdb --dry-run

say "the disk is swapped"
group=$(pvs --noheadings -o vg_name /dev/loop2 | xargs)
for part in tdata tmeta; do dmsetup wipe_table --force --nolockfs --noflush "${group//-/--}-pool_$part" || fail pull; done
wipefs -q -a -f /dev/loop2
ln -sf loop3 /dev/sdb
offline() { cli_on 1 volume status gv0 -o json | jq -e 'any(.online == false)'; }
wait_for 10 offline offline || fail "the brick is online"
exits 3 "would be formatted" cli_on 1 device replace h2 /dev/sdb --failed --dry-run
equal "signatures after a dry run" "" "$(wipefs /dev/loop3)"

mapfile -t commands < <(page_commands disk-failed.md 'Replace an LVM device' | sed 's/^glustercli //; s/h3/h2/; s/--yes/& --failed/')
for command in "${commands[@]}"; do must $command; done
on 2 grep kept "$(brick)/file" || fail "the new brick has not healed"
must device replace h2 /dev/sdb --dry-run
must volume grow gv0 100M
must trash empty --yes
omits "$group" on 2 cat /proc/mounts
