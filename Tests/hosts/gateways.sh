# NFS and SMB gateways under the shipped units: access rules, and failovers that lose no acknowledged write and never leave
# two nodes with the address. CASES selects the cases after the setup. Tests/bench/gateway.sh checks the failover times.
. Tests/hosts/library
. Tests/hosts/gateways
wanted() { [[ $1 =~ ${CASES:-.} ]] && say "$1"; }
long() { { ! short || [ -n "${CASES:-}" ]; } && wanted "$1"; }
url() { echo "nfs://$VIP/$1?version=4"; }
nfs_put() { on h4 nfs-cp /etc/hostname "$(url "$1")"; }
smb() { on h4 smbclient -A /data/ann "//$VIP/$1" -c "$2"; }
guest() { on h4 smbclient -N "//$VIP/$1" -c "$2"; }
lines() { wc -l <"$DATA/$1"; }
has_more() { [ "$(lines "$1")" -gt "$2" ]; }
progress() { local file; for file; do wait_for 60 has_more "$file" "$(lines "$file")" || fail "$file makes no progress"; done; }
writers_start() { client_start "$1.nfs" write-nfs "$VIP" gv0 "$1"; client_start "$1.smb" write-smb "$VIP" projects "$1"; progress "$1".{nfs,smb}; }
writers_verify() { # NAME [COMMAND...]: the command runs between the last write and the first read
    progress "$1".{nfs,smb}
    on h4 systemctl stop "client-$1".{nfs,smb}.service || fail "a writer has exited"
    "${@:2}"
    client verify "$VIP" gv0 projects "$1" || fail "an acknowledged write is lost"
}
has_left() { is_held "$VIP" && [ "$(holders)" != "$1" ]; }
moves_from() { wait_for 60 has_left "$1" || fail "the address does not leave $1, or reaches no other host"; }
other() { local host; for host in $NODES; do [[ " $* " == *" $host "* ]] || { echo "$host"; return; }; done; }
each() { local host; for host in $NODES; do [ -z "$(boot pid "$host")" ] || on "$host" "$@" || fail "$* on $host"; done; }
# Opens an SMB connection that lists the share until it fails.
connect() {
    on h4 systemd-run -q --collect --unit "client-$1" -p "StandardOutput=truncate:/data/$1" \
        sh -c "while echo ls; do sleep 0.3; done | stdbuf -oL smbclient -A ${3:-/data/ann} //$VIP/$2 2>&1"
    wait_for 30 grep -q 'blocks available' "$DATA/$1" || fail "cannot connect to $2"
}
is_cut() { wait_for 30 grep -q NT_STATUS "$DATA/$1"; }
# COUNT: waits until this many exports are paused on every node.
all_paused() { local host; for host in $NODES; do wait_for 60 has_paused "$host" "$1" || fail "$host does not have $1 paused exports"; done; all_ready; }
has_paused() { on "$1" jq -e ".paused | length == $2" /run/gluster-gateway/office/status.json; }
server_pids() { on "$(active)" systemctl show -P MainPID gluster-gateway{,-nfs,-smb}@office; }
# Sampling takes time, so the address must be on the same two hosts twice.
watch_start() {
    while sleep 0.2; do
        seen=$(holders); [ "$(wc -w <<<"$seen")" -lt 2 ] || [ "$seen" != "$(holders)" ] || echo $seen
    done >"$LABDIR/doubled" &
    watcher=$!
}
watch_stop() { kill "$watcher"; watcher=; [ ! -s "$LABDIR/doubled" ] || fail "two hosts had the address: $(head -n 1 "$LABDIR/doubled")"; }
watcher=''
at_exit '[ -z "$watcher" ] || kill "$watcher"'

