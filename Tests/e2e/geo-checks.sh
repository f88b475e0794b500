# Geo-replication neither overwrites another volume nor skips files. One node is both sites.
. Tests/e2e/geo-site

test_secondary_has_files() {
    volumes "$H/a"
    echo precious >"$M-copy/report"
    refused "contains files" gluster_geo create push-pem
    refused "contains files" geo create --dry-run
    gluster_geo create push-pem force || fail "force is refused"
}

# The passwordless login that glusterd's procedure requires. It lasts for one case.
allow_login() { # USER
    export GR_SSH_IDENTITY_KEY=$B/login
    ssh-keygen -q -t ed25519 -N "" -f "$B/login" &&
        runuser -u "$1" -- sh -c 'umask 077; mkdir -p ~/.ssh; cat >>~/.ssh/authorized_keys' <"$B/login.pub" || fail "no login"
}
pushed_keys() { grep -c "^command=.* gd2-copy-$(cli volume info "$V-copy" -o json | jq -r '(arrays[0] // .).id')" /root/.ssh/authorized_keys; }

test_push_pem() {
    create "$H/a"; start; secondary_without_key; write old
    refused "Passwordless ssh login has not been setup" gluster_geo create push-pem
    allow_login root
    echo precious >"$M-copy/report"
    refused "contains files" gluster_geo create push-pem
    refused "contains files" gluster_geo create no-verify
    equal "keys after a refusal" 0 "$(pushed_keys)"
    rm "$M-copy/report" || fail "a refused command made the secondary read-only"

    gluster system:: execute gsec_create && gluster_geo create ssh-port 22 push-pem || fail "cannot create the session"
    refused Read-only touch "$M-copy/report"
    gluster_geo config use_meta_volume true && gluster_geo start || fail "cannot start the session"
    eventually 90 is_copied old
    test -s "$(gluster_geo config log-file)" || fail "config names the wrong log"

    refused "already created" gluster_geo create push-pem
    gluster_geo create push-pem force || fail "cannot create the session again"
    equal keys 1 "$(pushed_keys)"
    equal state Started "$(cli geo-replication status "$V" -o json | jq -r '.[0].monitor_status')"

    must geo-replication failover "$V-copy" --yes
    refused "failover" gluster_geo create push-pem force
    equal "keys after a failover" 0 "$(pushed_keys)"
}

test_push_pem_without_root() {
    create "$H/a"; start; secondary_without_key; write old; allow_login geo
    cp -a /etc/glusterfs "$B/etc" && mount --bind "$B/etc" /etc/glusterfs || fail "no private glusterd.vol"
    gluster-mountbroker setup /run/broker users && gluster-mountbroker add "$V-copy" geo || fail mountbroker
    eventually 60 runuser -u geo -- /usr/sbin/gluster system:: mount geo "volfile-id=$V-copy"
    gluster volume geo-replication "$V" "geo@localhost::$V-copy" create push-pem || fail "cannot create the session"
    bash /usr/lib/*/glusterfs/set_geo_rep_pem_keys.sh geo "$V" "$V-copy" || fail "cannot authorize the key"
    gluster volume geo-replication "$V" "geo@localhost::$V-copy" start || fail "cannot start the session"
    eventually 90 is_copied old
    must geo-replication delete "$V" "geo@localhost::$V-copy" --yes
}

test_directory_attributes() {
    attributes() { cd "$1" && getfattr -d -m '^user\.|posix_acl' -e hex old new; }
    are_copied() { equal attributes "$(attributes "$B/a")" "$(attributes "$B/copy/brick")"; }
    volumes "$H/a"
    umount "$M" && mount -t glusterfs -o acl "127.0.0.1:/$V" "$M" || fail "cannot mount with ACLs"
    write old
    mkdir "$M/new" && setfattr -n user.a -v 1 "$M/old" || fail "cannot set an attribute"
    session
    eventually 90 are_copied
    setfattr -x user.a "$M/old" && setfattr -n user.b -v 2 "$M/new" && setfacl -m u:7:rx "$M/new" ||
        fail "cannot change the attributes"
    eventually 90 are_copied
}

test_failover_with_shared_key() {
    local key=/var/lib/glusterd/geo-replication/secret.pem
    log_in() { ssh -i $key -o StrictHostKeyChecking=no localhost gsyncd secondary "$V" "localhost::$1" --help; } # VOLUME
    volumes "$H/a"
    gluster system:: execute gsec_create || fail "cannot create the keys"
    echo "command=\"$(echo /usr/lib/*/glusterfs/gsyncd)\" $(cat $key.pub)" >>/root/.ssh/authorized_keys
    prints usage: log_in "$V-copy"
    must geo-replication failover "$V-copy" --yes
    refused "failover has made it the primary" log_in "$V-copy"
    prints usage: log_in "$V"
    curl -sf -X POST --unix-socket /run/gd2/rest.sock "http://localhost/v1/volumes/$V-copy/demote" || fail "cannot demote"
    prints usage: log_in "$V-copy"
    sed -i "\|$(cut -d' ' -f2 $key.pub)|d" /root/.ssh/authorized_keys
}

