# Open files, locks, the barrier, state dumps of a client and of gd2, and heals of single files.
. Tests/e2e/nodes.sh
nodes_start 1
B=h1:/run/bricks
must volume create rep replica 3 $B/rep{1,2,3} force
must volume create ec disperse 3 $B/ec{1,2,3} force
for v in rep ec; do
    must volume start $v
    on 1 sh -c "mkdir /run/$v && mount -t glusterfs h1:/$v /run/$v && mkdir /run/$v/d && echo old | tee /run/$v/d/'a b' /run/$v/d/other" || fail "mount of $v"
done

say "a lock"
on 1 flock "/run/rep/d/a b" sh -c 'touch /run/locked; until [ -e /run/enough ]; do sleep 0.1; done' & holder=$!
wait_for 30 "the lock" on 1 test -e /run/locked || fail "no lock"
must volume status rep fd | grep "rep2  */d/a b  *1" || fail "$(must volume status rep fd)"
on 1 flock -n "/run/rep/d/a b" true && fail "it is not locked"
must_not "No such file" volume clear-locks rep /none kind all posix
on 1 ln -s d /run/rep/link
must_not "symbolic link" volume clear-locks rep /link/other kind all posix
must volume clear-locks rep "/d/a b" kind Granted POSIX | grep "granted locks=1" || fail "nothing was cleared"
on 1 flock -n "/run/rep/d/a b" true || fail "it is still locked"
on 1 touch /run/enough; wait $holder

say "the barrier"
must volume barrier rep enable
on 1 rm /run/rep/link & remover=$!
held() { cli_on 1 volume status rep callpool | grep UNLINK; }
wait_for 30 "the removal" held && kill -0 $remover || fail "the removal is not held back"
must volume barrier rep disable
wait $remover || fail "the removal has failed"
must_not "was not enabled" volume barrier rep disable

say "state dumps"
on 1 python3 -c '
import ctypes, os, time
api = ctypes.CDLL("libgfapi.so.0")
api.glfs_new.restype = ctypes.c_void_p
volume = ctypes.c_void_p(api.glfs_new(b"rep"))
api.glfs_set_volfile_server(volume, b"tcp", b"10.9.0.1", 24007)
assert api.glfs_init(volume) == 0
print(os.getpid(), file=open("/run/client", "w"), flush=True)
time.sleep(3600)' &
wait_for 30 gfapi on 1 test -s /run/client || fail "no client with gfapi"
pid=$(on 1 cat /run/client)
must_not "no client at" volume statedump rep client 10.9.0.7:$pid
must volume statedump rep client 10.9.0.1:$pid
wait_for 30 "the dump" on 1 sh -c "ls /run/gluster/*.$pid.dump.*" || fail "the client writes no dump"
on 1 kill "$pid"
on 1 sh -c 'echo "metrics-socket = \"/run/gd2/brickd-metrics.sock\"" >/etc/gd2/gd2-brickd.toml'
on 1 node_kill gd2-brickd
dumped() { cli_on 1 statedump | grep "^brick 1 of .*/run/bricks/rep2"; }
wait_for 30 "gd2's dump" dumped || fail "$(cli_on 1 statedump)"

say "one file is healed"
for v in rep ec; do
    must volume heal $v disable
    must volume reset-brick $v $B/${v}3 start force --yes
    on 1 sh -c "echo new | tee /run/$v/d/'a b' /run/$v/d/other && sync /run/$v/d/* && umount /run/$v" || fail write
    [ $v = ec ] || must_not "cannot heal /d/a b" volume heal $v file "/d/a b"
    must volume reset-brick $v $B/${v}3 stop
    must volume heal $v file "/d/a b"
done
on 1 grep new "/run/bricks/rep3/d/a b" && on 1 grep old /run/bricks/rep3/d/other || fail "not just that file was healed"
version() { on 1 getfattr --absolute-names -n trusted.ec.version -e hex "/run/bricks/$1/d/a b" | grep '='; }
alike "$(version ec1)" "$(version ec3)" || fail "the dispersed file is not healed"
must_not "do not have all of the data" volume reset-brick ec $B/ec1 start --yes
must volume heal all info summary | grep "^rep  *3 of 3  *2" || fail "$(must volume heal all info summary)"
must volume heal rep granular-entry-heal disable
must_not "until volume rep is healed" volume heal rep granular-entry-heal enable
must volume heal rep enable
must wait volume rep --for healed
must volume heal rep granular-entry-heal enable
counted() { cli_on 1 volume heal rep statistics | grep "entries healed: 1"; }
wait_for 30 statistics counted || fail "$(cli_on 1 volume heal rep statistics)"
say "done"