feature Exports
gateway_cluster
# The gate runs on busy machines, where the default lease can expire without a fault.
! short || each sh -c 'd=/etc/systemd/system/gluster-gateway@.service.d; mkdir $d && printf "[Service]\nEnvironment=LEASE_SECONDS=14\n" >$d/lease.conf'
# libnfs never reclaims, so every grace period lasts to its end. kernel-clients.sh runs with the shipped times.
each sh -c 'd=/etc/systemd/system/gluster-gateway-nfs@.service.d; mkdir $d && printf "%s\n" [Service] "$0" >$d/grace.conf' \
    'ExecStartPre=sed -i -e /Lease_Lifetime/s/90/20/ -e /Grace_Period/s/90/30/ /run/gluster-gateway/%i/private/ganesha.conf'
create=(gateway create office --address "$VIP/24" --nodes "h1,h2,h3")
if long refusals; then
    HOST=h3 check hide 'mv /usr/sbin/keepalived{,.away}'
    refused "on h3, install keepalived" cluster_cli --yes "${create[@]}"
    HOST=h3 check restore 'mv /usr/sbin/keepalived{.away,}'
    refused "already in use" cluster_cli --yes gateway create office --address "$NET.4/24" --nodes h1,h2
    refused "no address in 10.9.0.0/24" cluster_cli --yes gateway create office --address 10.9.0.1/24 --nodes h1,h2
    exits 3 "gluster_shared_storage would be created" cluster_cli --yes "${create[@]}" --dry-run
    check "a refusal created something" '[ "$(glustercli volume list -o name)" = gv0 ] && [ ! -e /var/lib/gd2/brickd/gateways ]'
    check "no advice for nfs-ganesha" '/usr/lib/gd2/gluster nfs-ganesha enable 2>&1 | grep "glustercli gateway create"'
    check "no advice for ganesha.enable" '/usr/lib/gd2/gluster volume set gv0 ganesha.enable on 2>&1 | grep "export create gv0"'
fi
gd2 "${create[@]}"
gd2 export create gv0 --gateway office --nfs --clients "$NET.0/24"
prints "volume set gv0 auth.allow none" cluster_cli --yes export create gv0/projects --gateway office --smb --name projects
# Every case then proves that gateways can use a closed volume.
gd2 volume set gv0 auth.allow none
printf '%s\r\n' "$PASSWORD" | gd2 smb-user create Ann || exit 1
nfs_put gv0/locked && smb projects 'put /etc/hostname first' || fail "the first commands give no working exports"

if wanted clients; then
    gd2 export create gv0/private --gateway office --nfs --smb --clients "$NET.4"
    nfs_put private/file && smb private ls >/dev/null || fail "a listed client is rejected"
    client throughput "$VIP" private file 2 >/dev/null || fail "large transfers fail"
    on h2 nfs-ls "$(url gv0)" >/dev/null || fail "h2 is no client at all"
    not on h2 nfs-ls "$(url private)" || fail "NFS admits a client outside the list"
    cp "$DATA/ann" "$LABDIR/h2/data"
    not on h2 smbclient -A /data/ann "//$VIP/private" -c ls || fail "SMB admits a client outside the list"
    # Ganesha 6.5 crashes here without packaging/ganesha.
    nfs_put private/old && client remove "$VIP" private old || fail "cannot delete a file"
    unprivileged() { on h4 setpriv --reuid 65534 nfs-ls "$(url private)&uid=0"; }
    not unprivileged || fail "NFS admits a client without a reserved port"
    gd2 export set private --no-reserved-port
    unprivileged >/dev/null || fail "--no-reserved-port has no effect"
    gd2 export delete private
    not on h4 nfs-ls "$(url private)" && not smb private ls || fail "a deleted export is reachable"
fi

