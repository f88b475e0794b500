# Three hosts of an older version are upgraded one after another, as a package does it, while each host's mount does I/O and
# each host's API changes options. No I/O fails, no brick exits, no acknowledged change is lost, and the schema rises only with
# the last host. Then the first host is downgraded: it is refused if the schema has risen, and keeps working otherwise.
# RELEASED=directory from Tests/released; without it, today's sources pose as an older version.
# A script that sources this one can define the functions before_upgrade and after_upgrade.
. Tests/hosts/library
UNITS="gd2-store gd2-etcd gd2-pmap gd2-brickd gd2-rest"
DAEMONS="gd2-store gd2-pmap gd2-brickd gd2-rest"

# Each version is a tree of installed files.
new=$LABDIR/image old=$LABDIR/old
rm -rf "$old"
mkdir -p "$old"/usr/{bin,sbin,lib/{systemd/system,sysusers.d,tmpfiles.d}}
programs=${RELEASED:-$BIN} units=${RELEASED:-.}/units
add() { packaging/install-program "$programs/$1" "$2" /usr/lib/gd2 "$old" || fail "cannot install $programs/$1"; }
add glustercli /usr/bin
for name in $DAEMONS; do add "$name" /usr/sbin; done
find "$units" -regex '.*[.]\(service\|socket\|path\|target\|slice\)' -exec cp -t "$old/usr/lib/systemd/system" {} +
[ ! -e "$units/gd2-etcd.conf" ] || install -D -m 644 "$units/gd2-etcd.conf" "$old/usr/lib/systemd/system/etcd.service.d/gd2.conf"
cp "$units/gd2.sysusers" "$old/usr/lib/sysusers.d/gd2.conf" && cp "$units/gd2.tmpfiles" "$old/usr/lib/tmpfiles.d/gd2.conf" || fail "no units in $units"
if [ -z "${RELEASED:-}" ]; then
    add gd2-other-build /usr/sbin
    for name in $DAEMONS; do
        sed -i "s|^ExecStart=.*|ExecStart=/usr/sbin/gd2-other-build previous $name|" "$old/usr/lib/systemd/system/$name.service"
    done
fi

unpack() { # HOST TREE
    on "$1" sh -c 'rm -rf /usr/lib/systemd/system/gd2[-.]* /usr/lib/systemd/system/etcd.service.d/gd2.conf; mkdir -p /etc/gd2' &&
        tar -C "$2" --exclude=usr/share -c usr | on "$1" tar -C / -x --no-overwrite-dir
}
runs() { # HOST TREE: true if the host's daemons are the programs that the tree's units start
    local name program pid
    for name in $DAEMONS; do
        program=$(sed -n 's|^ExecStart=/usr/sbin/\([^ ]*\).*|\1|p' "$2/usr/lib/systemd/system/$name.service")
        pid=$(on "$1" systemctl show -P MainPID "$name")
        on "$1" cmp -s "/proc/$pid/exe" - <"$2/usr/lib/gd2/$program" || return
    done
}
switch() { # HOST TREE
    unpack "$@" && LIMIT_ON=60 on "$1" sh -c "systemd-sysusers gd2.conf && systemd-tmpfiles --create gd2.conf &&
        systemctl daemon-reload && systemctl restart $UNITS" && runs "$@"
}
upgrade() { switch "$1" "$new"; }
# The package's prerm runs this at a downgrade. The oldest units conflict with the stand-in for glusterd.
set_back() { LIMIT_ON=60 on "$1" /usr/lib/gd2/glusterd-unit release && switch "$1" "$old"; }
version() { on "$1" glustercli cluster version -o json | jq -e "$2"; }
schema() { version "$1" .version; }
bricks() { on "$1" pgrep -x glusterfsd | sort | tr '\n' ' '; }
# An older release may not report what `settle` reads, or accept the key that `retry` passes. So changes are retried while they
# fail as unavailable (exit status 7), and each failure is printed.
[ -z "${RELEASED:-}" ] || settle() { :; }
has_keys=$("$programs/glustercli" --help | grep -e --idempotency-key)
change() { # HOST ARGS...
    local host=$1 status; shift
    # Without a key, the retry of a change that has finished in the meantime fails.
    [ -z "$has_keys" ] || set -- "$@" --idempotency-key "$(cat /proc/sys/kernel/random/uuid)"
    decided() { on "$host" glustercli "$@" >>"$LABDIR/change" 2>&1; status=$?; [ $status != 7 ]; }
    wait_for 20 decided "$@" # unchecked: the last status is returned
    cat "$LABDIR/change"; rm "$LABDIR/change"
    return "$status"
}

