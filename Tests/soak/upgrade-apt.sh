# The cluster with every feature is built with the packages of 388ab1b4, and upgraded with apt, node by node, while its clients write.
# With arguments, the script runs only that function, on hosts that KEEP=1 has left (docs/internals/testing.md).
# Runs alone, because the cluster keeps two cores busy.
# Needs up to 7200 s.
. Tests/hosts/library
. Tests/hosts/everything
COMMIT=388ab1b4
# That release has no `apply`, and its NFS clients do not survive the graph changes of the setup.
SETUP=(packages hosts tls volumes quota geo_site geo_session exports docker csi backup_target schedules repair writers first_backup)

install_packages() { # HOST old|new
    local names=gd2
    [ "$1" != h1 ] || names+=' gd2-docker gd2-csi'
    cp -al "$LABDIR/$2" "$LABDIR/$1/data/" || fail "cannot copy the packages"
    HOST=$1 check "apt fails" "apt-get install -y --no-install-recommends $(printf "/data/$2/%s_*.deb " $names) </dev/null >/dev/null"
}
setup_packages() {
    local programs
    mkdir -p "$STATE"
    programs=$(Tests/released $COMMIT) &&
        git clone -q --shared --no-checkout . "$LABDIR/source" && git -C "$LABDIR/source" checkout -q $COMMIT &&
        COMPRESSION=none "$LABDIR/source/packaging/make-deb" "$programs" "$LABDIR/old" &&
        COMPRESSION=none packaging/make-deb "$BIN" "$LABDIR/new"
}
setup_hosts() {
    local host
    touch "$LABDIR/bare"
    boot_hosts
    for host in $NODES h4; do install_packages "$host" old; done
    cluster_start 4
    cluster_join h2; cluster_join h3; cluster_wait h1 3; settle $NODES
}
require_tls() { gd2 network create back --subnet "$NET.0/24" --tls required; }
setup_volumes() {
    local host volume
    for host in $NODES; do gd2 device add "$host" /data/disk; done
    for volume in main pool; do
        remember $volume $volume
        gd2 volume create $volume --size 300M replica 3
        gd2 volume set $volume cluster.heal-timeout 10
    done
    gd2 volume set main changelog.rollover-time 5 auth.allow "$NET.0/24"
    gd2 volume create restored h1:/data/restored force
    for volume in main pool restored; do start_volume $volume; done
}
setup_quota() {
    gd2 volume quota main enable
    create_files
    gd2 volume quota main limit-usage /fuse 100MB
}
# That release hides the nodes' TLS certificate from NFS-Ganesha.
DROP_IN=/etc/systemd/system/gluster-gateway-nfs@.service.d
allow_certificate() {
    local HOST
    for HOST in $NODES; do
        check drop-in "mkdir $DROP_IN && printf '[Service]\nInaccessiblePaths=\n' >$DROP_IN/tls.conf && systemctl daemon-reload"
    done
}
setup_exports() {
    allow_certificate
    gd2 gateway create office --address "$VIP/24" --nodes h1,h2,h3
    gd2 smb-user create ann <<<secret
    remember smb-password secret
    gd2 export create main --gateway office --nfs --name files --clients "$NET.4,$NET.9"
    gd2 export create main/smb --gateway office --smb --name share
    all_ready
}
setup_backup_target() {
    check credentials 'echo RESTIC_PASSWORD=everything >/data/credentials'
    gd2 backup target add disk /data/backups --credentials /data/credentials --allow-root-dir
}
setup_schedules() {
    local later; later=$(date -ud '12 hours' +%H:%M)
    gd2 snapshot schedule set regular main --every 1d --at "$later" --keep 2
    gd2 backup schedule main --target disk --every 1d --at "$later" --drill-every never
}
setup_repair() { gd2 repair enable --after 30m; }

# The rest follows docs/operators/upgrade.md.

upgrade_node() { # HOST
    local bricks
    say "upgrading $1"
    bricks=$(on "$1" pgrep -x glusterfsd) || fail "$1 runs no brick"
    HOST=$1 check drop-in "rm -rf $DROP_IN"
    install_packages "$1" new
    settle $NODES h4
    check_writers; check_vm
    equal "the bricks of $1" "$bricks" "$(on "$1" pgrep -x glusterfsd)"
}
restart_gateways() {
    local host
    for host in $NODES; do
        say "restarting the gateway on $host"
        # An SMB session does not survive the loss of its server.
        outage_begin smb
        HOST=$host check restart "systemctl restart 'gluster-gateway@*'"
        all_ready
        outage_end smb
        check_writers; check_vm
    done
}
finish_upgrade() {
    local command key
    gd2 export set files --reserved-port
    shows 'any(.findings[]; .code == "TIMEOUTS_SHORT")' doctor
    while read -r command; do
        check "the advice fails" "$command --yes" </dev/null
    done < <(query '.findings[] | select(.code == "TIMEOUTS_SHORT").command' doctor)
    key=$(cluster_cli geo-replication key main -o name) || fail "cannot read the key"
    HOST=h4 gd2 geo-replication accept copy "$key"
    check gd2-csi 'systemctl restart gd2-csi'
    wait_for 30 csi Probe || fail "gd2-csi does not start"
    gd2 wait cluster --for healthy --timeout $((50 * PATIENCE))
}
upgrade_cluster() {
    local host
    gd2 cluster snapshot save
    for host in h2 h1 h3 h4; do upgrade_node $host; done
    restart_gateways
    finish_upgrade
}
check_upgrade() {
    # This restores the old release's backup.
    check_cluster
    back_up; check_backup
    setup_dump
}
[ $# = 0 ] || { "$@"; exit; }

setup_cluster
upgrade_cluster
check_upgrade