if wanted pause-one; then
    gd2 volume create gv1 replica 3 h{1,2,3}:/data/disk/gv1 force
    gd2 volume start gv1
    gd2 export create gv1/docs --gateway office --smb
    gd2 export set docs --nfs --clients "$NET.4"
    smb docs 'put /etc/hostname file' || fail put
    gd2 snapshot create before gv1
    smb docs 'put /etc/passwd file' && handle=$(client print-handle "$VIP" docs file) || fail "the added protocol does not work"
    # Ganesha restarts when an export resumes.
    steady_pids() { on "$(active)" systemctl show -P MainPID gluster-gateway{,-smb}@office; }
    pids=$(steady_pids)
    connect bystander projects
    gd2 volume rename gv1 gv2
    client read-handle "$VIP" "$handle" | grep ^root: || fail "a rename breaks the export"
    gd2 volume stop gv2
    all_paused 1
    check "the pause is not shown" 'glustercli export list | grep "gv2/docs.*paused" && glustercli gateway show office | grep "docs is paused"'
    # During a reload, Ganesha 6 asks new clients to retry (FSAL_PSEUDO/handle.c, `lookup`), which libnfs does not do.
    is_answered() { answer=$(on h4 nfs-ls "$(url gv0)" 2>&1); status=$?; [[ $answer != *NFS4ERR_DELAY* ]]; }
    not smb docs ls && wait_for 30 is_answered && [ "$status" = 0 ] || fail "the wrong exports are paused"
    wait_for 40 no_finding 'GATEWAY_\|EXPORT_' || fail "doctor reports a pause: $(finding_codes)"
    gd2 export set docs --read-only
    gd2 snapshot restore before
    gd2 volume start gv2
    all_paused 0
    [ "$(client read-handle "$VIP" "$handle")" = h4 ] || fail "the file handle does not return the restored file"
    [ "$(smb docs 'get file -' 2>/dev/null)" = h4 ] && not smb docs 'put /etc/hostname more' || fail "the share has old files or options"
    gd2 volume stop gv2
    for snapshot in $(on h1 glustercli snapshot list -o name); do gd2 snapshot delete "$snapshot"; done
    refused "export docs" cluster_cli --yes volume delete gv2
    gd2 export delete docs
    gd2 volume delete gv2
    progress bystander
    ! grep NT_STATUS "$DATA/bystander" && [ "$pids" = "$(steady_pids)" ] || fail "a pause interrupted another volume's export"
    on h4 systemctl stop client-bystander
fi

if long late-graph; then
    gd2 volume create gv3 replica 3 h{1,2,3}:/data/disk/gv3 force
    gd2 volume start gv3
    gd2 export create gv3 --gateway office --nfs --clients "$NET.4"
    # An earlier case may have started a grace period, which libnfs does not wait for.
    accepts_files() { nfs_put "gv3/$SRANDOM"; }
    wait_for 60 accepts_files || fail put
    # The graph of the first change waits for a frozen brick, which the second change removes.
    frozen=$(other "$(active)")
    on "$frozen" pkill -STOP -f -- '--brick-name /data/disk/gv3 ' || fail "cannot freeze the brick"
    graphs() { on "$(active)" grep -oP "\d+(?=-gv3-client-\d: $1)" /var/log/glusterfs/gateway-office.gfapi.log | sort -nu; }
    has_graphs() { [ "$(graphs "$2" | wc -l)" -ge "$1" ]; }
    gd2 volume set gv3 performance.read-ahead on
    wait_for 30 has_graphs 2 Connected || fail "the option causes no new graph"
    gd2 volume remove-brick gv3 replica 2 "$frozen:/data/disk/gv3" force
    has_switched() { accepts_files && has_graphs 2 "current graph is no longer active"; }
    wait_for 60 has_switched || fail "two graphs are still connected"
    graphs "current graph is no longer active" | not grep -x "$(graphs Connected | tail -n 1)" || fail "Ganesha has returned to an older graph"
    gd2 export delete gv3
    gd2 volume stop gv3
fi