test_small_secondary() {
    disk ext4 40M "$B/copy"
    volumes "$H/a"
    head -c 50M /dev/urandom >"$M/large"
    refused free geo create
}

test_failback_to_other_volume() {
    volumes "$H/a"
    echo precious >"$M-copy/report"
    must geo-replication accept "$V" "$(cli geo-replication key "$V-copy" -o name)"
    must geo-replication failover "$V" --yes
    refused "never been geo-replicated" geo failback --dry-run
}

test_changelog_off() {
    volumes "$H/a"; session
    for option in changelog.changelog geo-replication.indexing; do
        refused "requires this option" gluster volume set "$V" $option off
        refused "requires this option" gluster volume reset "$V" $option force
    done
}

test_reset_of_all_options() {
    volumes "$H/a"; session
    gluster volume reset "$V" || fail "cannot reset"
    prints "changelog.changelog: on" gluster volume info "$V"
    write d
    eventually 90 is_copied d
}

test_removal_before_copy() {
    volumes "$H"/{a,b}; paused_with_changes; drain "$H/b"
    refused "have not been copied" cli volume remove-brick "$V" "$H/b" commit
}

test_evacuation_before_copy() {
    device btrfs old; create_sized; start; secondary; paused_with_changes; device btrfs new
    cli device evacuate "$(cli peer list -o name)" "$B/old" --yes & local evacuation=$!
    is_held_or_over() { ! kill -0 $evacuation || prints "$1" cli device moves; }
    eventually 90 is_held_or_over "the first copy"
    # The files may move once the session runs, even if its workers cannot copy them.
    must volume stop "$V-copy" --yes
    geo resume || fail "cannot resume"
    eventually 90 is_held_or_over "have not been copied"
    equal "bricks while the changes are not copied" 2 "$(bricks | wc -l)"
    must volume start "$V-copy"
    eventually 90 is_copied new
    eventually 90 test ! -e /proc/$evacuation
    wait $evacuation || fail "the evacuation failed"
}

test_replacement_before_copy() {
    volumes replica 2 "$H"/{a,b}; paused_with_changes
    # Each replacement may be refused, but no change may be lost.
    for name in a b; do
        cli volume replace-brick "$V" "$H/$name" "$H/$name-2" force --yes || break
        eventually 60 intact "$B/$name-2/new"
        must wait volume "$V" --for healed --timeout $((90 * PATIENCE))
    done
    geo resume || fail "cannot resume"
    eventually 90 is_copied new
}

