# Snapshots stay usable after a disk or node is replaced, the volume grows, or quota is enabled. After a restore, no brick
# keeps newer files. CASES selects some of the cases.
. Tests/e2e/nodes.sh
. Tests/e2e/pools
cluster_start 2
B=/run/a
for i in 1 2; do btrfs_pool $i $B; done

# Each case has a volume $v with a snapshot of the same name.
mounted() { # SOURCE COMMANDS
    on 1 bash -c "mount -t glusterfs h1:/$1 /run/mnt || exit; (cd /run/mnt && $2); status=\$?; umount /run/mnt; exit \$status"
}
LIST='stat -c "%a %u" . && find * -type f | sort | xargs md5sum'
healed() { must wait volume "$1" --for healed --timeout $((30 * PATIENCE)); }
# A dispersed set clears its dirty flags a second after a write, and only while the client is mounted.
begin() { # LAYOUT AND BRICKS...
    must volume create "$v" "$@" force
    must volume start "$v"
    mounted "$v" "chown 7 . && chmod 775 . && for n in {1..8}; do mkdir d\$n && echo old \$n >d\$n/f; done && $LIST && sleep 3" >"$E2E_DISK/old" || fail write
    [ "$1" != replica ] || must volume set "$v" cluster.heal-timeout 5
    [ $# = 1 ] || healed "$v"
    must snapshot create "$v" "$v"
    mounted "$v" 'chmod 750 . && echo newer >d1/f && rm -r d2 && mkdir late && echo newer | tee late/{1..8}' >/dev/null || fail "write again"
}
is_old() { mounted "$1" "$LIST" | diff "$E2E_DISK/old" - || fail "$1 does not have the snapshot's files"; }
brick_is_old() { on 1 bash -c "cd $1 && $LIST" | diff "$E2E_DISK/old" - || fail "$1 does not have the snapshot's files"; }
lose_copy() { # INDEX
    on 1 btrfs subvolume delete "$(cli_on 1 snapshot info "$v" | grep -o "$B/.*-$1\$")" || fail "no copy $1"
}
restore() {
    must volume stop "$v" --yes
    must snapshot restore "$v" --yes
    on 1 bash -c "ls -d $B/$v-*/late $B/*before* 2>/dev/null" | grep . && fail "newer files are left"
    must volume start "$v"
    is_old "$v"
}
activate_and_clone() {
    must snapshot activate "$v"
    is_old "snaps/$v/$v"
    must snapshot deactivate "$v"
    exits 3 "would be offline in the clone" cli_on 1 snapshot clone "of-$v" "$v" --dry-run
    must snapshot clone "of-$v" "$v"
    must volume start "of-$v"
    is_old "of-$v"
}

case_disk() {
    begin replica 3 h1:$B/disk-{0,1,2}
    must volume reset-brick disk h1:$B/disk-0 start
    lose_copy 0
    on 1 bash -c "btrfs subvolume delete $B/disk-0 && mkdir $B/disk-0" || fail wipe
    must volume reset-brick disk h1:$B/disk-0 commit
    healed disk
    activate_and_clone
    must volume replace-brick of-disk h1:$B/of-disk-0 h1:$B/refilled force --yes
    healed of-disk
    brick_is_old $B/refilled
    exits 1 "SNAPSHOT_INCOMPLETE.*disk-0 is missing" cli_on 1 doctor
    prints "warning.*disk-0 is missing" cli_on 1 snapshot list

    say "a restore that fails gives the emptied brick its files back"
    must volume stop disk --yes
    exits 3 "disk-0, .* would be emptied and healed" cli_on 1 snapshot restore disk --dry-run
    on 1 chattr +i $B/disk-2
    must_not "not permitted" snapshot restore disk --yes
    on 1 chattr -i $B/disk-2
    on 1 grep newer $B/disk-0/d1/f || fail "the files of disk-0 are lost"
    must volume start disk
    restore
    healed disk
    for i in 0 1 2; do brick_is_old $B/disk-$i; done
}

case_single() {
    begin replica 3 h1:$B/single-{0,1,2}
    lose_copy 0
    lose_copy 1
    exits 1 "is still readable" cli_on 1 status
    activate_and_clone
    must volume replace-brick of-single h1:$B/of-single-1 h1:$B/third force --yes
    healed of-single
    brick_is_old $B/third
}

case_dispersed() {
    begin disperse 3 h1:$B/dispersed-{0,1,2}
    lose_copy 0
    activate_and_clone
    restore
    healed dispersed
    must volume reset-brick dispersed h1:$B/dispersed-1 start
    is_old dispersed
    lose_copy 1
    must_not "is missing" snapshot clone none dispersed
    prints "too few bricks" cli_on 1 snapshot list
}

case_replicas() {
    begin h1:$B/replicas-0
    must volume add-brick replicas replica 3 h1:$B/replicas-{1,2} force
    must volume set replicas cluster.heal-timeout 5
    restore
    healed replicas
    for i in 0 1 2; do brick_is_old $B/replicas-$i; done
}

case_sets() {
    begin replica 2 h1:$B/sets-{0,1}
    must volume add-brick sets h1:$B/sets-{2,3} force
    mounted sets 'mkdir later && touch later/{1..20}' || fail write
    restore
    mounted sets 'mkdir again && touch again/{1..20} && rm -r again' || fail "write after the restore"
    is_old sets
}

case_quota() {
    begin h1:$B/quota-0
    must volume quota quota enable
    must volume quota quota limit-usage / 1GB
    uses() { cli_on 1 volume quota quota list / -o json | jq -e ".[0].size == $1 * 512"; }
    wait_for 30 usage uses 15 || fail "$(cli_on 1 volume quota quota list -o json)"
    for path in /d1 /late; do must volume quota quota limit-usage $path 1GB; done
    must volume stop quota --yes
    exits 3 "limit on /late would be dropped because" cli_on 1 snapshot restore quota --dry-run
    must volume start quota
    restore
    has_limits() {
        cli_on 1 volume quota quota list -o json | jq -e 'map(.path) == ["/", "/d1"]' &&
            on 1 getfattr -m limit-set $B/quota-0/d1 | grep limit-set
    }
    wait_for 30 limits has_limits || fail "limits after the restore: $(cli_on 1 volume quota quota list)"
    wait_for 30 usage uses 8 || fail "after the restore: $(cli_on 1 volume quota quota list -o json)"
}

case_stale() {
    must volume create stale replica 2 h1:$B/stale-{0,1} force
    must volume set stale cluster.self-heal-daemon off
    must volume start stale
    must volume reset-brick stale h1:$B/stale-1 start force
    mounted stale 'echo only >file' || fail write
    must volume stop stale --yes
    must snapshot create stale stale
    lose_copy 0
    must_not "may not have all the files" snapshot restore stale --yes
}

# The last case, because it removes h2.
case_node() {
    begin replica 3 h1:$B/node-0 h2:$B/node-1 h1:$B/node-2
    must volume replace-brick node h2:$B/node-1 h1:$B/node-new force --yes
    healed node
    must peer remove h2 --yes
    activate_and_clone
    restore
    healed node
    brick_is_old $B/node-new
    exits 3 "snapshots that include" cli_on 1 volume replace-brick node h1:$B/node-0 h1:$B/other force --yes --dry-run
    must snapshot delete node --yes
}

failed=
for v in ${CASES:-disk single dispersed replicas sets quota stale node}; do
    say "case $v"
    isolated "case_$v" || failed+=" $v"
done
[ -z "$failed" ] || fail "cases:$failed"
