# On one host with systemd, each unit is restarted in turn under client load, and then the host reboots. The load consists of
# HTTP requests, GETSPEC and PORTBYBRICK calls, and file writes.
. Tests/hosts/library
on() { timeout -k 1 $((30 * PATIENCE)) Tests/hosts/boot exec h1 "$@"; }
diagnose() {
    on systemctl --no-pager -l status 'gd2-*' 2>&1 | tail -n 60
    on journalctl --no-pager -n 60 2>&1 | tail -n 80
    on journalctl --no-pager -u gd2-pmap -u gd2-brickd | tail -n 50
    on tail -n 100 /var/log/glusterfs/mnt-gv0.log
}
boot start 1 || fail boot
on systemd-sysusers && on systemd-tmpfiles --create || fail users
on systemctl daemon-reload
on systemctl enable -q --now gd2-store gd2-etcd gd2-pmap gd2-brickd gd2-rest || fail "units do not start"
peers() { [ "$(on curl -sf --unix-socket /run/gd2/rest.sock http://x/v1/peers | jq length)" -gt 0 ]; }
wait_for 60 peers || fail "REST does not answer"
tables() { on journalctl --no-pager -u gd2-rest | grep -q 'using the option table of the installed xlators'; }
wait_for 60 tables || fail "the xlators are not read within the sandbox"
for i in 1 2 3; do on mkdir -p /data/b$i; done
settle h1
on glustercli volume create gv0 replica 3 h1:/data/b1 h1:/data/b2 h1:/data/b3 force || fail create
on glustercli volume start gv0 || fail start
on mkdir -p /mnt/gv0
on mount -t glusterfs 198.51.100.1:/gv0 /mnt/gv0 || fail mount
on systemctl --no-pager list-units 'gluster-*' | head -n 8
on ps -o user=,comm= -C gd2-store,gd2-rest,gd2-pmap,gd2-brickd,etcd
bricks=$(on pgrep -x glusterfsd | sort | tr '\n' ' ')

# This path has characters that systemd or a shell would expand. The unit's name and command line must preserve them.
odd='/data/c$HOME${x}%n;b'
on mkdir "$odd"
on glustercli volume create gv1 "h1:$odd" force || fail "create with an odd path"
on glustercli volume start gv1 || { on glustercli volume status gv1; fail "a brick with an odd path does not start"; }
brick=$(on glustercli volume status gv1 -o json | jq -r '.[0].pid')
on grep -zqxF -- "$odd" "/proc/$brick/cmdline" || fail "its path is changed: $(on cat "/proc/$brick/cmdline" | tr '\0' ' ')"
[ "$(on readlink "/proc/$brick/fd/1023")" = /dev/null ] || fail "a brick's table of descriptors is small at its start"
[ "$(on ps -o comm= -p "$brick")" = glusterfsd ] || fail "the brick is not its unit's main process"
on systemctl daemon-reload
bad=$(on systemctl list-units --all --no-legend 'gluster-*' | grep -v ' loaded ') && fail "systemd cannot read a unit again: $bad"
on glustercli volume stop gv1 --mode=script || fail "stop of gv1"
ended() { on sh -c 'journalctl --sync; journalctl --no-pager -o cat' | grep 'gluster-brick-gv1-.*Deactivated successfully'; }
wait_for 20 ended || fail "the end of a brick is not an orderly one for systemd"
on sh -c 'journalctl --no-pager -o cat' | grep 'gluster-brick-gv1-.*Failed with' && fail "an orderly end is told as a failure"
program=$(on sh -c 'command -v glusterfsd')
on mv "$program" /data/glusterfsd
said=$(on glustercli volume start gv1 --timeout 5 2>&1) && fail "started without glusterfsd"
on glustercli volume status gv1 | grep -F "$program: No such file" || { echo "$said"; on glustercli volume status gv1; fail "what is missing is not named"; }
on mv /data/glusterfsd "$program"
back() { on glustercli volume status gv1 -o json | jq -e 'all(.[]; .online)'; }
wait_for 60 back || fail "the brick is not started when glusterfsd is back"
on glustercli volume stop gv1 --mode=script || fail "stop of gv1"
on glustercli volume delete gv1 --yes || fail "delete of gv1"

cp Tests/hosts/load.py "$LABDIR/h1/data/load.py"
boot exec h1 python3 /data/load.py /data/load-ends >"$LABDIR/load.out" 2>&1 & load=$!
rounds() { cat "$LABDIR/h1/data/load-ends.rounds" 2>/dev/null || echo 0; }
further() { # ROUNDS: waits until every operation of the load has completed 100 more times
    local want=$(($1 + 100))
    more() { [ "$(rounds)" -ge $want ]; }
    wait_for 20 more || { cat "$LABDIR/load.out"; fail "the load does not go on"; }
}
further 0
for unit in gd2-pmap gd2-rest gd2-brickd gd2-store gd2-etcd gd2-pmap gd2-brickd gd2-rest; do
    began=$(date +%s%N)
    on systemctl restart $unit || fail "restart of $unit"
    echo "restart of $unit took $((($(date +%s%N) - began) / 1000000)) ms"
    further "$(rounds)"
done
on touch /data/load-ends
wait $load; status=$?
cat "$LABDIR/load.out"
[ $status = 0 ] || { fail "the load met an error: $(grep ERROR "$LABDIR/load.out")"; }
[ "$(on pgrep -x glusterfsd | sort | tr '\n' ' ')" = "$bricks" ] || fail "bricks were restarted"

on sh -c "kill -9 $(on glustercli volume status gv0 -o json | jq '.[] | select(.info.path == "/data/b2") | .pid')"
told() { on journalctl --no-pager -p warning VOLUME=gv0 BRICK=/data/b2 | grep 'process exited'; }
wait_for 20 told || { on glustercli volume status gv0 -o json; fail "the end of a brick is not logged by its name"; }

echo "reboot"
on umount /mnt/gv0
boot stop h1; boot start 1 || fail "second boot"
echo "booted"
on mkdir -p /mnt/gv0
wait_for 60 online gv0 3 || fail "bricks are not back after a reboot"
on mount -t glusterfs 198.51.100.1:/gv0 /mnt/gv0 || fail "mount after the reboot"
echo "files after the reboot: $(on sh -c 'ls /mnt/gv0 | wc -l')"
on umount /mnt/gv0

echo "reboot without gd2-store and gd2-etcd"
on systemctl disable -q gd2-store gd2-etcd gd2-store.socket
on systemctl mask -q gd2-store.service gd2-etcd.service
boot stop h1; boot start 1 || fail "third boot"
on mkdir -p /mnt/gv0
mounted() { on sh -c 'mountpoint -q /mnt/gv0 || timeout 10 mount -t glusterfs 198.51.100.1:/gv0 /mnt/gv0; mountpoint -q /mnt/gv0'; }
wait_for 60 mounted || fail "no mount without the store"
# The mount may succeed before two bricks are connected, and it rejects writes until then.
works() { on sh -c 'echo works >/mnt/gv0/without-store && grep -x works /mnt/gv0/without-store'; }
wait_for 30 works || fail "no I/O without the store"
on umount /mnt/gv0
echo "done"
