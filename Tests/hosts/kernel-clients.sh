# Linux's own NFS and SMB clients keep their locks and see no error during changes and faults of a gateway's volume.
# CASES selects the functions case_NAME. `Tests/debian13 Tests/hosts/run` runs the script with Ganesha 6.
# With arguments, it runs only that function, on hosts that KEEP=1 has left. everything.sh covers TLS between nodes.
# Runs alone, because the gateway has its default lease.
# Needs up to 5400 s.
. Tests/hosts/library
. Tests/hosts/gateways
. Tests/hosts/kernel/library
export LIMIT_ON=60

each() { local host; for host in $NODES; do on "$host" "$@" || fail "$* on $host"; done; }
standby() { xargs -n 1 <<<"$NODES" | grep -vxm 1 "$(active)"; }
ganesha_pids() { each systemctl show -P MainPID gluster-gateway-nfs@office; }
progress() { lockers_progress $lockers; }
# SMB has no way to make a client wait for a volume.
without_smb() { lockers_stop smb; lockers=nfs; }

case_programs() {
    local pids directory
    pids=$(ganesha_pids)
    kernel install -d -o 65534 /run/nfs/home || fail "cannot create a directory"
    # Over SMB, SQLite needs nobrl.
    mount_smb home projects nobrl,uid=65534
    for directory in /run/nfs/home /run/home; do
        kernel setpriv --reuid 65534 --regid 65534 --clear-groups /run/programs $directory/work || kernel_fail "a program fails in $directory"
    done
    kernel umount /run/home || fail umount
    equal "Ganesha's processes" "$pids" "$(ganesha_pids)"
}

# Changes

case_options() {
    local option
    # All but the first change the client's graph.
    for option in 'cluster.heal-timeout 10' 'performance.quick-read off' 'performance.quick-read on'; do
        gd2 volume set gv0 $option
        settle $NODES; progress
    done
    # A change of a share disconnects its clients.
    without_smb
    gd2 export set projects --previous-versions
}
case_add_brick() {
    gd2 volume add-brick gv0 h{1,2,3}:/data/disk/more force
    settle $NODES; progress
    gd2 volume rebalance gv0 start force
    gd2 volume rebalance gv0 wait
}
case_replace_brick() { gd2 volume replace-brick gv0 h3:/data/disk/{gv0,new} force; }
case_rollout() {
    each sh -c "echo '#!/bin/sh' >/etc/gd2/upgrade-glusterfs && chmod +x /etc/gd2/upgrade-glusterfs"
    gd2 rollout start
    LIMIT_ON=150 gd2 rollout status --wait --timeout 600
}
case_move() { gd2 gateway move office "$(standby)"; }

while_stopped() { # COMMAND...
    local count
    without_smb
    gd2 volume stop gv0
    count=$(locker_count nfs)
    "$@" || fail "$* while the volume is stopped"
    sleep 20
    equal "writes to a stopped volume" "$count" "$(locker_count nfs)"
    gd2 volume start gv0
}
case_stop() { while_stopped true; }
case_stop_one() {
    gd2 volume create gv1 replica 3 h{1,2,3}:/data/disk/gv1 force
    gd2 volume start gv1
    gd2 export create gv1/other --gateway office --nfs --clients "$NET.4"
    while_stopped wait_for 30 on h4 nfs-ls "nfs://$VIP/other?version=4"
    progress
    gd2 export delete other
    gd2 volume stop gv1
    gd2 volume delete gv1
}

# Faults. Each `sleep` is the duration of one.