touch "$LABDIR/bare"
boot start 3 || fail boot
for i in 1 2 3; do unpack h$i "$old" || fail "cannot install the older version on h$i"; done
cluster_start 3
cluster_join h2; cluster_join h3; cluster_wait h1 3
for i in 1 2 3; do on h$i mkdir -p /data/b1 /mnt/gv0; done
change h1 volume create gv0 replica 3 h1:/data/b1 h2:/data/b1 h3:/data/b1 force || fail create
change h1 volume start gv0 || fail start
for i in 1 2 3; do on h$i mount -t glusterfs h$i:/gv0 /mnt/gv0 || fail "mount on h$i"; done
for i in 1 2 3; do runs h$i "$old" || fail "h$i does not run the older version"; done
wait_for 40 version h1 '.version == .newest' || fail "the older version does not reach its own schema"
first=$(schema h1) || fail "cannot read the schema"
if declare -F before_upgrade >/dev/null; then before_upgrade; fi
before=$(for i in 1 2 3; do bricks h$i; done)

mkdir "$LABDIR/load"
writes() { # I: writes files through the mount on hI, and reads each one back
    on "h$1" python3 - <<'PY'
import os, time
end, n = time.monotonic() + 3600, 0
while time.monotonic() < end and not os.path.exists("/data/stop"):
    path, text = "/mnt/gv0/%s-%d" % (os.uname().nodename, n % 9), b"%d" % n
    with open(path, "wb") as f:
        f.write(text)
        os.fsync(f.fileno())
    assert open(path, "rb").read() == text, "another content was read"
    n += 1
    time.sleep(0.1)
print(n, "cycles")
PY
}
changes() { # I: changes an option repeatedly, and saves the last acknowledged value in load/hI
    local n=0
    while [ ! -e "$LABDIR/load/stop" ] && kill -0 $$ 2>/dev/null; do
        n=$((n + 1))
        if on "h$1" glustercli volume set gv0 "user.h$1" $n >/dev/null 2>"$LABDIR/load/error$1"; then
            echo $n >"$LABDIR/load/h$1"
        else cat "$LABDIR/load/error$1" >>"$LABDIR/load/errors$1"; fi
        sleep 1
    done
}
loads=()
for i in 1 2 3; do
    echo 0 >"$LABDIR/load/h$i"
    LIMIT_ON=1200 writes $i >"$LABDIR/load/io$i" 2>&1 & loads+=($!)
    changes $i & loads+=($!)