checkpoint() {
    geo config checkpoint now
    is_reached() { cli geo-replication status "$V" -o json | jq -e '.[0].workers[0].checkpoint_completed == "Yes"'; }
    eventually 90 is_reached
}
first_session() { volumes "$H/a"; write old; session; eventually 90 is_copied old; checkpoint; }
second_session() {
    geo stop && geo delete --yes && rm -r "$M-copy"/* || fail "cannot empty the secondary"
    session
}

test_emptied_secondary() {
    first_session
    # A later change moves the sync time past the old files.
    write new; eventually 90 is_copied new; checkpoint
    second_session
    eventually 60 is_copied old
}

# The status file of the first session must not count for the second.
test_checkpoint_of_second_session() { first_session; second_session; checkpoint; is_copied old; }

test_snapshot_restore() {
    files() { (cd "$1" && find ./* -printf '%p %y %m\n' -type f -exec md5sum {} + | sort); }
    is_same() { diff <(files "$M") <(files "$M-copy"); }
    has_resync() { equal resync "$1" "$(cli geo-replication status "$V" -o json | jq -r '.[0].resync')"; }
    disk btrfs 1G "$B/pool"
    for name in a b; do btrfs subvolume create "$B/pool/$name" || fail "cannot create a subvolume"; done
    volumes "$H"/pool/{a,b}; write old; write moved; session
    eventually 90 is_same
    must snapshot create "$V" "$V"
    write new
    (cd "$M" && mv moved renamed && rm old/1 old/2 && mkdir old/2 && echo x >old/3) || fail "cannot change the files"
    eventually 90 is_same

    umount "$M" || fail "cannot unmount"
    must volume stop "$V" --yes
    must snapshot restore "$V" --yes
    start
    has_resync needed || fail "the session does not need a resync"
    refused "out of sync" geo resume
    is_copied new || fail "the secondary lost the newer files"
    geo resync --yes || fail "cannot resync"
    eventually 120 has_resync null
    is_same || fail "the secondary differs after the resync"
    write later
    eventually 90 is_same

    say "a resync of a running session copies what its changelogs have missed"
    rm "$M-copy/later/1" && echo stale >"$M-copy/stale" || fail "cannot change the secondary"
    geo resync --yes || fail "cannot resync"
    eventually 120 has_resync null
    is_same || fail "the secondary differs after the second resync"
}

has_failures() { equal failures "$1" "$(cli geo-replication status "$V" -o json | jq '[.[0].workers[].failures | tonumber] | add')"; }

test_skipped_batch() {
    volumes "$H/a"; write old; session
    geo config max-rsync-retries 2 || fail "cannot limit the retries"
    eventually 90 is_copied old; checkpoint
    chattr +i "$B/copy/brick/old/1" && echo more >>"$M/old/1" || fail "cannot change the file"
    eventually 90 has_failures 1
    chattr -i "$B/copy/brick/old/1"
    is_reported() { cli doctor -o json | jq -e --arg text "$V-copy skipped changes" 'any(.. | strings; contains($text))'; }
    eventually 30 is_reported
    geo resync --yes || fail "cannot resync"
    eventually 120 cmp "$M/old/1" "$B/copy/brick/old/1"
    has_failures 0 || fail "the resync did not clear the count"
}

# A changelog has the writes to a file, but not its migration.
test_migration_to_offline_set() {
    stored() { find "$B/a/moved" -type f -size +0 | sort; }
    volumes "$H"/{a,b}
    mkdir "$M/moved" && for name in "$M"/moved/{1..40}; do echo old >"$name" && mv "$name" "$name.new" || fail "cannot write"; done
    paused_with_changes
    is_same || fail "the files were not copied"
    for name in "$M"/moved/*; do echo more >>"$name"; done
    local before; before=$(stored)
    must volume rebalance "$V" start force
    eventually 90 has_state rebalance completed
    [ -n "$(comm -23 <(echo "$before") <(stored))" ] || fail "no file left the first set"
    must volume reset-brick "$V" "$H/b" start force
    geo resume || fail "cannot resume"
    # The worker either waits for the set, or has skipped the files.
    has_tried() { grep -E 'may be on a set|ENOTCONN|Batch Completed.*history' /var/log/glusterfs/geo-replication/"$V"_*/gsyncd.log; }
    (eventually 120 has_tried) || { tail -n 30 /var/log/glusterfs/geo-replication/"$V"_*/gsyncd.log; exit 1; }
    must volume reset-brick "$V" "$H/b" stop
    eventually 120 is_same
}

# Brick a has the active worker. Its changelog records the heal of each symbolic link as a mknod.
test_healed_symbolic_links() {
    volumes disperse 3 redundancy 1 "$H"/{a,b,c}
    paused_with_changes
    ln -s 1 "$M/new/kept" && ln -s 2 "$M/new/deleted" || fail "cannot create the links"
    must wait volume "$V" --for healed --timeout $((30 * PATIENCE))
    must volume reset-brick "$V" "$H/a" start force --yes
    mv "$M"/{new,renamed} || fail "cannot rename"
    must volume reset-brick "$V" "$H/a" commit
    must wait volume "$V" --for healed --timeout $((30 * PATIENCE))
    rm "$M/renamed/deleted"; write later
    geo resume || fail "cannot resume"
    has_links() { equal links "renamed/kept 1" "$(find "$B/copy/brick" -name .glusterfs -prune -o -type l -printf '%P %l')"; }
    eventually 60 is_copied later; eventually 10 has_links
}

test_unusual_names() {
    create_names() { # DIRECTORY
        local name
        for name in $'caf\xe9' $'Icon\r' $'tab\t' $'two\nlines ' %41 é; do
            mkdir -p "$M/$1/$name" && echo text >"$M/$1/$name/$name" && ln "$M/$1/$name/$name" "$M/$1/hard$name" &&
                ln -s "$name" "$M/$1/soft$name" || fail "cannot create $name"
        done
    }
    listing() { (cd "$1" && find old new -printf '%p %y %l\0' -type f -printf '%p %s\0') | tr '\0\n' '\n|' | cat -vT | sort; }
    is_same() { diff <(listing "$B/a") <(listing "$B/copy/brick"); }
    volumes "$H/a"; create_names old; write old-marker
    # The secondary's locale is not UTF-8.
    sed -i '$s/command="exec /command="LC_ALL=C PYTHONUTF8=0 exec /' /root/.ssh/authorized_keys
    session; prints PYTHONUTF8 cat /root/.ssh/authorized_keys
    eventually 90 is_copied old-marker
    create_names new
    eventually 60 is_same
    mv "$M"/old/{hardcaf,moved}$'\xe9' && rm -r "$M/new/caf"$'\xe9' "$M"/new/hard{I,t,%,é}* || fail "cannot rename or delete"
    eventually 60 is_same
}

test_reset_sync_time() {
    volumes "$H/a"
    geo create || fail "cannot create the session"
    gluster_geo delete reset-sync-time || fail "reset-sync-time is refused"
}

run_cases