case_power() {
    local old
    old=$(active)
    power_off "$old"; progress; power_on "$old"
}
# A brick that returns must accept writes to a file that has been open since its creation.
case_reopen() {
    local HOST
    HOST=$(standby)
    check "cannot kill the bricks" 'truncate -s 0 /var/log/glusterfs/bricks/*.log && pkill -KILL -x glusterfsd'
    progress
    healed; progress
    omits 'write failed.*Bad file descriptor' run 'cat /var/log/glusterfs/bricks/*.log'
}
case_without_links() { each systemctl stop gd2-links; case_power; each systemctl start gd2-links; }
under_load() { # COMMAND...
    local name
    for name in nfs smb; do locker_start "$name-load" flood "/run/$name/load"; done
    "$@"
    lockers_progress {nfs,smb}-load
    lockers_stop {nfs,smb}-load
}
pause_bricks() { each pkill -STOP -x glusterfsd; sleep 20; each pkill -CONT -x glusterfsd; }
case_paused_bricks() { under_load pause_bricks; }
# The active node's link also carries the traffic to the bricks.
bad_links() { local host; for host in h9 "$(active)"; do impair "$host" "$@"; sleep 30; progress; unimpair "$host"; done; }
case_loss() { under_load bad_links 2 0; }
case_delay() { under_load bad_links 0 100; }
# The new node copies the records of the clients on shared storage, which has a brick on the slow node.
case_slow_move() {
    local next slow
    without_smb
    next=$(standby)
    slow=$(xargs -n 1 <<<"$NODES" | grep -vx -e "$(active)" -e "$next")
    impair "$slow" 0 100
    cluster_cli --yes gateway move office "$next"
    wait_for 90 on "$next" jq -e '.state == "active"' /run/gluster-gateway/office/status.json || fail "$next does not take over"
    progress
    unimpair "$slow"
}
case_cable() { cable out; sleep 15; cable in; }
case_away() { cable out; sleep 40; cable in; }
case_partition() {
    without_smb
    each iptables -A INPUT -i eth0 -s "$NET.0/30" -j DROP
    sleep 10
    each iptables -F INPUT
}
# Only gv0 loses its quorum, so the gateway keeps its lease.
case_quorum() {
    local host port ports
    without_smb
    for host in h2 h3; do
        ports=$(cluster_cli volume status gv0 -o json | jq -er ".[] | select(.info.host | endswith(\"${host#h}\")).port") || fail "$host has no brick"
        for port in $ports; do on $host iptables -A INPUT -p tcp --dport "$port" -j REJECT --reject-with tcp-reset || fail iptables; done
    done
    sleep 30
    each iptables -F INPUT
}

# dd would also report an error of close, which hides a false success of fsync.
case_quota() {
    kernel mkdir /run/nfs/limited || fail mkdir
    gd2 volume quota gv0 enable
    gd2 volume set gv0 features.soft-timeout 0
    gd2 volume set gv0 features.hard-timeout 0
    gd2 volume quota gv0 limit-usage /limited 4MB
    settle $NODES; progress
    kernel python3 -c 'if True:
        import errno, os, sys
        file, size = os.open("/run/nfs/limited/file", os.O_WRONLY | os.O_CREAT), 0
        try:
            while size < 64 << 20:
                written = os.write(file, b"x" * (2 << 20))
                os.fsync(file)
                size += written
        except OSError as error:
            print(size)
            sys.exit(0 if error.errno == errno.EDQUOT else error)
        sys.exit(1)' >"$KERNEL/synced" || kernel_fail "the quota's error does not reach the program"
    # Each brick enforces the limit on its own, so one copy can miss the last write.
    check "synced data is lost" "mount -t glusterfs h1:/gv0 /mnt &&
        tr '\\0' x </dev/zero | cmp -n $(<"$KERNEL/synced") - /mnt/limited/file && umount /mnt"
    gd2 volume quota gv0 disable
}

restart_ganesha() { # HOST
    local host=$1 pid
    pid=$(on "$host" systemctl show -P MainPID gluster-gateway-nfs@office)
    on "$host" systemctl kill -s KILL gluster-gateway-nfs@office || fail "cannot kill Ganesha"
    wait_for 30 on "$host" sh -c "ss -Hltnp sport = 2049 | grep ganesha | grep -qv pid=$pid," || fail "Ganesha does not restart"
}
# The client misses two of three grace periods.
case_restarts() {
    local host
    host=$(active)
    cable out
    for _ in 1 2 3; do restart_ganesha "$host"; done
    cable in
}

