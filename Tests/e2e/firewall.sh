# Nodes run firewalld with a default of drop: gd2-brickd opens the ports in use for the networks that need
# them, closes those of bricks that moved, and opens them again after a reload.
. Tests/e2e/nodes.sh
. Tests/e2e/cards.sh
cluster_start 3
networks 20 30

say "firewalld"
for i in 1 2 3; do
    on $i bash -c '
        mount -t tmpfs none /etc/firewalld && mkdir -p /run/dbus /run/lock &&
            sed "s/^DefaultZone=.*/DefaultZone=drop/" /usr/share/firewalld/firewalld.conf >/etc/firewalld/firewalld.conf 2>/dev/null ||
            echo DefaultZone=drop >/etc/firewalld/firewalld.conf
        dbus-daemon --system --fork --nopidfile && setsid firewalld --nofork --nopid >/run/firewalld.log 2>&1 </dev/null &' &
done
running() { on $1 timeout 10 firewall-cmd --state >/dev/null 2>&1; }
for i in 1 2 3; do wait_for 60 "firewalld of h$i" running $i || fail "$(on $i cat /run/firewalld.log)"; done
# Put each network in its own zone.
for i in 1 2 3; do
    on $i bash -c "for z in block:f20x$i dmz:f30x$i; do firewall-cmd --permanent --zone=\${z%:*} --change-interface=\${z#*:} >/dev/null || exit 1; done; firewall-cmd --reload >/dev/null" || fail "no zones on h$i"
done
node_port() { on $1 firewall-cmd --zone=drop --query-port=24008/tcp >/dev/null; }
for i in 1 2 3; do wait_for 60 "the port of nodes on h$i" node_port $i || fail "h$i stays closed: $(on $i tail /run/gd2-node/gd2-brickd.log)"; done
settle
cli_on 1 network create back --subnet 10.9.0.0/24 && cli_on 1 network create office --subnet 10.20.0.0/24 || fail "create"
ports() { on 1 firewall-cmd --zone="$1" --list-ports | tr ' ' '\n' | sort | tr '\n' ' '; }
is_open() { [[ " $(ports "$1")" == *" $2/tcp "* ]]; }
wait_for 60 "the port of clients" is_open block 24007 || fail "$(ports block)"
! is_open block 24008 || fail "clients reach gd2-store"
[ -z "$(ports dmz | tr -d ' ')" ] || fail "open in a network without a name: $(ports dmz)"

say "zones that are bound to sources"
permanent() { on 1 firewall-cmd --permanent "$@" >/dev/null; }
permanent --zone=internal --add-source=10.9.0.0/24 && permanent --zone=home --add-source=10.77.0.0/24 &&
    permanent --new-ipset=desks --type=hash:ip && permanent --ipset=desks --add-entry=10.20.0.100 &&
    permanent --new-zone=desks && permanent --zone=desks --add-source=ipset:desks && on 1 firewall-cmd --reload >/dev/null || fail "no source zones"
by_source() { is_open internal 24008 && is_open internal 2380 && is_open desks 24007; }
wait_for 15 "the ports in the source zones" by_source || fail "internal: $(ports internal), desks: $(ports desks)"
! is_open desks 24008 && ! is_open home 24007 || fail "a port is open for sources that do not need it"
settle

say "volumes of each kind"
cli_on 1 volume create d h{1,2,3}:/run/bricks/d force --create-brick-dir && cli_on 1 volume create r replica 3 h{1,2,3}:/run/bricks/r force --create-brick-dir &&
    cli_on 1 volume create e disperse 3 redundancy 1 h{1,2,3}:/run/bricks/e force --create-brick-dir || fail "create volumes"
client_start 20
mounted() { client 20 mount -t glusterfs 10.20.0.1:/"$1" /run/mnt-$1 2>/dev/null; }
for v in d r e; do
    cli_on 1 volume set $v network.ping-timeout 3 && cli_on 1 volume start $v || fail "start $v"
    client 20 mkdir -p /run/mnt-$v
    wait_for 60 "a mount of $v" mounted $v || fail "$v is not mounted: $(cli_on 1 firewall h1)"
    writes() { client 20 timeout 20 bash -c "for f in \$(seq 9); do echo \$f >/run/mnt-$v/f\$f || exit 1; done" 2>/dev/null; }
    wait_for 60 "writes to $v" writes || fail "$v takes no files"
done

say "a restarted brick"
port() { cli_on 1 volume status r -o json | jq '[.[] | select(.info.host | test("1$"))][0].port'; }
old=$(port)
is_open block "$old" || fail "port $old of the brick is not open: $(ports block)"
# A brick keeps its port unless that port is in use or reserved.
on 1 sysctl -qw "net.ipv4.ip_local_reserved_ports=$old" || fail "cannot reserve port $old"
on 1 kill -9 "$(cli_on 1 volume status r -o json | jq '[.[] | select(.info.host | test("1$"))][0].pid')"
moved() { local new; new=$(port); [ "$new" != "$old" ] && [ "$new" -gt 0 ] && is_open block "$new" && ! is_open block "$old"; }
wait_for 60 "the new port instead of the old" moved || fail "port $(port) after $old: $(ports block)"

say "a port that nothing opens"
# Add a rule that firewalld does not manage.
on 2 nft -f - <<<'table inet other { chain input { type filter hook input priority -10; tcp dport 24007 ip daddr 10.20.0.2 drop; }; }' || fail "nft"
# The check skips a node that responds too slowly.
blocked() { cli_on 1 doctor >/run/doctor; [ $? = 1 ] && grep "PORT_BLOCKED node h2: .*10.20.0.2:24007" /run/doctor; }
wait_for 30 "the finding" blocked || fail "the blocked port is not named: $(cat /run/doctor)"
on 2 nft delete table inet other
doctor() { cli_on 1 doctor -o json >/run/doctor; jq -e 'all(.findings[]; .code != "PORT_BLOCKED")' /run/doctor; }
wait_for 20 "open ports" doctor || fail "$(cat /run/doctor)"

say "a reload"
permanent --delete-zone=desks || fail "cannot delete the zone"
on 1 firewall-cmd --zone=block --add-port=9999/tcp --permanent >/dev/null && on 1 firewall-cmd --reload >/dev/null || fail "reload"
is_back() { is_open block "$(port)" && is_open block 24007; }
wait_for 40 "the ports after a reload" is_back || fail "$(ports block)"
cli_on 1 network delete office --yes && cli_on 1 network delete back --yes || fail "delete"
everywhere() { is_open dmz 24008 && is_open dmz "$(port)"; }
wait_for 60 "the ports without networks" everywhere || fail "$(ports dmz)"
! on 1 grep -q desks /var/lib/gd2/brickd/firewall.json || fail "gd2-brickd still tracks the deleted zone"
is_open block 9999 || fail "the administrator's port is closed"

say "rules for other firewalls"
cli_on 1 firewall
cli_on 1 firewall h2 --nft >/run/rules || fail "no rules"
{ echo 'table inet test { chain input { type filter hook input priority 10;'; cat /run/rules; echo '}'; echo '}'; } | on 2 nft -c -f - || fail "nft does not take them: $(cat /run/rules)"
for v in d r e; do client 20 umount -l /run/mnt-$v; done
kill "$(cat /run/client-20/pid)"
# firewalld exits when its bus is gone.
for i in 1 2 3; do on $i pkill -x "dbus-daemo[n]"; done
say "done"
