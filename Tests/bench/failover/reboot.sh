# Measures how long a client stalls while a node with bricks and a lock holder shuts down and boots again.
# Run it with Tests/hosts/run. Bricks close their connections before the network stops, so no timeout applies.
. Tests/hosts/library
LOAD=$PWD/Tests/bench/failover/load.py

# The hosts have no network service. Like a real one, this unit stops after the units that need the network.
mkdir -p "$LABDIR/extra/etc/systemd/system"
cat >"$LABDIR/extra/etc/systemd/system/cable.service" <<'UNIT'
[Unit]
Before=network.target
Wants=network.target
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/ip link set eth0 up
ExecStop=/bin/ip link set eth0 down
[Install]
WantedBy=multi-user.target
UNIT
cluster_start 3
on h3 systemctl enable -q --now cable || fail "cannot start the network unit"
for host in h2 h3; do cluster_join $host >/dev/null; settle h1 $host; done
cluster_wait h1 3

load() { # HOST VOLUME MODE FILE
    on "$1" systemd-run -q -u "load-$2-$4" -p "RequiresMountsFor=/mnt/$2" -p "StandardOutput=file:/run/$2.$4.result" \
        "$LOAD" "$3" "/mnt/$2/$4" "/run/$2.$4" && wait_for 30 on "$1" test -e "/run/$2.$4.ready" || fail "no load on $1"
}
for volume in replica disperse; do
    retry on h1 glustercli volume create $volume $volume 3 h{1,2,3}:/data/$volume force >/dev/null &&
        retry on h1 glustercli volume start $volume >/dev/null || fail "cannot start $volume"
    for host in h1 h3; do
        on $host sh -c "mkdir -p /mnt/$volume && mount -t glusterfs h1:/$volume /mnt/$volume" || fail "cannot mount $volume"
    done
    load h3 $volume hold-busy locked
    load h1 $volume commit own
    load h1 $volume take locked
done

boot stop h3
ip -n "$LAB-h3" -br link show eth0 | grep -q DOWN || fail "h3 did not stop its network"
on h1 touch /run/{replica,disperse}.locked.go
boot start 3 >/dev/null || fail "h3 does not boot"
for volume in replica disperse; do
    wait_for 60 on h1 grep -q "connected = 1" /mnt/$volume/.meta/graphs/active/$volume-client-2/private || fail "h3 is not back"
done
for volume in replica disperse; do
    for file in own locked; do
        on h1 touch /run/$volume.$file.stop
        wait_for 60 on h1 test -s /run/$volume.$file.result || fail "the load on $volume did not finish"
        read -r seconds failures _ < <(on h1 cat /run/$volume.$file.result)
        printf '%-52s | %6s s, %s errors\n' "node reboots, $file file, $volume" "$seconds" "$failures"
    done
done