if long pause-all; then
    # Like a hard mount, this client waits for a missing server, and fails at any NFS error.
    client_start lock hold-lock "$VIP" gv0 locked 2
    wait_for 60 grep -q locked "$DATA/lock" || fail "NFS 4.2 cannot lock"
    gd2 volume stop gv0
    all_paused 2
    gd2 gateway move office "$(other "$(active)")"
    each systemctl restart gluster-gateway@office
    all_paused 2
    gd2 volume start gv0
    all_paused 0
    wait_for 60 grep -q reclaimed "$DATA/lock" && client is-locked "$VIP" gv0 locked || fail "the lock does not survive the pause"
    smb projects 'get first -' >/dev/null || fail "the share does not resume"
    on h4 systemctl stop client-lock || fail "the lock's client has failed"
fi

if long access; then
    client_start lock hold-lock "$VIP" gv0 locked 1
    wait_for 30 grep -q locked "$DATA/lock" || fail "NFS 4.1 cannot lock"
    connect steady projects

    odd='a "b\ ;}#%U é'
    gd2 export create "gv0/$odd" --gateway office --nfs --smb --name odd --clients "$NET.0/24"
    nfs_put odd/nfs && smb odd 'put /etc/hostname smb' && on h2 test -f "/data/disk/gv0/$odd/nfs" -a -f "/data/disk/gv0/$odd/smb" || fail "a path is not text"
    not guest odd ls || fail "a guest is admitted"
    gd2 export set odd --guest --root-squash
    guest odd 'put /etc/hostname guest' || fail "a guest is rejected"
    not nfs_put odd/root || fail "root is not squashed"
    gd2 export set odd --read-only --no-root-squash --no-guest
    not nfs_put odd/more && not smb odd 'put /etc/hostname more' && on h4 nfs-cat "$(url odd/smb)" || fail "the export is not read-only"
    connect narrowed odd
    gd2 export set odd --clients "$NET.9"
    is_cut narrowed && not on h4 nfs-ls "$(url odd)" || fail "a client keeps its access"
    gd2 export set odd --clients 0.0.0.0/0 --users ann
    on h4 nfs-ls "$(url odd)" >/dev/null && smb odd ls >/dev/null || fail "0.0.0.0/0 admits no client"

    echo other | gd2 smb-user create bob || exit 1
    printf 'username=bob\npassword=other\n' >"$DATA/bob"
    not on h4 smbclient -A /data/bob "//$VIP/odd" -c ls || fail "an unlisted user is admitted"
    connect changed projects /data/bob
    echo changed | gd2 smb-user password bob || exit 1
    is_cut changed && not on h4 smbclient -A /data/bob "//$VIP/projects" -c ls || fail "the old password works"
    gd2 smb-user delete bob

    check "replace the directory with a link" "mount -t glusterfs h1:/gv0 /mnt && cd /mnt && mv '$odd' moved && ln -s /etc '$odd'; cd / && umount /mnt"
    await "doctor misses the export" 'glustercli doctor | grep EXPORT_FAILED'
    not smb odd 'get hostname -' || fail "a share follows a link out of the volume"
    gd2 export delete odd

    gd2 export create gv0/swapped --gateway office --nfs --smb --clients "$NET.4"
    check "replace the directory" "mount -t glusterfs h1:/gv0 /mnt && mv /mnt/swapped{,.old} && mkdir /mnt/swapped; umount /mnt"
    await "doctor misses the new directory" 'glustercli doctor | grep "directory was replaced"'
    not smb swapped ls || fail "SMB and NFS serve different directories"
    gd2 export delete swapped

    each sh -c 'mkdir -p /etc/gd2/gateways && echo "server string = Kept by gd2" >/etc/gd2/gateways/office.smb.conf'
    gd2 export create gv0/more --gateway office --smb
    on h4 smbclient -A /data/ann -L "$VIP" | grep "Kept by gd2" || fail "the administrator's settings are not used"
    gd2 export delete more
    progress steady
    ! grep NT_STATUS "$DATA/steady" && [ "$(cat "$DATA/lock")" = locked ] && on h4 systemctl -q is-active client-lock || fail "a change interrupted another export"
    on h4 systemctl stop 'client-*'
