# A client that a volume refuses cannot read its snapshots, clones or restored backups either, and the node's own mounts
# keep working. h2 is only a client.
. Tests/e2e/nodes.sh
. Tests/e2e/backup-tools
nodes_start 2
B=/run/btrfs
on 1 sh -c "truncate -s 1G /run/bricks/image && mkfs.btrfs -q /run/bricks/image && mkdir $B && mount -o loop /run/bricks/image $B" ||
    fail "no btrfs"
reads() { # NODE VOLFILE [PATH]
    on "$1" sh -c ': >/var/log/glusterfs/run-mnt.log; mount -t glusterfs "h1:/$0" /run/mnt || exit 1
        grep -x secret "/run/mnt/$1"; status=$?; umount /run/mnt; exit $status' "$2" "${3:-file}"
}
is_refused() { ! reads 2 "$1" && on 2 grep -q "Authentication failed" /var/log/glusterfs/run-mnt.log; }
admits() { wait_for 30 "a mount" reads "$@" || fail "cannot read: $*"; }
refuses() { wait_for 30 "a refusal" is_refused "$1" || fail "$1 does not refuse h2"; }

say "the cluster-wide list"
wait_for 30 "the schema" cli_on 1 volume set all auth.default-allow 10.9.0.2 || fail "cannot set the default list"
must volume create gv0 h1:$B/gv0 --create-brick-dir
must volume set gv0 features.uss on
must volume start gv0
on 1 sh -c 'mount -t glusterfs h1:/gv0 /run/mnt && echo secret >/run/mnt/file && umount /run/mnt' || fail "cannot write"
must snapshot create s1 gv0
must snapshot activate s1
must backup target add disk /run/bricks/repository --credentials "$CREDENTIALS" --allow-root-dir
must backup create gv0
prints '^mount  *gv0  *no  *10.9.0.2$' cli_on 1 volume access gv0
equal "the ways in" "mount/gv0 snapd/gv0 nodes/gv0 snapshot/s1 backup/disk" "$(cli_on 1 volume access gv0 -o name | xargs)"
admits 2 gv0 .snaps/s1/file
admits 2 snaps/s1/gv0

say "a closed volume and its copies"
must volume set gv0 auth.allow none
refuses snaps/s1/gv0
admits 1 gv0 .snaps/s1/file
must snapshot clone clone s1
must volume start clone
must backup restore disk gv0 --to restored --bricks h1:$B/restored --create-brick-dir
must backup restore disk gv0 --path /file --with-options
for volume in gv0 clone restored; do admits 1 $volume; refuses $volume; done

say "a reset returns to the cluster-wide list"
must volume reset gv0 auth.allow
prints 10.9.0.2 cli_on 1 volume get gv0 auth.allow
must volume group create closed auth.allow none
must volume set gv0 closed off
prints 10.9.0.2 cli_on 1 volume get gv0 auth.allow
admits 2 snaps/s1/gv0

say "bricks with TLS ignore the node's password, but still admit it"
on 1 openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=test -keyout "$E2E_DISK/key" -out "$E2E_DISK/pem" 2>/dev/null || fail openssl
must volume set clone client.ssl on server.ssl on ssl.own-cert "$E2E_DISK/pem" ssl.ca-list "$E2E_DISK/pem" ssl.private-key "$E2E_DISK/key"
prints '^unapplied  *h1  *yes .*must restart' cli_on 1 volume access clone
must volume stop clone --yes
must volume start clone
omits 'must restart' cli_on 1 volume access clone
admits 1 clone
refuses clone
prints "the nodes' addresses, with a certificate" cli_on 1 volume access clone