done
further() { # HOST: waits for it to acknowledge two more changes
    local i=${1#h} from
    from=$(cat "$LABDIR/load/h$i")
    more() { [ "$(cat "$LABDIR/load/h$i")" -ge $((from + 2)) ]; }
    wait_for 60 more || fail "$1 acknowledges no changes: $(cat "$LABDIR/load/error$i")"
}
for i in 1 2 3; do further h$i; done

if [ -n "${RELEASED:-}" ]; then
    say "half way and back"
    for step in "upgrade h1" "upgrade h2" "set_back h2" "set_back h1"; do
        $step || fail "$step"
        cluster_wait h1 3 90; for j in 1 2 3; do further h$j; done
        # Run a transaction across both versions, once with each version as the coordinator.
        for j in 1 3; do
            change h$j volume create mixed h{1,2,3}:/data/mixed force && change h$j volume delete mixed --yes || fail "a volume after $step"
            for k in 1 3; do wait_for 30 on h$k sh -c 'glustercli volume info mixed; [ $? = 5 ]' || fail "h$k keeps the volume"; done
        done
    done
fi

for i in 1 2 3; do
    [ "$(schema h1)" = "$first" ] || fail "the gates are open before h$i is upgraded"
    if [ $i = 3 ] && [ -z "${RELEASED:-}" ] && [ "$(glusterfsd --version | awk 'NR == 1 { print int($2) }')" -ge 11 ]; then
        change h1 volume set gv0 cluster.rmdir-optimize off | grep "requires store schema 4" ||
            fail "a GlusterFS 11 option was accepted before h3 was upgraded"
    fi
    began=$(date +%s%N)
    upgrade h$i || fail "the units of h$i do not start"
    wait_for 60 rest_answers h$i || fail "REST of h$i does not answer"
    say "h$i upgraded in $((($(date +%s%N) - began) / 1000000)) ms"
    cluster_wait h1 3 90; for j in 1 2 3; do further h$j; done
done
newest=$(version h2 .newest) || fail "cannot read the newest schema"
say "schema $first at the start, $newest at the end"
[ -n "${RELEASED:-}" ] || [ "$newest" -gt "$first" ] || fail "gd2-other-build does not pose as an older schema"
wait_for 40 version h2 ".version == $newest" || { on h1 glustercli cluster version; fail "the gates stay closed"; }
on h1 glustercli cluster version

say "h1 is set back"
set_back h1 || fail "the older version does not start on h1"
if [ "$newest" -gt "$first" ]; then
    # Older releases print the second text.
    denied() { on h1 glustercli volume set gv0 user.x 1 2>&1 | grep -q -e "is too old for this cluster" -e "downgrade across a gate refused"; }
    wait_for 60 denied || fail "h1 of the version before changes a newer store"
else
    further h1
fi
further h2; further h3
upgrade h1 || fail "the units of h1 do not start again"
further h1
cluster_wait h1 3 90
# An older version's self-heal daemon is replaced, because it runs without packaging/heal-guard.
guarded() { local pid; pid=$(on "$1" pgrep -f 'shd/gv0 .*process-name gd2-shd') && on "$1" grep -q libgd2-heal "/proc/$pid/maps"; }
for i in 1 2 3; do wait_for 30 guarded h$i || fail "h$i does not run one self-heal daemon with a guard"; done

touch "$LABDIR/load/stop"; for i in 1 2 3; do on h$i touch /data/stop; done
wait "${loads[@]}"
# Changes that h1 and h3 acknowledged reach h2 after a short delay.
has() { got=$(on h2 glustercli volume get gv0 "user.h$1" -o json | jq -r '.. | .value? // empty' | head -n 1); [ "${got:-0}" -ge "$2" ]; }
for i in 1 2 3; do
    grep -q "cycles" "$LABDIR/load/io$i" || fail "I/O on h$i: $(cat "$LABDIR/load/io$i")"
    last=$(cat "$LABDIR/load/h$i")
    wait_for 20 has $i "$last" || fail "h$i: $last was acknowledged, and the store has ${got:-nothing}"
    say "h$i: $(cat "$LABDIR/load/io$i"); $last changes acknowledged, the store has $got; refused: $(sort "$LABDIR/load/errors$i" 2>/dev/null | uniq -c | tr '\n' ';' | head -c 300)"
done
[ "$(for i in 1 2 3; do bricks h$i; done)" = "$before" ] || fail "bricks ended"
if declare -F after_upgrade >/dev/null; then after_upgrade; fi
for i in 1 2 3; do on h$i umount /mnt/gv0; done
rm -rf "$old"
say "done"