fi

if long office; then
    refused NT_STATUS_LOGON_FAILURE on h4 smbclient -U unknown%x -L "$VIP"
    check "create a team's directory" 'mount -t glusterfs h1:/gv0 /mnt && install -d -g 3002 -m 2770 /mnt/projects/team && umount /mnt'
    gd2 smb-user set ann --groups 3001,3002
    smb projects 'put /etc/hostname team/member' || fail "a member of the group cannot write"
    connect member projects
    gd2 smb-user set ann --groups none
    is_cut member && not smb projects 'put /etc/hostname team/former' || fail "a former member keeps its access"
    owner() { on h4 smbcacls -A /data/ann --numeric "//$VIP/projects" first | grep '^OWNER:S-1-5-21-'; }
    sid=$(owner) || fail "a file's owner has no SID"
    gd2 gateway move office "$(other "$(active)")"
    [ "$(owner)" = "$sid" ] || fail "a user's SID differs between nodes"
    all_ready
fi

if long migration-lock; then
    # A rebalance takes the same lock at the end of a file's migration, but too briefly for a test.
    with_lock='import fcntl, subprocess, sys
with open(sys.argv[1], "r+") as file:
    fcntl.lockf(file, fcntl.LOCK_EX)
    sys.exit(subprocess.call(sys.argv[2:]))'
    cp "$DATA/ann" "$LABDIR/h1/data"
    smb projects 'put /etc/hostname migrating' && on h1 mount -t glusterfs h1:/gv0 /mnt || fail "cannot prepare the file"
    for request in 'get migrating /dev/null' 'put /etc/hostname migrating'; do
        on h1 python3 -c "$with_lock" /mnt/projects/migrating smbclient -A /data/ann "//$VIP/projects" -c "$request" ||
            fail "a migration's lock fails the request: $request"
    done
    on h1 umount /mnt || fail umount
fi

