# Checks each unit's exposure score, and that its sandbox denies everything the daemon does not need. That covers other daemons'
# secrets, state and RPCs, writes elsewhere, other sockets and other system calls. Then all units are restarted while a
# volume is in use.
. Tests/hosts/library
on() { timeout -k 1 $((30 * PATIENCE)) Tests/hosts/boot exec h1 "$@"; }
failed=0
wrong() { echo "WRONG: $*"; failed=1; }
diagnose() {
    on systemctl --no-pager -l status 'gd2-*' 2>&1 | tail -n 40
    on journalctl --no-pager -n 60 2>&1 | tail -n 60
}
units="gd2-store gd2-etcd gd2-pmap gd2-brickd gd2-rest"
address=198.51.100.1
boot start 2 || fail boot
on systemd-sysusers && on systemd-tmpfiles --create || fail users
on systemctl daemon-reload
on systemctl enable -q --now $units || fail "units do not start"
peers() { [ "$(on curl -sf --unix-socket /run/gd2/rest.sock http://x/v1/peers | jq length)" -gt 0 ]; }
wait_for 60 peers || fail "REST does not answer"
tables() { on journalctl --no-pager -u gd2-rest | grep -q 'using the option table of the installed xlators source=xlators'; }
wait_for 60 tables || fail "the xlators are not read within the sandbox"
on jq -e .version /var/lib/gd2/store/etcd.version || fail "etcd is not asked for its version within the sandbox"

# One brick's file system is mounted after gd2-brickd has started.
on sh -c 'mkdir -p /mnt/disk && mount -t tmpfs disk /mnt/disk && mkdir /data/b1 /data/b2'
settle h1
on glustercli volume create gv0 replica 3 h1:/data/b1 h1:/data/b2 h1:/mnt/disk/b3 force || fail create
on glustercli volume start gv0 || fail start
on sh -c "mkdir -p /mnt/gv0 && mount -t glusterfs $address:/gv0 /mnt/gv0" || fail mount
on sh -c 'echo before >/mnt/gv0/file' || fail write
on sh -c '[ "$(getfattr --absolute-names -n trusted.glusterfs.volume-id /mnt/disk/b3 | wc -l)" -gt 1 ]' ||
    fail "the brick is not on the disk that was mounted later"

say "snapshots"
on sh -c 'truncate -s 512M /data/image && mkfs.btrfs -q /data/image && mkdir /mnt/btrfs && mount -o loop /data/image /mnt/btrfs' || fail "no btrfs"
on glustercli volume create snapped h1:/mnt/btrfs/b --create-brick-dir && on glustercli volume start snapped || fail snapped
on glustercli snapshot create s1 snapped || fail "a snapshot within the sandbox"
on glustercli volume stop snapped --yes && on glustercli snapshot restore s1 --yes || fail "a restore within the sandbox"
on glustercli snapshot delete s1 --yes && on glustercli volume delete snapped --yes && on umount /mnt/btrfs || fail "no end of snapped"

say "exposure"
limit() { case $1 in gd2-brickd) echo 40;; *) echo 20;; esac; }
for unit in $units; do
    # --threshold is in tenths. The command fails if the unit exceeds it.
    level=$(on systemd-analyze security --no-pager --threshold="$(limit $unit)" $unit.service); status=$?
    echo "  $(tail -n 1 <<<"$level")"
    [ $status = 0 ] || wrong "$unit is exposed more than $(limit $unit) tenths"
done

