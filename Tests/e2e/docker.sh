# Docker and Podman share volumes of both kinds through gd2-docker. Containers keep their files when the plugin is killed,
# start without the REST API, and never start on an empty directory. A removal spares volumes that are in use or existed.
. Tests/e2e/node.sh

# The runtimes get private directories, and no cgroups or networks of their own.
mounts=$(findmnt -rn -o TARGET | grep ^/opt/)
mkdir /run/opt && mount --rbind /opt /run/opt || fail "cannot keep /opt"
for directory in /etc /var/lib /var/cache /opt; do
    mkdir -p /run/{upper,work}$directory
    mount -t overlay -o lowerdir=$directory,upperdir=/run/upper$directory,workdir=/run/work$directory test $directory ||
        fail "cannot cover $directory"
done
# An overlay hides the mounts below it, and the Swift toolchain may be one.
for point in $mounts; do mount --bind "/run$point" "$point" || fail "cannot uncover $point"; done
for directory in /var/lib/{containers,docker,gd2,glusterd} /etc/gd2; do mkdir -p $directory && mount -t tmpfs test $directory; done
! findmnt /sys/fs/cgroup/unified >/dev/null || umount /sys/fs/cgroup/unified
for point in $(findmnt -rn -t cgroup -o TARGET); do mount -o remount,bind,ro "$point"; done
printf '#!/bin/sh\nexec /usr/bin/crun --cgroup-manager=disabled "$@"\n' >/run/crun-plain; chmod +x /run/crun-plain
printf '[engine]\ncgroup_manager = "cgroupfs"\nevents_logger = "none"\nlock_type = "file"\nruntime = "crun"\n' >/etc/containers/containers.conf
install -D units/docker/podman.conf /etc/containers/containers.conf.d/gd2.conf

node_start
cli device add localhost /run/bricks || fail "no device"
cli volume create pool localhost:/run/bricks/pool --create-brick-dir force && cli volume start pool || fail "no pool"
plugin() { keep "$1" "$BIN/gd2-docker" --set mount-wait-seconds=1 "${@:2}" & }
plugin gd2-docker
# Podman uses a second plugin, which stands for another host.
sed -i 's|/run/docker/plugins/gd2.sock|/run/other.sock|' /etc/containers/containers.conf.d/gd2.conf
plugin other --set socket=/run/other.sock --set state-directory=/run/other-state --set mount-directory=/run/other
echo '{}' >/run/daemon.json
/usr/sbin/dockerd --config-file /run/daemon.json --add-runtime plain=/run/crun-plain --default-runtime plain --storage-driver vfs \
    --exec-opt native.cgroupdriver=cgroupfs --bridge none --iptables=false --ip-forward=false >"$RUN/dockerd.log" 2>&1 &
