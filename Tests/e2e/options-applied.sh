# `volume set` returns once the bricks enforce the option. The command and the doctor name processes that reject it or need a restart.
. Tests/e2e/node.sh
node_start
cli volume create gv0 replica 3 localhost:/run/bricks/{a,b,c} force && cli volume start gv0 || fail "cannot start gv0"
mkdir /run/mnt && mount -t glusterfs localhost:/gv0 /run/mnt || fail mount
wait_for 30 bricks connected_to_all /run/mnt || fail "the client does not connect"
finding() { cli doctor -o json | jq -r '.findings[] | select(.code == "OPTIONS_NOT_APPLIED").why' | grep -- "$1"; }
# On a busy machine, a process may not respond within the time limit of one command.
confirmed() { no_warning cli volume set gv0 "$@"; }
apply() { wait_for 30 "$1" confirmed "$@" || fail "$(cli volume set gv0 "$@" 2>&1)"; }
warns() { cli volume set gv0 "${@:2}" 2>&1 | grep -- "$1"; }

toggle_read_only() {
    apply features.read-only on
    ! mkdir /run/mnt/d || fail "a read-only volume accepted a write"
    apply features.read-only off
    mkdir /run/mnt/d && rmdir /run/mnt/d || fail "the volume is still read-only"
}
rejects() { ! cli volume set gv0 features.read-only on >/run/said 2>&1 && grep 'brick .*/run/bricks/a rejected' /run/said; }
reject_and_recover() {
    # GlusterFS parses each volfile from a file in /tmp.
    mount --rbind -o ro /tmp /tmp || fail "cannot make /tmp read-only"
    wait_for 30 rejection rejects || fail "no rejection: $(cat /run/said)"
    cat /run/said
    wait_for 30 finding finding rejected || fail "$(cli doctor)"
    mkdir /run/mnt/d && rmdir /run/mnt/d || fail "the bricks did apply the option"
    umount -l /tmp
    is_read_only() { no_finding OPTIONS_NOT_APPLIED && ! touch /run/mnt/f; }
    wait_for 30 recovery is_read_only || fail "$(cli doctor)"
    apply features.read-only off
}
restart() {
    umount /run/mnt
    cli volume stop gv0 --yes && "$@" && cli volume start gv0 && mount -t glusterfs localhost:/gv0 /run/mnt || fail restart
    wait_for 30 bricks connected_to_all /run/mnt || fail "the client does not connect"
}

toggle_read_only
reject_and_recover
end_if_short

say "feature commands wait for their daemons"
cli volume bitrot gv0 enable && pgrep -f bitd >/dev/null || fail "the signer is not running yet"
cli volume bitrot gv0 disable && ! pgrep -f bitd >/dev/null || fail "the signer is still running"
warns 'is not a directory' server.statedump-path /nowhere || fail "a missing statedump directory was accepted"

say "a brick that hangs"
pid=$(pgrep -f -- '[-]-brick-name /run/bricks/b ')
kill -STOP "$pid"
warns '/run/bricks/b has not confirmed' performance.io-thread-count 9 || fail "no warning"
finding '/run/bricks/b has not confirmed' || fail "doctor does not report the brick: $(cli doctor)"
kill -CONT "$pid"

say "a changed graph holds back later options"
cli volume set gv0 features.acl off || fail set
wait_for 30 warning warns 'must restart' performance.io-thread-count 8 || fail "no warning"
wait_for 30 finding finding 'must restart' || fail "$(cli doctor)"

say "bricks that share a process"
restart cli volume set all cluster.brick-multiplex on
no_finding OPTIONS_NOT_APPLIED || fail "the restart did not help"
toggle_read_only
reject_and_recover

say "a quiet log"
apply diagnostics.brick-log-level WARNING
toggle_read_only

say "simple-quota"
if [ "$(op_version)" -lt 110000 ]; then
    warns 'does not exist in GlusterFS 10' feature.simple-quota-pass-through false || fail "GlusterFS 10 accepted simple-quota"
    exit
fi
apply feature.simple-quota-pass-through false
mkdir /run/admin /run/mnt/limited && glusterfs -s localhost --volfile-id gv0 --client-pid=-14 /run/admin || fail mount
setfattr -n trusted.glusterfs.namespace -v true /run/admin/limited && setfattr -n trusted.gfs.squota.limit -v 2000000 /run/admin/limited || fail limit
is_limited() { dd if=/dev/zero of="/run/mnt/limited/$1" bs=128k count=40 oflag=sync 2>&1 | grep 'quota exceeded'; }
is_limited a || fail "the limit is not enforced"
restart true
is_limited b || fail "the limit is gone after a restart"
cli volume reset gv0 all || fail reset
is_limited c || fail "the limit is not enforced after resetting all options"