say "the processes"
pid() { on systemctl show -p MainPID --value "$1"; }
of() { on awk -v key="$2:" '$1 == key {$1 = ""; print substr($0, 2)}' "/proc/$1/status"; }
first() { of "$@" | cut -d ' ' -f 1; }
for unit in $units; do
    p=$(pid $unit) capabilities=0000000000000000
    [ $unit = gd2-brickd ] && capabilities=000000000020000a # SYS_ADMIN, FOWNER, DAC_OVERRIDE
    for key in CapPrm CapEff CapBnd; do
        [ "$(of $p $key)" = $capabilities ] || wrong "$unit: $key is $(of $p $key)"
    done
    # systemd 257 does not clear inheritable capabilities. They add nothing to what root's children get from the bounding set.
    inheritable=0; [ "$(on systemctl --version | awk 'NR == 1 { print $2 }')" -lt 257 ] || inheritable=$capabilities
    [ $((0x$(of $p CapInh) & ~0x$inheritable)) = 0 ] || wrong "$unit: CapInh is $(of $p CapInh)"
    [ $((0x$(of $p CapAmb))) = 0 ] || wrong "$unit: CapAmb is $(of $p CapAmb)"
    [ "$(of $p NoNewPrivs)" = 1 ] || wrong "$unit may gain privileges"
    [ "$(of $p Seccomp)" = 2 ] || wrong "$unit filters no system calls"
    user=${unit/gd2-etcd/gd2-store}; [ $unit = gd2-brickd ] && user=root
    alike "$(of $p Uid | awk '{print $1, $2, $3, $4}')" "$(on id -u $user | awk '{print $1, $1, $1, $1}')" ||
        wrong "$unit is not $user"
    own=${unit#gd2-}; own=${own/etcd/store}
    [ "$(on ls /proc/$p/root/var/lib/gd2)" = "$own" ] || wrong "$unit sees $(on ls /proc/$p/root/var/lib/gd2)"
done
# If the host's systemd cannot raise limits, libdispatch logs a warning about nice -4.
if on grep -q '^Max nice priority *24' "/proc/$(pid gd2-rest)/limits"; then
    on journalctl --no-pager -u 'gd2-*' | grep 'thread priority' && wrong "libdispatch complains"
else
    say "  no LimitNICE= here: complaints of libdispatch are not looked at"
fi

say "in the sandbox of each unit"
cp Tests/hosts/sandbox-probe.py "$LABDIR/h1/data/probe.py"
on sh -c 'chmod 755 /data; chmod 644 /data/probe.py; echo x >/tmp/sandbox-marker; chmod 644 /tmp/sandbox-marker'
may() { # prints the probe's operations that a unit is allowed to perform
    case $1 in
    gd2-store|gd2-etcd)
        # These units connect to other nodes.
        printf '%s\n' 'read store/pki/client-ca.key' 'read store/pki/client.key' 'connect elsewhere' \
            'read store/pki/server.key' 'read store/identity.json' 'socket inet' 'socket inet6';;
    gd2-rest) printf '%s\n' 'read rest/view' 'read rest/https.key' 'read rest/auth' 'writable-mount /run/gd2/rest';;
    gd2-pmap) printf '%s\n' 'read pmap/view';;
    gd2-brickd)
        printf '%s\n' 'read brickd/view' 'read shadow' 'read host-tmp' 'see other-process' 'socket inet' \
            'run own-state' 'run temporary'
        printf 'write %s\n' /var/lib /var/lib/glusterd /var/log /run /run/gd2 /run/gluster /root /home /data;;
    esac
    [ $1 = gd2-store ] && echo 'socket netlink'
    if [ $1 != gd2-brickd ]; then
        local own=${1#gd2-}
        # The unit has a private /tmp and /var/tmp.
        printf 'writable-mount %s\n' /tmp /var/tmp "/var/lib/gd2/${own/etcd/store}"
        printf 'run %s\n' own-state temporary
    fi
    printf '%s\n' 'write own-state' 'socket unix'
}
for unit in $units; do
    other=$(pid gd2-pmap); [ $unit = gd2-pmap ] && other=$(pid gd2-rest)
    # Copy the unit, replacing its program and dropping its sockets and daemon-only settings.
    on sh -c "sed -E '/^(Requires|Wants|After|Also|WantedBy|Conflicts|Type|Restart.*|WatchdogSec|ExecReload|ExecStopPost|KillMode)=/d;
            s|^RuntimeDirectory=.*|&\\nRuntimeDirectoryPreserve=yes|;
            /^\\[Install\\]/d; s|^ExecStart=.*|Type=oneshot\\nStandardOutput=truncate:/data/$unit.out\\nStandardError=inherit\\nExecStart=/usr/bin/python3 -I /data/probe.py ${unit#gd2-} $other $address|' \
            /usr/lib/systemd/system/$unit.service >/run/systemd/system/probe-$unit.service && systemctl daemon-reload"
    on systemctl start probe-$unit || wrong "the probe of $unit failed: $(on journalctl --no-pager -n 5 -u probe-$unit)"
    out=$LABDIR/h1/data/$unit.out
    grep -qx end "$out" || wrong "the probe of $unit did not end: $(tail -n 5 "$out")"
    grep '^unknown' "$out" && wrong "$unit: an answer that says nothing"
    difference=$(diff <(may $unit | sort) <(sed -n 's/^allowed //p' "$out" | sort)) ||
        wrong "$unit may do other things than it should (< missing, > too much): $difference"
    echo "  $unit: $(grep -c ^refused "$out") refused, $(grep -c ^allowed "$out") allowed"
done

say "calls"
as() { # UNIT COMMAND...: as that unit's user, with its groups, in its mount and network namespaces
    local p; p=$(pid $1); shift
    on nsenter -t $p -m -n setpriv --reuid "$(first $p Uid)" --regid "$(first $p Gid)" \
        --groups "$(of $p Groups | xargs | tr ' ' ,)" --bounding-set -all --no-new-privs "$@"
}
prefix=/gluster/$(on jq -r .cluster /var/lib/gd2/store/identity.json)
peer=$(on jq -r .peer /var/lib/gd2/store/identity.json)
# Every daemon sends its build with each call. etcdctl cannot, so it is rejected as an older program.
build="$(on gd2-pmap --version) 1 $(on glustercli cluster version -o json | jq .newest)"
etcd() { # UNIT ARGUMENTS...: sends the request that etcdctl would send, and prints the gRPC status
    local unit=$1 method; shift
    method=$(python3 Tests/hosts/store-request.py "$LABDIR/h1/data/request" "$@") || return
    as $unit curl -s -m 5 -o /dev/null -D - --http2-prior-knowledge --unix-socket /run/gd2/store.sock \
        -H 'content-type: application/grpc' -H 'te: trailers' -H "gd2-build: $unit $build" \
        --data-binary @/data/request "http://localhost/$method" 2>&1 | tr -d '\r' | sed -n 's/^grpc-status: //p'
}
denied() { local got; got=$(etcd "$@"); [ "$got" = 7 ] || wrong "store.sock gives ${got:-none} for $*, not 7"; }
granted() { local got; got=$(etcd "$@"); [ "$got" = 0 ] || wrong "store.sock gives ${got:-none} for $*, not 0"; }
said=$(as gd2-pmap env ETCDCTL_API=3 etcdctl --endpoints=unix:///run/gd2/store.sock --command-timeout=5s get --prefix "$prefix/volumes/" 2>&1) &&
    wrong "store.sock lets a caller in that says no build"
grep -q "is too old for this cluster" <<<"$said" || wrong "a caller that says no build is refused otherwise: $said"
denied gd2-pmap put "$prefix/alive/$peer" x
denied gd2-pmap put "$prefix/volumes/x/head" x
denied gd2-pmap put "$prefix/reported/$peer/volumes/x" x
denied gd2-pmap get "$prefix/secrets/gd2-rest/token"
denied gd2-pmap get --prefix "$prefix/txns/"
denied gd2-pmap get --prefix "$prefix/"
denied gd2-pmap get --prefix ""
denied gd2-pmap del --prefix "$prefix/locks/"
denied gd2-pmap lease grant 10
denied gd2-rest put "$prefix/alive/$peer" x
denied gd2-rest del "$prefix/alive/$peer"
denied gd2-rest put "$prefix/peers/$peer" x
denied gd2-rest put "$prefix/cluster/epoch" x
denied gd2-rest put "$prefix/reported/$peer/volumes/x" x
denied gd2-rest put "$prefix/secrets/gd2-pmap/volume-auth" x
denied gd2-pmap put "$prefix/secrets/gd2-rest/token" x
denied gd2-rest get "$prefix/secrets/gd2-pmap/volume-auth"
denied gd2-rest put /elsewhere x
granted gd2-pmap get --prefix "$prefix/volumes/"
granted gd2-pmap get "$prefix/secrets/gd2-pmap/volume-auth"
granted gd2-rest get "$prefix/secrets/gd2-rest/token"
granted gd2-rest put "$prefix/locks/sandbox-probe" x
granted gd2-rest del "$prefix/locks/sandbox-probe"

printf '\0\0\0\0\0' >"$LABDIR/h1/data/empty"
status() { # UNIT SOCKET METHOD: the gRPC status
    as $1 curl -s -m 5 -o /dev/null -D - --http2-prior-knowledge --unix-socket /run/gd2/$2 -H 'content-type: application/grpc' \
        -H 'te: trailers' --data-binary @/data/empty "http://localhost/$3" 2>&1 |
        tr -d '\r' | sed -n 's/^grpc-status: //p'
}
gives() { # STATUS UNIT SOCKET METHOD
    local got; got=$(status $2 $3 $4)
    case " $1 " in *" ${got:-none} "*) ;; *) wrong "$4 by $2 on $3 gives ${got:-none}, not $1";; esac
}
brickd=gd2.brick.v1.BrickDaemon
gives 7 gd2-pmap brickd.sock $brickd/RunStep
gives 7 gd2-pmap brickd.sock $brickd/VolumeStatus
gives 7 gd2-pmap brickd.sock $brickd/Ask
gives 7 gd2-rest brickd.sock $brickd/SignedIn
gives 7 gd2-rest brickd.sock $brickd/SignedOut
gives 7 gd2-rest brickd.sock $brickd/WatchPorts
gives 3 gd2-store brickd.sock $brickd/RunStep # allowed on behalf of other nodes, but no transaction is named
gives 7 gd2-store brickd.sock $brickd/SignedIn
gives 7 gd2-store brickd.sock $brickd/WatchPorts
gives 3 gd2-rest brickd.sock $brickd/VolumeStatus # allowed, but no volume is named
gives 7 gd2-pmap pmap.sock gd2.pmap.v1.Pmap/ListClients
gives none gd2-store pmap.sock gd2.pmap.v1.Pmap/ListClients
gives 0 gd2-rest pmap.sock gd2.pmap.v1.Pmap/ListClients

