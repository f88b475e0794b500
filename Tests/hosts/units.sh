# The systemd units behave as an administrator expects. An invalid setting stops its unit and is reported immediately.
# gd2.target stops and restarts the daemons but not the bricks. All units can be restarted with one glob pattern, and
# uninstall is refused while gd2 is running.
. Tests/hosts/library
diagnose() {
    on systemctl --no-pager -l status 'gd2-*' 2>&1 | grep -v '^ *[├└]' | tail -n 80
    on journalctl --no-pager -n 150 -o short-monotonic 2>&1 | cut -c1-220 | tail -n 150
}
# A host has its own /tmp and none of this machine's mounts, so it may not see the checkout otherwise.
LABBIND=$PWD cluster_start 1
answers() { on glustercli volume list; }
on() { timeout -k 1 $((30 * PATIENCE)) Tests/hosts/boot exec h1 "$@"; }
wait_for 30 answers || fail "gd2 does not answer"

for program in gd2-rest $(short || echo gd2-store gd2-pmap gd2-brickd); do
    say "a wrong setting of $program"
    on sh -c "cp /etc/gd2/$program.toml /data/saved 2>/dev/null; echo 'log-level = \"debgu\"' >/etc/gd2/$program.toml"
    on systemctl restart $program && fail "$program started"
    failed() { on systemctl --failed --no-legend | grep "$program.service"; }
    wait_for 5 failed || fail "$program.service does not count as failed"
    on systemctl show -p NRestarts --value $program | grep -qx 0 || fail "$program was started again"
    if [ $program = gd2-rest ]; then
        said=$(on glustercli ping 2>&1) && fail "ping without gd2-rest"
        grep -q "gd2-rest.service has failed because its configuration is invalid" <<<"$said" || fail "ping does not name the unit: $said"
    fi
    on sh -c "rm /etc/gd2/$program.toml; [ ! -e /data/saved ] || mv /data/saved /etc/gd2/$program.toml"
    on systemctl restart $program || fail "$program does not start with a right setting"
    wait_for 30 answers || fail "gd2 does not answer after $program was corrected"
    [ -z "$(on systemctl --failed --no-legend)" ] || fail "something has still failed: $(on systemctl --failed --no-legend)"
done

say "a misnamed configuration file"
ignored() { on glustercli doctor -o json | grep /etc/gd2/rest.toml; }
on touch /etc/gd2/rest.toml
wait_for 30 ignored || fail "doctor does not report the file"
on rm /etc/gd2/rest.toml

say "a host name that only DNS resolves"
# The server answers every A query with h1's address, and other queries with no records.
on systemd-run -q -u dns --socket-property=ListenDatagram=127.0.0.1:53 python3 -c '
import socket
server, address = socket.socket(fileno=3), socket.inet_aton(socket.gethostbyname("h1"))
while True:
    query, client = server.recvfrom(512)
    is_a = query[-3] == 1
    record = bytes.fromhex("c00c 0001 0001 00000000 0004") + address
    server.sendto(query[:2] + bytes([129, 128, 0, 1, 0, is_a, 0, 0, 0, 0]) + query[12:] + record * is_a, client)
' || fail "cannot start a name server"
on sh -c 'rm -f /etc/resolv.conf; echo nameserver 127.0.0.1 >/etc/resolv.conf'
wait_for 30 on getent ahostsv4 storage.test || fail "the name server does not respond"
on glustercli peer show storage.test || fail "gd2-rest cannot resolve the name"
on systemctl stop dns.socket dns.service

on glustercli volume create gv0 h1:/data/gv0 force && on glustercli volume start gv0 || fail "cannot start a volume"
on mount -t glusterfs h1:/gv0 /mnt || fail mount
brick=$(on pgrep -x glusterfsd)
serves() { on sh -c 'echo x >>/mnt/file && sync /mnt/file' && [ "$(on pgrep -x glusterfsd)" = "$brick" ]; }
invocations() { on systemctl show -P InvocationID "$@" | grep .; }
daemons() { invocations gd2-{store,etcd,pmap,brickd,rest}.service; }
active() { on systemctl list-units --plain --no-legend --state=active,activating,deactivating 'gd2-*'; }
stopped() { local units; units=$(active) && [ -z "$units" ]; }
restart() { # UNIT...
    local before sockets
    before=$(daemons) sockets=$(invocations 'gd2-*.socket' | sort)
    on systemctl restart "$@" || fail "restart of $*"
    [ "$(daemons | grep -cvxF "$before")" = 5 ] || fail "a restart of $* does not restart all five daemons"
    [ "$(invocations 'gd2-*.socket' | sort)" = "$sockets" ] || fail "a restart of $* closes sockets"
    wait_for 30 answers && serves || fail "the volume does not work after a restart of $*"
}
stop_target() {
    on systemctl stop gd2.target || fail "stop of gd2.target"
    wait_for 20 stopped || fail "these units outlive gd2.target: $(active)"
    answers && fail "gd2 responds after a stop of gd2.target"
    serves && stopped || fail "the mount fails after a stop of gd2.target, or starts a daemon"
}
# The units were enabled one by one, so the target is inactive in the first two rounds.
say "gd2.target"
stop_target
on systemctl start gd2-pmap gd2-rest && wait_for 30 answers || fail "start of single units"
restart gd2.target
restart gd2.target
short || restart gd2-{store,etcd,pmap,brickd,rest}
stop_target
on systemctl start gd2.target && wait_for 30 answers && serves || fail "start of gd2.target"

say "glusterd.service"
stands_in() { on systemctl is-active glusterd && alike "$(on pidof glusterd)" "$(on pgrep -fx '/usr/lib/gd2/glusterd infinity')"; }
is_down() { ! on systemctl is-active glusterd && ! on pidof glusterd; }
wait_for 20 stands_in || fail "glusterd.service is not active while gd2 serves"
before=$(daemons)
on systemctl enable --now glusterd && on systemctl restart glusterd && stands_in || fail "restart of glusterd.service"
restarted() { [ "$(daemons | grep -cvxF "$before")" = 5 ] && answers; }
wait_for 30 restarted && serves || fail "a restart of glusterd.service does not restart gd2"
# With its sockets open, the client's next reconnection would start gd2-pmap again.
on systemctl stop gd2-pmap 'gd2-pmap*.socket' && wait_for 20 is_down && answers || fail "a stop of gd2-pmap must affect only glusterd.service"
on systemctl stop glusterd && wait_for 20 stopped && serves || fail "a stop of glusterd.service does not stop gd2: $(active)"
on systemctl start glusterd && stands_in && wait_for 30 answers && serves || fail "glusterd.service does not start gd2"
on systemctl disable glusterd
on umount /mnt

say "restart of all"
for round in $(seq "${ROUNDS:-$(short && echo 1 || echo 2)}"); do
    on systemctl restart 'gd2-*' || fail "round $round"
    wait_for 30 answers || fail "no answer after round $round"
done

say "uninstall"
said=$(on make -s -C "$PWD" uninstall 2>&1) && fail "uninstall succeeds while gd2 runs"
grep -q "gd2 runs on this host" <<<"$said" || fail "uninstall fails for another reason: $said"
on test -x /usr/sbin/gd2-store || fail "uninstall has begun"
on systemctl stop 'gd2-*' || fail "stop of all"
on make -s -C "$PWD" uninstall || fail uninstall
on test ! -e /usr/sbin/gd2-store || fail "uninstall leaves programs"
