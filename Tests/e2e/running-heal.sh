# The bricks of a dispersed set are replaced one after another, each as soon as gd2 allows it, while a client writes. A heal descends
# a deep tree one level at a time, so few entries are pending at any moment. No file may be lost.
. Tests/e2e/node.sh
node_start
cli volume create ec disperse 3 redundancy 1 localhost:/run/bricks/b{1,2,3} force && cli volume start ec || fail "cannot start ec"
# With ctime, differing access times can block the heal of a directory (docs/operators/volumes.md).
cli volume set ec features.ctime off || fail ctime
mkdir /run/mnt /run/model && mount -t glusterfs localhost:/ec /run/mnt || fail mount
wait_for 30 bricks connected_to_all /run/mnt || fail "the client does not connect"
path=/run/model
for level in {1..30}; do path+=/d; mkdir $path; head -c 3M /dev/urandom >$path/f$level; done
cp -r /run/model/. /run/mnt || fail write
for n in $(seq "${ROUNDS:-9}"); do
    replace() { cli volume replace-brick ec "localhost:/run/bricks/b$n" "localhost:/run/bricks/b$((n + 3))" force --yes; }
    wait_for 60 heal replace || fail "$(replace 2>&1)"
    for kept in 1 2; do
        missing=$(cd /run/model && find . -type f | while read -r file; do [ -s "/run/bricks/b$((n + kept))/$file" ] || echo "$file"; done)
        [ -z "$missing" ] || fail "b$n was replaced before b$((n + kept)) had $missing"
    done
    if echo "$n" | dd of="/run/mnt/d/d/new$n" conv=fsync status=none; then echo "$n" >"/run/model/d/d/new$n"; fi
done
umount /run/mnt && mount -t glusterfs localhost:/ec /run/mnt || fail mount
wait_for 30 bricks connected_to_all /run/mnt || fail "the client does not connect"
# A listing fails if the heal creates its directory on the new brick after opendir. EC does not try another brick, because
# it keeps the first error (ec-common.c, ec_dispatch_one_retry). Only that error repeats the comparison.
compare() {
    diff -r /run/model /run/mnt 2>&1 | grep -v '^Only in /run/mnt' >/run/differences
    ! grep -v '/d: File descriptor in bad state$' /run/differences || fail "files are lost"
    [ ! -s /run/differences ]
}
repeats=0
until compare; do [ $((++repeats)) -le 30 ] || fail "listings keep failing: $(</run/differences)"; done
