# A restore into a sharded dispersed volume keeps the data beyond each file's first shard, and the times of sparse files.
. Tests/e2e/node.sh
. Tests/e2e/cases
. Tests/e2e/backup-tools
node_start

test_dispersed() {
    create disperse 3 "$H"/{0,1,2}
    # The long timeout keeps the shards' sizes in the client until the restore has unmounted the volume.
    must volume set "$V" features.shard on features.shard-block-size 4MB disperse.eager-lock-timeout 60
    start
    head -c 5M /dev/urandom >"$B/image"
    truncate -s 12M "$M"/sparse{1..6} "$M"/sparse$'\xe4' && touch -d @1500000000.01234 "$M"/sparse* || fail "cannot create sparse files"
    mkdir "$M/vm" && dd if="$B/image" of="$M/vm/image" bs=1M conv=fsync status=none && umount "$M" || fail "cannot write"
    disk ext4 50M "$B/disk"
    must backup target add disk "$B/disk/repository" --credentials "$CREDENTIALS"
    must backup create "$V"
    must backup restore disk "$V"
    mount -t glusterfs "127.0.0.1:/$V" "$M" || fail "cannot mount"
    cmp "$B/image" "$M"/restored-*/vm/image || fail "the restored file differs"
    equal "times" 1500000000.012340000 "$(stat -c %.9Y "$M"/restored-*/sparse* | sort -u)"
}

run_cases
