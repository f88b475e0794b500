# A roll-out upgrades three hosts from Debian 12 to 13 while clients of GlusterFS 10 and 11 write and verify. etcd 3.4 and 3.5 are
# mixed for a while, and the op-version is raised at the end. The hosts have no network, so copying Debian 13's /usr stands in for apt.
grep -q '^12\.' /etc/debian_version || { echo "this test starts from Debian 12"; exit 77; }
trixie=$(Tests/debian13 --root) || exit 1
export UPPER_SIZE=4g
. Tests/hosts/library
LIMIT_ON=900
cluster_start 3
for i in 2 3; do cluster_join h$i; done
settle
cli() { on h1 glustercli --yes "$@"; }
phases() { [ "$(cli rollout status -o json | jq -r '[.state, .nodes[].phase] | join(" ")')" = "$*" ]; }
confirmed() { no_warning cli volume set "$@"; }
etcd_version() { on "$1" sh -c '/proc/$(pgrep -x etcd)/exe --version' | grep -o 'Version: 3\.[0-9]'; }
writers=()
write_from() {
    local volume
    for volume in copies ec; do
        on "$1" sh -c "mkdir /mnt/$volume && mount -t glusterfs localhost:/$volume /mnt/$volume" || fail "cannot mount $volume on $1"
        boot exec "$1" python3 /data/writer.py "/mnt/$volume/$1" /data/enough & writers+=($!)
    done
}

cli volume set all cluster.op-version 100000 || fail op-version
cli volume create copies replica 3 h{1,2,3}:/data/copies force && cli volume start copies || fail copies
cli volume create ec disperse 3 redundancy 1 h{1,2,3}:/data/ec force && cli volume start ec || fail ec
for i in 1 2 3; do
    cp Tests/e2e/writer.py "$LABDIR/h$i/data/"
    # systemd is not upgraded, because the hosts cannot reboot into a newer version.
    cat >"$LABDIR/h$i/data/upgrade-glusterfs" <<PROGRAM
#!/bin/sh -e
rsync -a --force --delay-updates --exclude=/lib/systemd --exclude=/local --exclude=/share --exclude=/include $trixie/usr/ /usr/
ldconfig
rm -rf /usr/lib/*/glusterfs/10.*
systemctl try-restart gd2-etcd
PROGRAM
    on h$i install /data/upgrade-glusterfs /etc/gd2/ || fail "h$i"
done
write_from h3

say "one node has Debian 13"
cli rollout start && wait_for 120 phases 'running upgrading waiting waiting' && cli rollout pause || fail "$(cli rollout status)"
wait_for 600 phases 'paused done waiting waiting' || fail "$(cli rollout status)"
settle
[ "$(etcd_version h1) $(etcd_version h2)" = "Version: 3.5 Version: 3.4" ] || fail "etcd is not mixed"
write_from h1
wait_for 60 confirmed copies performance.io-thread-count 8 || fail "$(cli doctor)"
refused "node h2" cli volume set all cluster.op-version 110000
refused "110000\|GlusterFS 10" cli volume set copies feature.simple-quota-pass-through false

say "all nodes have Debian 13"
cli rollout resume && cli rollout status --wait || fail "$(cli rollout status)"
settle
[ "$(etcd_version h3)" = "Version: 3.5" ] || fail "h3 still runs the old etcd"
refused "client .* 100000" cli volume set all cluster.op-version 110000
for i in 1 3; do touch "$LABDIR/h$i/data/enough"; done
for writer in "${writers[@]}"; do wait "$writer" || fail "a client saw an error"; done
on h3 umount /mnt/copies /mnt/ec
wait_for 60 cli volume set all cluster.op-version 110000 || fail "$(cli cluster op-version)"
wait_for 90 confirmed copies feature.simple-quota-pass-through false || fail "$(cli doctor)"
for volume in copies ec; do cli wait volume $volume --for healed --timeout 300 || fail "$volume does not heal"; done
on h1 umount /mnt/copies /mnt/ec