docker() { /usr/bin/docker --host unix:///run/docker.sock "$@"; }
podman() { command podman --storage-driver vfs "$@"; }
in_docker() { docker run --rm --network host -v "$1:/d" box sh -ec "$2"; }
in_podman() { podman run --rm --cgroups disabled --network host -v "$1:/d" localhost/box sh -ec "$2"; }
wait_for 60 dockerd docker info || fail "dockerd does not start: $(tail "$RUN/dockerd.log")"
Tests/harness/box /run/box.tar && docker import /run/box.tar box >/dev/null && podman import -q /run/box.tar localhost/box >/dev/null ||
    fail "no image"

say "create and share"
exits '@(1|12[567])' 'invalid size "10"' docker volume create -d gd2 -o size=10 whole
docker volume create -d gd2 -o size=400M whole && docker volume create -d gd2 -o Size=10m -o pool=pool my.small || fail create
[ "$(docker volume inspect -f '{{.Scope}}' whole)" = global ] || fail "the scope is not global"
for name in whole my.small; do
    in_docker $name "[ -z \"\$(ls -A /d)\" ]; echo $name >/d/file" || fail "Docker cannot write to $name"
    podman volume create --driver gd2 $name && in_podman $name "grep -x $name /d/file" || fail "Podman cannot read $name"
done
exits '@(1|12[567])' 'quota exceeded' in_podman my.small 'dd if=/dev/zero of=/d/big bs=1M count=40 conv=fsync'

say "the plugin is killed while a container writes"
docker run -d --name writer --network host -v whole:/d box sh -ec 'while [ ! -e /d/stop ]; do echo x >>/d/log; sleep 0.1; done' ||
    fail "no writer"
node_hold gd2-docker; node_release gd2-docker
wait_for 30 plugin listens /run/docker/plugins/gd2.sock || fail "the plugin does not return"
docker cp writer:/d/file /run/copy && in_docker whole true || fail "no second mount"
exits '@(1|12[567])' "in use on $(hostname)" podman volume rm whole
in_podman whole 'touch /d/stop' && [ "$(docker wait writer)" = 0 ] || fail "the writer failed: $(docker logs writer)"
docker rm writer

say "without the REST API and the store"
node_hold gd2-rest; node_hold gd2-etcd
in_docker whole 'grep -x whole /d/file' || fail "no mount without the REST API"
node_release gd2-rest; node_release gd2-etcd
settle

say "claims follow a rename"
cli volume rename pool shared && cli volume rename docker-whole renamed || fail rename
for name in whole my.small; do in_docker $name "grep -x $name /d/file" || fail "$name is lost"; done

say "an unavailable volume is not replaced with an empty directory"
cli volume stop renamed --yes || fail stop
exits '@(1|12[567])' 'cannot mount gd2 volume whole' in_docker whole true
exits '@(1|12[567])' 'cannot mount gd2 volume whole' in_podman whole true

say "removal"
docker volume create -d gd2 -o volume=pool old && in_docker old 'echo old >/d/kept' || fail "no existing volume"
docker volume rm whole old && podman volume rm my.small || fail "cannot remove"
no_output docker volume ls -q || fail "Docker still has $(docker volume ls -q)"
[ "$(cli volume list -o json | jq -r '.[].name')" = shared ] && grep -q old /run/bricks/pool/kept || fail "volumes: $(cli volume list)"
left=$(find /run/bricks/pool/claims /run/{gd2-docker,other}/volumes -mindepth 1)
[ -z "$left" ] || fail "left: $left"

say "a pool with an offline set"
mkdir /run/two && mount -t tmpfs -o size=100M test /run/two || fail "no disk"
cli volume create two localhost:/run/two/{a,b} --create-brick-dir force && cli volume set two storage.reserve 50 &&
    cli volume start two || fail "no second pool"
# Docker's plugin has never seen this claim.
podman volume create --driver gd2 -o pool=two -o size=10M far && in_podman far 'echo far >/d/file' || fail "no claim"
brick=$(pgrep -f -- '[-]-brick-name /run/two/b ') || fail "no brick process"
# gd2-brickd must keep running for the other pool, and cannot start a brick without its directory.
kill -STOP "$brick" && mv /run/two/{b,away} && kill -9 "$brick" || fail "cannot stop the brick"
exits '@(1|12[567])' 'cannot mount gd2 volume far' in_docker far true
exits '@(1|12[567])' 'cannot mount gd2 volume far' in_podman far true
docker volume create -d gd2 -o pool=shared -o size=10M near && in_docker near true || fail "the healthy pool is affected"
mv -T /run/two/{away,b} && cli volume start two force || fail "cannot start the brick"
wait_for 60 "the claim" in_docker far 'grep -x far /d/file' || fail "the claim is hidden"

say "a full pool"
head -c 60M /dev/zero >/run/two/filler
is_full() { in_docker far "for i in $(echo {1..20}); do ! touch /d/$RANDOM.\$i || exit 1; done"; }
wait_for 30 "a full pool" is_full || fail "the pool is not full"
docker volume rm far || fail "cannot remove a claim from a full pool"
say "done"
