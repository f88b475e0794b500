# The manual's routine tasks work as written, from installation to a shutdown, and print what the pages show.
# Needs up to 2400 s.
. Tests/hosts/library
. Tests/hosts/manual
SUBSTITUTES+=(s3:https://s3.example.net/gluster=/mnt/usb/gluster)

empty_machines
check secrets 'cd /data && umask 077 && echo RESTIC_PASSWORD=passphrase >FILE && echo secret >ann.password'
follow install.md 'Install the package'
STEPS='peer pair' follow nodes.md 'Add a node'
code=$(grep -o 'gd2-[^ ]*' <<<"$OUTPUT") || fail "no pairing code"
SUBSTITUTES+=("CODE=$code")
STEPS='peer add|wait' follow nodes.md 'Add a node'
cluster_join h3; cluster_wait h1 3; settle $NODES

follow first-volume.md 'On devices'
follow mount.md 'Mount with the GlusterFS client'
HOST=h4 check write 'mkdir -p /mnt/home/ann && echo hello >/mnt/home/ann/notes.txt'
follow grow.md 'Grow a volume on devices'
follow users.md 'Create a user'
follow repair.md 'Enable repair'
follow snapshots.md 'Take a snapshot'
follow snapshots.md 'Mount a snapshot'
follow snapshots.md Schedules

follow backups.md 'Add a target'
follow backups.md 'Back up'
HOST=h4 check delete 'rm /mnt/home/ann/notes.txt'
follow backups.md Restore
follow quota.md 'Limit a directory'
HOST=h4 check unmount 'echo newer >/mnt/home/ann/notes.txt && umount /mnt'

follow snapshots.md 'Restore a snapshot'
follow exports.md Setup
gd2 wait cluster --for healthy --timeout 15m
follow nodes.md Maintenance
follow doctor.md Health

follow shutdown.md 'Power off'
boot stop $NODES
for host in $NODES; do power_off "$host"; boot heal "$host"; done
boot start 3 >/dev/null || fail "the nodes do not boot"
follow shutdown.md 'Power on'
prints hello on h4 nfs-cat "nfs://$VIP/gv0/home/ann/notes.txt?version=4"
follow bitrot.md 'Enable detection'
samples_match