if long product; then
    exits 3 "export projects would pause" cluster_cli --yes volume stop gv0 --dry-run
    refused "gateway office stores its state" cluster_cli --yes volume set all cluster.enable-shared-storage disable --dry-run
    refused "gateway office stores its state" cluster_cli --yes volume stop gluster_shared_storage
    refused "it serves exports" cluster_cli --yes gateway delete office
    gd2 gateway move office h1
    on h3 systemctl mask -q --now --runtime gluster-gateway-smb@office
    HOST=h3 check listen 'systemd-run -q --unit other python3 -m http.server -d /var/empty 445'
    HOST=h3 await "the port is not open" 'ss -Hltn | grep -F 0.0.0.0:445'
    refused "on h3, another service is listening on port 445" cluster_cli --yes export create gv0/busy --gateway office --smb
    HOST=h3 check restore 'systemctl stop other && systemctl unmask -q --runtime gluster-gateway-smb@office'
    all_ready
    hash=$(on h1 sh -c 'grep ^ann: /run/gluster-gateway/office/private/smbpasswd | cut -d: -f4')
    [ ${#hash} = 32 ] || fail "ann has no hash"
    each sh -c "! { journalctl; cat /var/log/glusterfs/*.log; glustercli history -o json; glustercli events -o json; glustercli smb-user list -o json
        cat /proc/[0-9]*/cmdline | tr '\0' ' ' | sed 's/[!] {.*//'; } 2>&1 | grep -aiE 's3c[r]et|${hash:0:8}[${hash:8:1}]${hash:9}'"
    await "no events" 'glustercli events --since 1h -o name | sort -u | grep -cE "^(gateway.(created|active)|export.created|smb-user.created)$" | grep -x 4'
    for metric in 'gd2_gateway_active 1' 'gd2_gateway_standby 0' 'gd2_gateway_failed_exports 0' 'gd2_gateway_takeovers [1-9]'; do
        HOST=$(active) await "no metric" "curl -s --unix-socket /run/gd2/rest.sock http://x/metrics | grep '^${metric% *}{.*office.*} ${metric#* }'"
    done
    no_match "$VIP" cluster_cli peer list -o json || fail "the address is published as a node's own"
    wait_for 40 no_finding 'GATEWAY_\|EXPORT_\|FAILOVER_' || fail "doctor reports a problem: $(finding_codes)"
    pids=$(server_pids)
    each systemctl restart gd2.target
    settle $NODES
    [ "$pids" = "$(server_pids)" ] || fail "a restart of gd2 restarts the servers"
fi

if long versions; then
    # This also changes the volume's graph under the running servers.
    smb projects 'put /etc/hostname first:stream' || fail "a share has no streams"
    gd2 export set projects --previous-versions
    wait_for 30 smb projects 'get first:stream /dev/null' || fail "--previous-versions hides a stream"
    gd2 snapshot create nightly gv0 --timestamp
    snapshot=$(on h1 glustercli snapshot list -o name)
    gd2 snapshot activate "$snapshot"
    smb projects 'put /etc/hosts first' || fail put
    has_version() { version=$(smb projects 'allinfo first' | grep -m 1 ^@GMT); }
    wait_for 30 has_version || fail "no previous version is listed"
    [ "$(smb projects "get $version/first -" 2>/dev/null)" = h4 ] || fail "the previous version has other contents"
    refused "stop it first" cluster_cli --yes snapshot restore "$snapshot"
    gd2 snapshot deactivate "$snapshot"
    gd2 snapshot delete "$snapshot"
fi

# The journals do not survive the power failures below, and h4 runs no daemon.
(hosts_up() { echo "$NODES"; }; nothing_denied) || exit 1

# NAME [UNITS]: the active node loses power during writes, while the units are stopped on all nodes.
power_failure() {
    local old since
    all_ready; old=$(active)
    writers_start "$1"
    client_start lock hold-lock "$VIP" gv0 locked 2
    wait_for 60 grep -q locked "$DATA/lock" || fail "NFS 4.2 cannot lock"
    [ $# = 1 ] || each systemctl stop "${@:2}"
    progress "$1".{nfs,smb}
    since=$(date +%s.%N)
    power_off "$old"
    { LIMIT_ON=60 client answers "$VIP" gv0 projects "$since" || fail "the gateway does not respond"; } | xargs printf '%s responds after %s s\n'
    moves_from "$old"
    wait_for 30 grep -q reclaimed "$DATA/lock" || fail "the lock is not reclaimed"
    writers_verify "$1"
    client is-locked "$VIP" gv0 locked || fail "another client gets the reclaimed lock"
    on h4 systemctl stop client-lock || fail "the lock's client has failed"
    ! short || return 0
    each systemctl start gd2.target
    power_on "$old"; healed
}
if long power; then power_failure power; fi
if long without-etcd; then power_failure without-etcd gd2-etcd; fi
# Only gd2-links keeps running. kernel-clients.sh covers the longer stall without it.
if wanted without-gd2; then power_failure without-gd2 'gd2-[!l]*'; fi

if long partition; then
    all_ready; old=$(active); watch_start; writers_start partition
    # Only VRRP is blocked, so keepalived elects every node.
    each iptables -A INPUT -p 112 -j DROP
    is_master() { on "$1" jq -e '.vrrp == "MASTER"' /run/gluster-gateway/office/status.json; }
    for host in $NODES; do wait_for 30 is_master "$host" || fail "$host is not elected"; done
    progress partition.{nfs,smb}
    [ "$(holders)" = "$old" ] || fail "the address has moved"
    each iptables -F
    # The active node loses one other node. Both still reach a quorum of the bricks.
    drop() { on "$old" sh -c "iptables -A INPUT -s $NET.${1#h} -j DROP && iptables -A OUTPUT -d $NET.${1#h} -j DROP" || fail iptables; }
    first=$(other "$old")
    drop "$first"
    is_cut_off() { no_match ganesha on "$old" ss -Htnp state established dst "$NET.${first#h}"; }
    wait_for 60 is_cut_off || fail "the connections do not time out"
    progress partition.{nfs,smb}
    # Then it loses the other, and only the client reaches it.
    old=$(active)
    for host in $NODES; do [ "$host" = "$old" ] || drop "$host"; done
    moves_from "$old"
    progress partition.{nfs,smb}
    each iptables -F
    # The first node to be cut off is missing files. AFR refuses a lookup that only one connected brick can answer.
    writers_verify partition healed
    all_ready; watch_stop
fi

if long freeze; then
    all_ready; old=$(active); watch_start
    wait_for 60 nfs_put gv0/late || fail put
    client_start late write-on-request "$VIP" gv0 late
    wait_for 60 grep -q ready "$DATA/late" || fail "no session"
    freezer=$(findmnt -rn -t cgroup2 -o TARGET | head -n 1)/$LAB/$old/cgroup.freeze
    echo 1 >"$freezer"
    wait_for 30 grep -qx 'frozen 1' "${freezer%freeze}events" || fail "$old does not freeze"
    # The frozen node's kernel queues this write.
    touch "$DATA/go"
    wait_for 30 grep -q sent "$DATA/late" && wait_for 60 has_left "$old"; moved=$?
    echo 0 >"$freezer"
    [ $moved = 0 ] || fail "the address does not leave a frozen node"
    healed; all_ready; watch_stop
    each grep -qx first /data/disk/gv0/late
    on h4 systemctl stop client-late
fi

if long crash; then
    all_ready; old=$(active)
    term=$(on "$old" jq .term /run/gluster-gateway/office/status.json)
    crash() { on "$old" systemctl kill -s KILL --kill-whom=main "$1@office" || fail "cannot kill $1"; }
    crash gluster-gateway-nfs
    smb projects ls >/dev/null && wait_for 30 on h4 nfs-ls "$(url gv0)" || fail "a protocol is down after a crash of Ganesha"
    all_ready
    crash gluster-gateway-smb
    on h4 nfs-ls "$(url gv0)" >/dev/null && wait_for 30 smb projects ls || fail "a protocol is down after a crash of Samba"
    HOST=$old check "a server's crash has ended the term" "jq -e '.term == $term' /run/gluster-gateway/office/status.json"
    crash gluster-gateway
    HOST=$old await "no takeover follows the agent's crash" "jq -e '.term > $term' /run/gluster-gateway/office/status.json"
    # A node whose server cannot start does not get the address.
    all_ready; old=$(active); broken=$(other "$old")
    HOST=$broken check break 'mv /usr/sbin/smbd{,.away} && systemctl kill -s KILL gluster-gateway-smb@office'
    await "doctor misses the broken node" "glustercli doctor | grep -A 2 -E 'GATEWAY_DEGRADED|EXPORT_FAILED' | grep -w $broken"
    on "$old" systemctl stop gluster-gateway@office
    moves_from "$old"
    [ "$(holders)" != "$broken" ] || fail "the address went to a node without Samba"
    HOST=$broken check repair 'mv /usr/sbin/smbd{.away,}'
    all_ready
fi

if long maintenance; then
    all_ready; healed; old=$(active); writers_start maintenance
    gd2 peer maintenance enter "$old"
    [ "$(holders)" != "$old" ] || fail "a node in maintenance has the address"
    moves_from "$old"
    gd2 peer maintenance exit "$old"
    all_ready
    gd2 gateway move office "$old"
    [ "$(holders)" = "$old" ] || fail "the address has not moved"
    writers_verify maintenance
fi

if long rollout; then
    all_ready; healed
    each sh -c "printf '#!/bin/sh\nip -o address show to $VIP >/data/upgraded\n' >/etc/gd2/upgrade-glusterfs && chmod +x /etc/gd2/upgrade-glusterfs"
    gd2 rollout start
    LIMIT_ON=150 gd2 rollout status --wait --timeout 600
    each sh -c '[ -e /data/upgraded ] && [ ! -s /data/upgraded ]'
fi

if long outdated; then
    gd2 export create gv0/old --gateway office --nfs --clients "$NET.4"
    all_ready; old=$(active); HOST=$(other "$old")
    on "$old" systemctl stop gd2-brickd.socket gd2-brickd
    gd2 export delete old
    not on h4 nfs-ls "$(url old)" && [ "$(holders)" != "$old" ] || fail "a node that missed the deletion still serves the export"
    is_outdated() { [ "$(state "$old")" = outdated ]; }
    wait_for 30 is_outdated || fail "$old does not report that it is outdated"
    on "$old" systemctl start gd2-brickd
    all_ready; HOST=h1
fi

if long second; then
    all_ready; healed
    for host in $NODES h4; do on "$host" ip address add "fd00:7::${host#h}/64" dev eth0 nodad; done
    gd2 gateway create lab --address fd00:7::50/64 --nodes h1,h2,h3
    gd2 export create gv0/lab --gateway lab --nfs --smb --clients fd00:7::/64
    refused "do not share SMB locks" cluster_cli --yes export create gv0/projects/x --gateway lab --smb
    for host in "$(active)" "$(other "$(active)")"; do
        gd2 gateway move lab "$host"
        [ "$(holders fd00:7::50)" = "$host" ] || fail "the IPv6 address has not moved"
        on h4 smbclient -A /data/ann //fd00:7::50/lab -c ls >/dev/null && client lookup fd00:7::50 lab && smb projects ls >/dev/null || fail "two gateways do not work"
        not smb lab ls || fail "a share is served at another gateway's address"
    done
    only=$(other "$host")
    gd2 gateway set lab --nodes "$only"
    [ "$(holders fd00:7::50)" = "$only" ] && ! on "$host" systemctl -q is-active gluster-gateway@lab || fail "a removed node keeps the gateway"
    refused "no other node can take over" cluster_cli --yes peer maintenance enter "$only"
    gd2 export delete lab
    gd2 gateway delete lab
fi

if long firewalld; then
    each systemctl start firewalld
    for host in $NODES; do HOST=$host await "the ports are closed" 'firewall-cmd --list-ports | grep -w 2049/tcp | grep -w 445/tcp'; done
    # firewalld has also cut off the store until gd2 opened its ports.
    settle $NODES
    all_ready; old=$(active); watch_start
    gd2 gateway move office "$(other "$old")"
    on h4 nfs-ls "$(url gv0)" >/dev/null && smb projects ls >/dev/null || fail "firewalld blocks the clients"
    all_ready; watch_stop
    each systemctl stop firewalld
fi

if long reboot; then
    # Without etcd, the gateway can only come from the nodes' own files.
    all_ready; healed
    each systemctl mask -q gd2-etcd
    each sync
    for host in $NODES; do power_off "$host"; done
    for host in $NODES; do boot heal "$host"; done
    boot start 4 >/dev/null
    all_ready
    smb projects 'get first -' >/dev/null && on h4 nfs-ls "$(url gv0)" >/dev/null || fail "the exports do not return after a reboot"
    each systemctl unmask -q gd2-etcd
    each systemctl start gd2-etcd
    settle $NODES
fi

if long delete; then
    gd2 export delete gv0
    gd2 export delete projects
    gd2 gateway delete office
    [ -z "$(holders)" ] || fail "the address remains"
    each sh -c '[ -z "$(find /run/gluster-gateway /run/gd2/floating -mindepth 1)" ] && [ ! -e /var/lib/gd2/brickd/gateways ] &&
        ! systemctl list-units --plain --no-legend "gluster-gateway*@*" | grep . && ! ls /etc/systemd/system/*.wants | grep gateway'
    gd2 volume stop gv0
fi
say "done"
