# Behavior that GlusterFS clients rely on: mounts with transport=tcp, backup volfile servers, and auth.allow with
# subnets. A new node can host bricks as soon as it has joined.
. Tests/e2e/nodes.sh
nodes_start 2
line=$(cli_on 1 peer token create) || fail token
cli_on 2 ${line#glustercli } || fail join
on 2 ln -s /run/bricks/a /run/bricks/link
cli_on 1 volume create gv0 h2:/run/bricks/link force 2>"$E2E_DISK/out" && fail "a brick on a symbolic link"
grep -q "symbolic link" "$E2E_DISK/out" || fail "not named: $(cat "$E2E_DISK/out")"
cli_on 1 volume create gv0 replica 2 h{1,2}:/run/bricks/a force --create-brick-dir || fail "no volume on a peer that has just joined"
cli_on 1 volume start gv0 || fail start

on 2 mkdir -p /run/mnt
on 2 mount -t glusterfs -o transport=tcp h1:/gv0 /run/mnt || fail "mount -o transport=tcp"
on 2 grep -q "available volfile servers: 10.9.0.2:24007" /var/log/glusterfs/run-mnt.log || fail "the client knows no other server"
on 2 umount /run/mnt

say "a mount of 127.0.0.1 still gets volfiles after gd2-pmap restarts"
on 2 mount -t glusterfs 127.0.0.1:/gv0 /run/mnt || fail "cannot mount 127.0.0.1"
on 2 node_hold gd2-pmap; on 2 node_release gd2-pmap
must volume set gv0 performance.quick-read off
has_new_graph() { on 2 sh -c 'ls /run/mnt && cd /run/mnt/.meta/graphs/active && test -d gv0-client-0 -a ! -d gv0-quick-read'; }
wait_for 60 "the new volfile" has_new_graph || fail "$(on 2 tail /var/log/glusterfs/run-mnt.log)"
on 2 umount /run/mnt

# A mount on a node is trusted only if it fetches its volfile over the local socket, so h1's brick does not trust this one.
mounts() { # ALLOW yes|no: checks whether a mount from h2's address succeeds
    cli_on 1 volume set gv0 auth.allow "$1" >/dev/null || fail "auth.allow $1"
    allowed() { on 1 cat /proc/self/mounts >/dev/null; on 2 sh -c 'mount -t glusterfs h1:/gv0 /run/mnt && umount /run/mnt'; }
    is_denied() { on 2 sh -c ': >/var/log/glusterfs/run-mnt.log'; ! allowed && on 2 grep -q "Authentication failed" /var/log/glusterfs/run-mnt.log; }
    if [ "$2" = yes ]; then wait_for 30 "a mount with $1" allowed; else wait_for 30 "a refusal with $1" is_denied; fi
}
for case in 10.9.0.2/32:yes 10.9.0.1/32:no 10.9.0.2/31:yes 10.9.16.0/20:no 10.9.0.0/20:yes; do
    mounts "${case%:*}" "${case#*:}" || fail "auth.allow ${case%:*}: not $case"
done
exits 2 auth.allow cli_on 1 volume set gv0 auth.allow 10.9.0.1-10.9.0.2

say "old scripts"
exits 2 "nothing was changed" on 1 sh -c "echo n | '$BIN/glustercli' volume stop gv0"
on 1 sh -c "'$BIN/glustercli' volume stop gv0 </dev/null" 2>"$E2E_DISK/out" && fail "stopped unasked"
grep -q "Add --yes" "$E2E_DISK/out" || fail "no way out: $(cat "$E2E_DISK/out")"
on 1 sh -c "echo y | '$BIN/glustercli' volume stop gv0" || fail "a piped answer is none"
say "done"