# A dispersed volume loses its quorum with writes in flight, and gv0 keeps working.
# One rule cuts both bricks. If they fail in turn, GlusterFS can leave the file unreadable (exports.md).
case_dispersed() {
    local ports
    gd2 volume create ec disperse 3 redundancy 1 h{1,2,3}:/data/disk/ec force
    gd2 volume start ec
    gd2 export create ec --gateway office --nfs --clients "$NET.0/24"
    all_ready
    mount_nfs ec ec
    locker_start ec append /run/ec/blocks 0
    ports=$(cluster_cli volume status ec -o json | jq -er '.[1:] | map(.port) | join(",")') || fail "ec has no bricks"
    on "$(active)" iptables -A OUTPUT -p tcp -m multiport --dports "$ports" -j REJECT --reject-with tcp-reset || fail iptables
    sleep 10; progress
    each iptables -F OUTPUT
    lockers_progress ec; lockers_stop ec
    locker_verify ec ec blocks
    kernel umount /run/ec || fail umount
    gd2 export delete ec
    gd2 volume stop ec
    gd2 volume delete ec
}

# The client starts to reclaim while the export is held.
case_held_move() {
    gd2 volume create gv2 replica 3 h{1,2,3}:/data/disk/gv2 force
    gd2 volume start gv2
    gd2 export create gv2 --gateway office --nfs --clients "$NET.4"
    without_smb
    gd2 volume stop gv0
    settle $NODES; all_ready
    case_move
    sleep 16
    gd2 volume start gv0
    progress
    gd2 export delete gv2
    gd2 volume stop gv2
    gd2 volume delete gv2
}

# Only the active node loses a set of bricks, so the address must move. The case needs add_brick's second set.
case_lost_set() {
    local host port ports
    without_smb
    host=$(active)
    ports=$(cluster_cli volume status gv0 -o json | jq -er '.[] | select(.info.path | endswith("more")).port') || fail "no second set"
    for port in $ports; do on "$host" iptables -A OUTPUT -p tcp --dport "$port" -j REJECT --reject-with tcp-reset || fail iptables; done
    wait_for 90 no_match "$host" holders || fail "the address stays on $host"
    progress
    on "$host" iptables -F OUTPUT
}

setup_cluster() {
    gateway_cluster
    gd2 gateway create office --address "$VIP/24" --nodes h1,h2,h3
    gd2 export create gv0 --gateway office --nfs --clients "$NET.0/24"
    gd2 export create gv0/projects --gateway office --smb
    gd2 smb-user create ann <<<secret
    all_ready
    kernel_start
    mount_nfs nfs gv0
}
run_case() {
    local case=$1 name
    say "case_$case"
    mount_smb smb projects
    lockers='nfs smb'
    for name in $lockers; do locker_start "$name" append "/run/$name/$case" 0.1; done
    "case_$case" || fail "case_$case"
    settle $NODES; all_ready; progress
    client test-lock "$VIP" gv0 "$case" || kernel_fail "the NFS lock is lost"
    if [[ $lockers = *smb ]]; then
        mount_smb rival projects
        kernel /run/client.py is-locked "/run/rival/$case" && kernel umount /run/rival || kernel_fail "the SMB lock is lost"
    fi
    lockers_stop $lockers
    for name in $lockers; do echo "longest write over $name: $(longest_write "$name") s"; done
    kernel umount /run/smb || fail umount
    healed
    locker_verify nfs gv0 "$case"; locker_verify smb gv0 "projects/$case"
}
[ $# = 0 ] || { "$@"; exit; }

! short || : "${CASES:=^(programs|options)$}"
cases=$(sed -n 's/^case_\(\w*\)().*/\1/p' "$0" | grep -E "${CASES:-.}") || fail "no case matches ${CASES:-}"
setup_cluster
for case in $cases; do run_case "$case"; done
say "done"
