# Docker and Podman share volumes between two hosts under the shipped units, also with Compose and Swarm. Restarting the plugin
# disturbs no container, and after a power failure containers with a restart policy find their files although gd2 starts late.
. Tests/hosts/library
export LIMIT_ON=60
diagnose() {
    for host in $(hosts_up); do on "$host" journalctl --no-pager -u 'gd2-docker*' -u docker -u podman-restart -n 25 | cut -c1-300; done
}
make -s install-docker DESTDIR="$LABDIR/extra" BIN="$BIN" >/dev/null || fail "make install-docker"
# h1 runs gd2. h2 runs only containers, and has a provisioner's token.
boot start 2 || fail boot
suite_start h1
wait_for 60 rest_answers h1 || fail "gd2 does not start"
settle h1
gd2() { on h1 glustercli "$@" || fail "glustercli $*"; }
on h1 sh -ec 'truncate -s 3G /data/disk; mkfs.btrfs -q /data/disk >/dev/null; echo "/data/disk /data/device btrfs loop 0 0" >>/etc/fstab
    mkdir /data/device; systemctl daemon-reload; mount /data/device' || fail "no disk"
gd2 device add h1 /data/device
gd2 volume create docker-pool h1:/data/pool --create-brick-dir force; gd2 volume start docker-pool
gd2 user create docker --role provisioner --volume 'docker-*'
gd2 user token create docker >"$LABDIR/h2/data/token"
on h1 cat /var/lib/gd2/rest/https.pem >"$LABDIR/h2/data/ca.pem"
printf 'endpoints = ["https://h1:24007"]\ntoken-file = "/data/token"\nca-file = "/data/ca.pem"\n' | on h2 tee /etc/gd2/gd2-docker.toml >/dev/null
# Only /etc and /data survive a reboot of these hosts.
for host in h1 h2; do
    Tests/harness/box "$LABDIR/$host/data/box.tar" || fail "no image"
    on $host sh -e <<'SETUP' || fail "no runtimes on $host"
printf 'state-directory = "/data/gd2-docker"\nmount-wait-seconds = 2\n' >>/etc/gd2/gd2-docker.toml
mkdir -p /etc/docker
echo '{"data-root": "/data/docker", "storage-driver": "vfs", "bridge": "none", "iptables": false}' >/etc/docker/daemon.json
printf '[storage]\ndriver = "vfs"\ngraphroot = "/data/podman"\nrunroot = "/run/containers/storage"\n' >/etc/containers/storage.conf
printf '[engine]\ncgroup_manager = "cgroupfs"\nruntime = "runc"\n' >/etc/containers/containers.conf
systemctl enable -q --now gd2-docker.socket docker
systemctl enable -q podman-restart
docker import /data/box.tar box >/dev/null
podman import -q /data/box.tar box >/dev/null
SETUP
done
run() { on "$1" "$2" run --rm --network host -v "$3:/d" box sh -ec "$4"; } # HOST RUNTIME VOLUME SCRIPT

say "write on one host, restart the plugins, read on the other"
on h2 docker volume create -d gd2 -o size=400M data && on h2 podman volume create --driver gd2 -o size=20M -o pool=docker-pool small || fail create
run h2 docker data 'echo from-h2 >/d/file' && run h2 podman small 'echo from-h2 >/d/file' || fail write
on h2 docker run -d --name writer --network host -v data:/d box sh -ec 'exec >/d/log; while [ ! -e /d/stop ]; do echo x; sleep 0.2; done' ||
    fail "no writer"
on h2 systemctl kill -s KILL gd2-docker
for host in h1 h2; do on $host systemctl restart gd2-docker || fail restart; done
on h1 podman volume create --driver gd2 data || fail "Podman does not find the volume"
run h1 podman data 'grep from-h2 /d/file' && run h1 docker small 'grep from-h2 /d/file' || fail read
exits '@(1|12[567])' "in use on h2" on h1 docker volume rm data
run h1 docker data 'touch /d/stop' && [ "$(on h2 docker wait writer)" = 0 ] || fail "the writer failed: $(on h2 docker logs writer)"
on h2 docker rm writer

say "Compose"
cat >"$LABDIR/h2/data/compose.yaml" <<'FILE'
services:
  app: {image: box, network_mode: host, command: sh -c "echo composed >/d/file", volumes: ["files:/d"]}
volumes:
  files:
    driver: gd2
    driver_opts: {size: 10M, pool: docker-pool}
FILE
compose() { on h2 docker-compose -p shop -f /data/compose.yaml "$@" || fail "docker-compose $*"; }
compose up --exit-code-from app
run h1 docker shop_files 'grep composed /d/file' || fail "h1 does not see Compose's volume"
compose down --volumes

say "both hosts create one volume at the same time, as for a Swarm service"
on h1 docker volume create -d gd2 -o size=300M twice & first=$!
on h2 docker volume create -d gd2 -o size=300M twice && wait $first && on h1 docker volume rm twice || fail "concurrent creation"
on h2 docker swarm init --advertise-addr eth0 >/dev/null || fail "no Swarm"
on h2 docker service create -q --no-resolve-image --network host --name task \
    --mount dst=/d,src=swarm,volume-driver=gd2,volume-opt=pool=docker-pool,volume-opt=size=5M box sh -c 'echo task >/d/file; sleep 999' &&
    run h1 docker swarm 'grep task /d/file' || fail "no Swarm service"
on h2 docker service rm task && on h2 docker swarm leave --force || fail "cannot leave the Swarm"

say "a power failure, after which gd2 starts late"
# Each start appends a line, but only if the old files are there. On an empty directory, the container would exit with 9.
script='grep -q from-h2 /d/file || exit 9; echo started >>/d/$0; sync /d/$0; sleep 9999'
start() { on "$1" "$2" run -d --name "$3" --restart "$5" --network host -v "$4:/d" box sh -c "$script" "$3" || fail "cannot start $3"; }
start h1 docker one data unless-stopped; start h2 docker two small always; start h2 podman three small always
start h2 docker never data no
starts() { [ "$(on "$1" "$2" exec "$3" grep -c started "/d/$3")" = "$4" ]; }
all_started() { starts h1 docker one "$1" && starts h2 docker two "$1" && starts h2 podman three "$1"; }
wait_for 30 all_started 1 || fail "the containers do not write"
on h1 systemctl disable -q gd2.target gd2-store gd2-etcd gd2-pmap gd2-brickd gd2-rest
on h1 sync -f /data/device
boot kill h1 h2
boot start 2 || fail boot
has_failed() { on "$1" docker inspect -f '{{.State.Error}}' "$2" | grep 'cannot mount gd2 volume'; }
wait_for 60 has_failed h1 one && wait_for 60 has_failed h2 two && wait_for 60 on h2 systemctl is-failed podman-restart ||
    fail "the containers did not fail to start"
for host in h1 h2; do no_output on $host docker ps -q && no_output on $host podman ps -q || fail "a container runs on $host without its volume"; done
on h1 systemctl start gd2.target || fail "gd2 does not start"
wait_for 90 all_started 2 || fail "the containers do not return"
[ "$(on h2 docker inspect -f '{{.State.Running}}' never)" = false ] || fail "a container without a restart policy was started"

say "a host that is gone keeps its volumes until they are released"
settle h1
on h1 docker rm -f one
boot kill h2
exits '@(1|12[567])' "in use on h2" on h1 docker volume rm small
on h1 gd2-docker release small h2 && on h1 docker volume rm small || fail "cannot remove a released volume"
say "done"
