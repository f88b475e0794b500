# Linux's own NFS and SMB clients keep their locks and see no error during changes and faults of a gateway's volume.
# CASES selects the functions case_NAME. `Tests/debian13 Tests/hosts/run` runs the script with Ganesha 6.
# everything.sh covers TLS between nodes.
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

! short || : "${CASES:=^(programs|options)$}"
cases=$(sed -n 's/^case_\(\w*\)().*/\1/p' "$0" | grep -E "${CASES:-.}") || fail "no case matches ${CASES:-}"
gateway_cluster
gd2 gateway create office --address "$VIP/24" --nodes h1,h2,h3
gd2 export create gv0 --gateway office --nfs --clients "$NET.0/24"
gd2 export create gv0/projects --gateway office --smb
gd2 smb-user create ann <<<secret
all_ready
kernel_start
mount_nfs nfs gv0
for case in $cases; do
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
done
say "done"
