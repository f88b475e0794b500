# A node recovers automatically from local faults: a port in use, missing programs, corrupt views, full or read-only
# disks, and corrupt or missing gd2-store files. The affected daemon logs each fault, and the other daemons keep
# running. FAULTS selects the faults; Tests/soak/broken-node.sh injects all of them into each daemon.
. Tests/e2e/node.sh
mkdir -p /run/bricks/b{1,2,3} /run/mnt
lines() { wc -l <"$RUN/$1.log" 2>/dev/null || echo 0; }
mark() { local name; for name in gd2-store gd2-etcd gd2-pmap gd2-brickd gd2-rest; do echo $(($(lines $name) + 1)) >"/run/mark-$name"; done; }
# NAME PATTERN: waits for PATTERN in the log of NAME, after the last call to `mark`.
says() {
    said() { tail -n +"$(cat "/run/mark-$1")" "$RUN/$1.log" | grep -q -- "$2"; }
    wait_for "${3:-40}" said said "$1" "$2" ||
        { tail -n +"$(cat "/run/mark-$1")" "$RUN/$1.log" | tail -n 20; fail "$1 does not say $2"; }
}
changes() { cli volume set gv0 user.n "$RANDOM" --timeout 5; }
reads() { cli volume list -o name | grep -qx gv0; }
freshly_online() { cli volume status gv0 -o json | jq -e 'length > 0 and all(.[]; .online and (.stale | not))'; }
well() { # WHAT
    wait_for 40 changes changes || { cli volume set gv0 user.n 1; tail -n 5 "$RUN"/*.log; fail "$1: no changes"; }
    wait_for 40 online freshly_online || { cli volume status gv0; tail -n 5 "$RUN"/*.log; fail "$1: not online"; }
    echo "$1" >/run/mnt/f && [ "$(cat /run/mnt/f)" = "$1" ] || fail "$1: the mount"
    fresh() { umount /run/new 2>/dev/null; mkdir -p /run/new && mount -t glusterfs 127.0.0.1:/gv0 /run/new && [ "$(cat /run/new/f)" = "$1" ]; }
    wait_for 40 mount fresh "$1" || { tail -n 5 "$RUN"/*.log; fail "$1: no new mount"; }
    umount /run/new
    say "$1: well"
}
again() { node_hold "$1"; node_release "$1"; }
# A daemon that is retrying may briefly have a file open on the mount.
uncover() { wait_for 20 umount umount "$1" || fail "umount $1"; }

store=/var/lib/gd2/store
identity=$store/identity.json

node_start
cli volume create gv0 replica 3 localhost:/run/bricks/b{1,2,3} force || fail create
cli volume start gv0 || fail start
mount -t glusterfs 127.0.0.1:/gv0 /run/mnt || fail mount
well "as it should be"

port_in_use() {
    mark; node_hold gd2-pmap
    python3 -c 'import socket, time; s = socket.create_server(("127.0.0.1", 24007)); time.sleep(3600)' & taker=$!
    wait_for 10 taken timeout 1 bash -c '</dev/tcp/127.0.0.1/24007' || fail "24007 is not taken"
    node_release gd2-pmap
    says gd2-pmap "24007 is already in use"
    reads && wait_for 20 changes changes || fail "others do not go on without gd2-pmap"
    kill $taker
    well "a port in use"
}

missing_etcd() {
    mark; node_hold gd2-etcd; again gd2-store
    wait_for 20 role test -s /var/lib/gd2/store/role.json || fail "gd2-store writes no role"
    mount --bind /dev/null /usr/bin/etcd
    node_release gd2-etcd
    says gd2-etcd "cannot run /usr/bin/etcd"
    reads || fail "no reads without etcd"
    uncover /usr/bin/etcd
    well "etcd missing"
}

missing_glusterfsd() {
    mark; mount --bind /dev/null /usr/sbin/glusterfsd
    kill -9 "$(pgrep -f 'run-bricks-b1' | head -1)"
    says gd2-brickd "/usr/sbin/glusterfsd"
    why() { cli volume status gv0 | grep -q "glusterfsd"; }
    wait_for 20 status why || fail "the status does not say why: $(cli volume status gv0)"
    wait_for 20 changes changes && echo x >/run/mnt/g || fail "others do not go on without glusterfsd"
    uncover /usr/sbin/glusterfsd
    # Retry manually, as an operator would after a failed start.
    wait_for 3 online freshly_online || cli volume start gv0 force || fail "start force"
    well "glusterfsd missing"
}

damaged_views() { # PROGRAM DAMAGE...
    local name=$1 damage view; shift
    for damage in "$@"; do
        mark; node_hold gd2-$name; view=/var/lib/gd2/$name/view
        case $damage in
        cut) truncate -s 200 $view ;;
        bent) printf X | dd of=$view bs=1 seek=150 conv=notrunc status=none ;;
        empty) : >$view ;;
        folder) rm $view && mkdir $view ;;
        esac
        node_release gd2-$name
        says gd2-$name "failed to read the store cache.*$view"
        [ $damage != folder ] || { says gd2-$name "failed to write the store cache.*$view"; rmdir $view; }
        written() { [ -f $view ] && [ "$(head -c 10 $view)" = gd2-view-1 ]; }
        wait_for 30 written written || fail "$view is not written anew"
    done
    well "a damaged view of gd2-$name"
}

read_only_disk() { # PROGRAM
    local name=$1 folder=/var/lib/gd2/$1 revision
    mark
    mount --bind $folder $folder && mount -o remount,ro,bind $folder || fail "read-only"
    again gd2-$name
    # Make a change that the daemon must write to disk.
    wait_for 20 changes changes || fail "no changes with a read-only disk under gd2-$name"
    says gd2-$name "Read-only file system"
    well "a read-only disk under gd2-$name"
    revision=$(jq -r .revision < <(tail -n +2 $folder/view))
    uncover $folder
    current() { base64 -w0 $folder/view >/dev/null; [ "$(jq -r .revision < <(tail -n +2 $folder/view))" -ge "$1" ]; }
    # The failed write is retried without another change.
    wait_for 30 current current $((revision + 1)) || fail "$folder/view stays old"
}

full_disk() { # PROGRAM
    local name=$1 folder=/var/lib/gd2/$1
    mark
    node_hold gd2-$name
    cp -a $folder /run/kept
    mount -t tmpfs -o size=64k,mode=0755 full $folder
    head -c 64K /dev/zero >$folder/filler 2>/dev/null
    node_release gd2-$name
    says gd2-$name "No space left on device"
    well "a full disk under gd2-$name"
    rm $folder/filler
    written() { [ -s $folder/view ]; }
    wait_for 30 written written || fail "$folder/view is not written when there is room"
    uncover $folder; rm -rf /run/kept
    again gd2-$name
    well "room again under gd2-$name"
}

read_only_store() {
    mark; mount --bind $store $store && mount -o remount,ro,bind $store || fail "read-only"
    again gd2-etcd; again gd2-store
    says gd2-etcd "Read-only file system"
    reads || fail "no reads with a read-only disk under the store"
    cli volume set gv0 user.n 1 --timeout 20 2>&1 | grep -q "store" || fail "a change does not say why it is refused"
    echo x >/run/mnt/g || fail "no I/O with a read-only disk under the store"
    uncover $store
    well "a read-only disk under the store"
}

full_store_disk() {
    local name
    mark; for name in gd2-etcd gd2-store; do node_hold $name; done
    mkdir /run/kept; mount -t tmpfs -o size=400m,mode=0755 full /run/kept
    cp -a $store/. /run/kept/ && mount --move /run/kept $store || fail "a small disk for the store"
    node_release gd2-store; node_release gd2-etcd
    wait_for 60 changes changes || fail "the store does not run on its small disk"
    cat /dev/zero >$store/filler 2>/dev/null
    # Ignore changes that are rejected for another reason.
    fill() { cli volume set gv0 user.n "$(head -c 60000 /dev/zero | tr '\0' x)$RANDOM" --timeout 5; ! changes && said gd2-etcd "no space left on device"; }
    wait_for 200 full fill || fail "a full disk takes changes for ever"
    reads || fail "no reads with a full disk under the store"
    echo x >/run/mnt/g || fail "no I/O with a full disk under the store"
    rm $store/filler
    well "a full disk under the store"
}

damaged_identity() {
    mark; node_hold gd2-store
    cp $identity /run/identity.json
    printf '{"schema":1,' >$identity
    node_release gd2-store
    says gd2-store "$identity is corrupt"
    reads || fail "no reads while gd2-store does not start"
    cat /run/identity.json >$identity
    well "a damaged identity"
    cmp $identity /run/identity.json || fail "the identity is another one"
}

unreadable_identity() {
    local wrong
    for wrong in "chmod 000" "chown nobody"; do
        mark; node_hold gd2-store
        chmod 600 $identity; $wrong $identity
        node_release gd2-store
        says gd2-store "cannot read $identity; restore its owner"
        reads || fail "no reads while gd2-store does not start"
        chown root $identity; chmod 644 $identity
        well "$wrong identity.json"
    done
}

bricks() { pgrep -f 'glusterfsd.*run-bricks' | sort; }
run_on() { # WHAT: bricks survive gd2-brickd's next check, which runs at least every 5 s
    sleep 8
    [ "$(bricks)" = "$ran" ] || fail "$1: bricks were ended"
    echo x >/run/mnt/g && reads || fail "$1: no I/O, or no reads"
}

lost_identity() {
    cp $identity /run/identity.json
    mark; node_hold gd2-store; rm $identity
    node_release gd2-store
    says gd2-store "$store/identity.json is missing, although this node was set up before (found $store/"
    run_on "a lost identity"
    cat /run/identity.json >$identity
    well "an identity that was put back"
}

damaged_role() {
    local name
    mark; for name in gd2-etcd gd2-store; do node_hold $name; done
    printf '{' >$store/role.json; printf junk >$store/place.json
    node_release gd2-etcd
    says gd2-etcd "corrupt file $store/role.json"
    node_release gd2-store
    says gd2-store "rewriting unreadable role file.*$store/role.json"
    says gd2-store "failed to read state file.*$store/place.json"
    well "a damaged role and place"
    mark; node_hold gd2-etcd; printf '{' >$store/role.json
    node_release gd2-etcd
    says gd2-store "rewriting unreadable role file"
    well "a role that is damaged while gd2-store runs"
}

lost_key() {
    mark; node_hold gd2-store; rm $store/pki/client-ca.key
    node_release gd2-store
    says gd2-store "restarting etcd to trust gd2-store"
    well "a lost key of the authority between gd2-store and etcd"
}

data() { echo "$store/$(jq -r .dataDirectory $store/member.json)"; }
tells() { { cli cluster status; cli volume set gv0 user.n 1 --timeout 2; } 2>&1 | grep -q -- "$1"; }
back() { cli cluster snapshot restore "$taken" --yes; }

snapshot_taken() { # sets $taken
    snapshot() { cli cluster snapshot save; }
    wait_for 20 snapshot snapshot || fail "no snapshot"
    listed() { taken=$(cli cluster snapshot list -o name | head -n 1) && [ -n "$taken" ]; }
    wait_for 20 snapshot listed || fail "no snapshot is listed"
    ran_once() { jq -e .hasRun $store/member.json && jq -e .hasRun $store/role.json && jq -e .hasStore $identity; }
    wait_for 20 ran ran_once || fail "that etcd has run is not known"
}

data_put_back() {
    local lost
    mark; node_hold gd2-etcd; lost=$(data); mv "$lost" $store/kept
    node_release gd2-etcd
    says gd2-etcd "its data is missing from $lost"
    says gd2-store "store data is missing"
    wait_for 20 status tells "its data is missing from" || { cli cluster status; fail "it is not said that the data is gone"; }
    run_on "lost data of etcd"
    again gd2-store
    wait_for 20 status tells "its data is missing from" || { cli cluster status; fail "after a restart it is not said that the data is gone"; }
    mv $store/kept "$lost"
    well "data of etcd that was put back"
}

lost_data() {
    local lost
    snapshot_taken
    mark; node_hold gd2-etcd; lost=$(data); rm -rf "$lost"
    node_release gd2-etcd
    says gd2-etcd "its data is missing from $lost"
    run_on "lost data of etcd, again"
    wait_for 20 restore back || { back; fail "the snapshot is not restored"; }
    well "a snapshot after the loss of etcd's data"
}

# Simulates state files from an older version: etcd starts with an empty store that belongs to no cluster.
empty_store() {
    local name
    snapshot_taken
    mark; for name in gd2-etcd gd2-store; do node_hold $name; done
    rm -rf "$(data)"
    jq 'del(.hasRun)' $store/member.json >/run/member.json && cat /run/member.json >$store/member.json
    rm -f $store/role.json
    node_release gd2-store; node_release gd2-etcd
    says gd2-store "no longer contains the configuration of cluster"
    wait_for 20 status tells "no longer contains the configuration of cluster" || { cli cluster status; fail "it is not said that the store is empty"; }
    run_on "an empty store"
    mark; again gd2-brickd; again gd2-store
    run_on "an empty store after restarts"
    wait_for 20 restore back || { back; fail "the snapshot is not restored over an empty store"; }
    well "a snapshot after an empty store"
}

idle_connections() {
    mark
    python3 -c 'import resource, socket, time
resource.setrlimit(resource.RLIMIT_NOFILE, (4096, 4096))
held = [socket.create_connection(("127.0.0.1", 24008)) for _ in range(2000)]
print("held", flush=True); time.sleep(3600)' >/run/idle & idle=$!
    held() { grep -q held /run/idle; }
    wait_for 40 held held || fail "2,000 connections do not come in"
    open_at_store() { ss -Htn state established '( sport = :24008 )' | wc -l; }
    few() { [ "$(open_at_store)" -le 300 ]; }
    none() { [ "$(open_at_store)" -le 5 ]; }
    wait_for 5 few few || fail "$(open_at_store) idle connections are kept"
    says gd2-store "connections refused"
    wait_for 20 none none || fail "$(open_at_store) connections without a handshake are kept"
    kill $idle
    well "idle connections to 24008"
}

FAULTS=${FAULTS:-"port_in_use missing_etcd missing_glusterfsd damaged_views:pmap:bent read_only_disk:brickd
    full_disk:brickd full_store_disk damaged_identity lost_identity lost_data"}
for fault in $FAULTS; do
    ran=$(bricks)
    [ "$(wc -l <<<"$ran")" = 3 ] || fail "not three bricks before $fault: $ran"
    # shellcheck disable=SC2086
    ${fault//:/ }
done
node_stop
umount $store 2>/dev/null
say "done"
