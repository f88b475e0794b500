# The coordinator's gd2-rest, a gd2-brickd or a whole node dies at each stage of snapshot and quota changes. Each change
# completes or is rolled back, and a client's fsync never stays blocked by a barrier.
. Tests/e2e/nodes.sh
cluster_start 3
B=/run/btrfs
for i in 1 2 3; do
    on $i bash -c "truncate -s 1G /run/bricks/image && mkfs.btrfs -q /run/bricks/image && mkdir $B && mount -o loop /run/bricks/image $B" || fail "no btrfs on h$i"
done
must volume create gv0 replica 3 h{1,2,3}:$B/a --create-brick-dir
must volume set gv0 network.ping-timeout 3
must volume start gv0
on 2 bash -c 'mount -t glusterfs h2:/gv0 /run/mnt && mkdir /run/mnt/d' || fail mount

syncs() { on 2 timeout $((30 * PATIENCE)) dd if=/dev/zero of=/run/mnt/f bs=1k count=1 conv=fsync status=none; }
at_rest() {
    cli_on 2 job list -o json | jq -e 'all(.[]; .state != "running" and .state != "undoing")' &&
        cli_on 1 volume status gv0 -o json | jq -e 'map(select(.online)) | length >= 3'
}
copies_agree() {
    local i count; count=$(cli_on 2 snapshot list gv0 -o name | wc -l)
    for i in 1 2 3; do [ "$(on $i bash -c "ls $B/.gd2-snapshots 2>/dev/null | wc -l")" = "$count" ] || return 1; done
}
ends() { on "$1" grep -c -- "-- $3 ended with 137" "/run/gd2-node/$2.log"; } # NODE PROGRAM POINT
# With WHOLE, the whole node goes down when its program reaches the fail point, and then boots again.
dies() { # NODE PROGRAM POINT COMMAND...
    local node=$1 program=$2 point=$3 before; shift 3
    before=$(ends "$node" "$program" "$point")
    on "$node" bash -c ". Tests/e2e/node.sh; node_hold $program; echo $point >\$RUN/$program.point; node_release $program; node_ready"
    [ -z "${WHOLE:-}" ] || on "$node" touch "/run/gd2-node/$program.hold"
    wait_for 30 "changes" on 1 takes_changes || fail "no changes before $point"
    reached() { [ "$(ends "$node" "$program" "$point")" -gt "$before" ]; }
    cli_on 1 "$@" >"$E2E_DISK/said" 2>&1 & local caller=$!
    wait_for 20 "$point" reached || fail "$* does not reach $point: $(cat "$E2E_DISK/said")"
    if [ -n "${WHOLE:-}" ]; then off "$node"; syncs || fail "fsync waits while h$node is down"; boots "$node"; fi
    wait $caller; local status=$?
    wait_for 60 "the end" at_rest && wait_for 60 "the copies" copies_agree || fail "$* at $point: $(cli_on 2 job list; cli_on 2 snapshot list)"
    syncs || fail "fsync waits after $* at $point"
    say "$*: ${WHOLE:+the host of }$program died at $point; status $status, $(cli_on 2 snapshot list gv0 -o name | wc -l) snapshots"
}
n=0
for point in rest-journal rest-step-done rest-step-done@4 rest-step-done@7 rest-committed; do dies 1 gd2-rest $point snapshot create "s$((n += 1))" gv0; done
for point in brickd-step brickd-step-done brickd-step-done@2 brickd-step@3; do dies 3 gd2-brickd $point snapshot create "s$((n += 1))" gv0; done
must snapshot create last gv0
dies 3 gd2-brickd brickd-step snapshot delete last --yes
for point in brickd-step-done brickd-step-done@2; do WHOLE=1 dies 3 gd2-brickd $point snapshot create "s$((n += 1))" gv0; done

on 2 bash -c 'for f in $(seq 300); do head -c 4k /dev/zero >/run/mnt/d/$f; done' || fail "no files"
must volume quota gv0 enable
off 3; on 1 node_kill gd2-rest; on 2 node_kill gd2-brickd
wait_for 60 "a limit" cli_on 1 volume quota gv0 limit-usage /d 10MB || fail "no limit while h3 is down"
boots 3
counted() { cli_on 1 volume quota gv0 list | grep "^/d .* 1\.2MB" && on 3 getfattr -m limit-set $B/a/d | grep limit-set; }
wait_for 120 "the counts" counted || fail "$(cli_on 1 volume quota gv0 status; cli_on 1 volume quota gv0 list)"
say "quota has counted all files, and h3 has the limit"
