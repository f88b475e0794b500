# Clients of other GlusterFS versions mount volumes, write, read, and apply a changed option. Versions that Debian no longer ships
# are simulated by op-version, and get a volfile until the volume uses an option that they do not support.
# CLIENTS=root directories of other Debian releases, from: debootstrap --variant=minbase --include=glusterfs-client bullseye DIR
. Tests/e2e/node.sh
ip address add 10.9.0.1/32 dev lo
node_start
cli volume create rep replica 3 localhost:/run/bricks/r{1..6} force && cli volume create ec disperse 3 localhost:/run/bricks/e{1..3} force &&
    cli volume start rep && cli volume start ec || fail create
for root in ${CLIENTS:-}; do
    mount --rbind /dev "$root/dev" && mount -t proc proc "$root/proc" && mount -t tmpfs run "$root/run" || fail "$root"
    version=$(chroot "$root" glusterfs --version | head -n 1)
    for v in rep ec; do
        file=$root/mnt/$version
        chroot "$root" glusterfs -s 10.9.0.1 --volfile-id $v -l /run/$v.log /mnt && cp /bin/bash "$file" || fail "$version, $v: $(grep ' E ' "$root/run/$v.log")"
        cli volume set $v performance.read-ahead on >/dev/null || fail set
        wait_for 20 "the new graph" test -d "$root/mnt/.meta/graphs/active/$v-read-ahead" && cmp /bin/bash "$file" || fail "$version does not follow $v"
        umount "$root/mnt" && cli volume reset $v performance.read-ahead >/dev/null || fail reset
    done
    say "$version works"
done
served() { python3 Tests/e2e/getspec.py rep "$1" 2>&1 | grep -q "type cluster/replicate"; }
for version in 31202 40100 60000 70200; do served $version || fail "no volfile for op-version $version"; done
cli volume set rep cluster.use-anonymous-inode on || fail set
is_too_old() { ! served 70200; }
wait_for 10 "the refusal" is_too_old && served 90000 || fail "an option of GlusterFS 9 keeps out the wrong clients"