for unit in gd2-store gd2-pmap; do
    code=$(as $unit curl -s -m 5 -o /dev/null -w '%{http_code}' --unix-socket /run/gd2/rest.sock http://x/v1/volumes)
    [ "$code" = 403 ] || wrong "rest.sock answers $unit with $code"
done
doors() { # the sockets that a unit may open
    as $1 sh -c 'for s in /run/gd2/*.sock /run/glusterd.socket; do [ -w $s ] && echo "${s##*/}"; done' | sort | xargs
}
opens() { local unit=$1; shift; [ "$(doors $unit)" = "$*" ] || wrong "$unit opens $(doors $unit), not $*"; }
opens gd2-store brickd.sock rest.sock sender.sock store-metrics.sock store.sock
opens gd2-pmap brickd.sock handover.sock pmap-metrics.sock pmap.sock rest.sock store.sock
opens gd2-rest brickd-metrics.sock brickd.sock handover.sock pmap-metrics.sock pmap.sock rest-metrics.sock rest.sock store-metrics.sock store.sock
for unit in gd2-rest gd2-pmap gd2-brickd; do
    as $unit env ETCDCTL_API=3 etcdctl --endpoints=https://127.0.0.1:2379 --insecure-skip-tls-verify \
        --command-timeout=2s get x >/dev/null 2>&1 && wrong "$unit reaches etcd itself"
done

# Field 1 of an AskRequest is the name of the call. A permitted call returns status 0 and reports its missing argument in the response.
may_call() { # STATUS UNIT NAME
    printf "\\0\\0\\0\\0\\$(printf %o $((${#3} + 2)))\\n\\$(printf %o ${#3})%s" "$3" >"$LABDIR/h1/data/empty"
    gives "$1" "$2" brickd.sock $brickd/Ask
}
may_call 0 gd2-rest certificates.issue
may_call 7 gd2-store certificates.issue
may_call 7 gd2-store rollout.run
may_call 0 gd2-store tasks.run
may_call 7 gd2-pmap tasks.run
may_call 0 gd2-pmap starts.hurry
may_call 7 gd2-rest starts.hurry

say "the sender"
on systemctl -q is-active gd2-sender && wrong "gd2-sender runs before it is needed"
said=$(on glustercli events webhook-test http://127.0.0.1:9/ 2>&1)
grep -q "Connection refused" <<<"$said" || wrong "gd2-sender does not connect: $said"
on systemd-analyze security --no-pager --threshold=20 gd2-sender.service | tail -n 1
[ "${PIPESTATUS[0]}" = 0 ] || wrong "gd2-sender is exposed more than 20 tenths"
alike "$(first "$(pid gd2-sender)" Uid)" "$(on id -u gd2-sender)" || wrong "gd2-sender runs as another user"
as gd2-sender true || wrong "cannot enter the sandbox of gd2-sender"
as gd2-sender ls /var/lib/gd2 2>/dev/null && wrong "gd2-sender can list the state directories"
opens gd2-sender rest.sock

say "all works"
on glustercli task run trash || wrong "gd2-brickd cannot start a task of gd2-rest"
cp docs/examples/tally.py "$LABDIR/h1/data/" && on chmod 644 /data/tally.py
on systemd-run -q --unit tally -p User=nobody -p Group=gluster /usr/bin/python3 /data/tally.py
wait_for 20 on curl -sf --unix-socket /run/gd2/rest.sock http://x/v1/plugins/tally/counts || wrong "gd2-rest does not reach a plugin"
on systemctl stop tally
scraped() { [ "$(on curl -s --unix-socket /run/gd2/rest.sock http://x/metrics | grep -c '^gd2_program_up.* 1.0$')" = 4 ]; }
wait_for 20 scraped || wrong "gd2-rest does not get the metrics of all programs"
# Other hosts can connect, even though the units cannot open such connections themselves.
there() { timeout -k 1 30 Tests/hosts/boot exec h2 "$@"; }
for scheme in http https; do
    code=$(there curl -sk -m 5 -o /dev/null -w '%{http_code}' $scheme://$address:24007/v1/volumes)
    [ "$code" = 401 ] || wrong "$scheme from another host gives $code, not 401"
done
there sh -c "mkdir -p /mnt/there && mount -t glusterfs $address:/gv0 /mnt/there && cat /mnt/there/file && umount /mnt/there" ||
    wrong "another host cannot mount the volume"
# The key is owned by root. gd2-pmap is restarted when the key appears.
PKI=$LABDIR/pki . Tests/e2e/pki.sh
on sh -c 'cd $0 && openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=gluster \
    -keyout glusterfs.key -out glusterfs.pem 2>/dev/null && cp glusterfs.pem glusterfs.ca' "$SSL_DIRECTORY" || fail "certificates"
encrypts() { on journalctl --no-pager -u gd2-pmap | grep -q "management encryption enabled"; }
wait_for 20 encrypts || wrong "gd2-pmap does not get the certificates"
on tar -C "$SSL_DIRECTORY" -c glusterfs.{pem,key,ca} | there tar -C "$SSL_DIRECTORY" -x
there sh -c "touch /var/lib/glusterd/secure-access && mount -t glusterfs $address:/gv0 /mnt/there && cat /mnt/there/file && umount /mnt/there" ||
    wrong "another host cannot mount the volume with management encryption"
on glustercli volume set gv0 performance.cache-size 64MB || fail "volume set"
wait_for 20 online gv0 3 || fail "bricks are not online"
bricks=$(on pgrep -x glusterfsd | sort | xargs)
for unit in $units; do
    on systemctl restart $unit || fail "restart of $unit"
    wait_for 20 peers || fail "REST after a restart of $unit"
    on sh -c "echo $unit >>/mnt/gv0/file" || fail "write after a restart of $unit"
done
# The option table is read from the xlators again if the cache is missing.
on systemctl stop gd2-rest; on rm /var/lib/gd2/rest/xlators; on journalctl --rotate; on journalctl -q --vacuum-time=1s
on systemctl start gd2-rest || fail "start of gd2-rest"
wait_for 30 tables || fail "the xlators are not read again"
on sh -c 'kill -9 $(pgrep -x glusterfsd | head -n 1)'
# The killed brick is shown as online until its exit is detected.
started_again() {
    local now; now=$(on pgrep -x glusterfsd | sort | xargs)
    [ "$(wc -w <<<"$now")" = 3 ] && [ "$now" != "$bricks" ] && online gv0 3
}
wait_for 60 started_again || fail "a killed brick is not started again"
on sh -c "[ \$(wc -l </mnt/gv0/file) = 6 ]" || fail "the file is not whole"
# When a disk is wiped and remounted, gd2-brickd must see the new mount and be able to set the volume ID.
on glustercli volume profile gv0 start || wrong "profile start"
on glustercli volume profile gv0 info cumulative | grep -q "No. of calls" || wrong "no brick says what it has done"
[ "$(on glustercli volume statedump gv0 mem -o name | grep -c '\.dump\.')" -ge 3 ] || wrong "bricks do not write their state"
on glustercli volume reset-brick gv0 h1:/mnt/disk/b3 start || fail "reset-brick start"
on sh -c 'umount /mnt/disk && mount -t tmpfs disk /mnt/disk && mkdir /mnt/disk/b3' || fail "the disk of a stopped brick is held"
on glustercli volume reset-brick gv0 h1:/mnt/disk/b3 commit || fail "reset-brick commit"
wait_for 60 on cmp -s /data/b1/file /mnt/disk/b3/file || wrong "the new disk is not filled"
# glfsheal, which resolves split brain, must be able to connect to the bricks, although gd2-brickd itself cannot.
heal() { on glustercli volume heal gv0 split-brain latest-mtime /none 2>&1; }
grep -q "No such file" <<<"$(heal)" || wrong "glfsheal asks no brick: $(heal)"
# gd2-pmap uses its own /proc to identify the owner of a local connection.
clients() { on curl -sf --unix-socket /run/gd2/rest.sock http://x/v1/volumes/gv0/clients; }
trusted() { clients | jq -e --arg a "$address" 'any(.[]; .trusted and (.address | startswith($a)))'; }
wait_for 20 trusted || wrong "root's mount is no trusted client: $(clients)"
on umount /mnt/gv0
on glustercli volume stop gv0 --yes || fail stop
on glustercli volume delete gv0 --yes || fail delete
[ -z "$(on pgrep -x glusterfsd)" ] || fail "bricks run on"
# No daemon's mount namespace may keep the disk busy. Cleanup of the brick continues after the delete returns.
wait_for 20 on umount /mnt/disk || wrong "the disk cannot be unmounted"
for unit in $units; do
    on grep -q ' /mnt/disk ' "/proc/$(pid $unit)/mountinfo" && wrong "$unit still has the disk mounted"
done
on systemctl restart $units || fail "restart of all"
for unit in $units; do
    [ "$(on systemctl show -p NRestarts --value $unit)" = 0 ] || wrong "$unit ended by itself"
done
[ $failed = 0 ] && say "done"
exit $failed
