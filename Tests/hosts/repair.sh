# Four hosts with devices and a client that never stops writing. A host that returns halfway through a repair does no harm. When a host
# loses power for good, redundancy returns without a command, and every file survives the loss of a second host.
. Tests/hosts/library
. Tests/hosts/sandboxed
export HOST=h4
VOLUMES=(ec rep)

# A killed host keeps its address, which would refuse connections. A machine without power does not respond at all.
power_off() { boot cut "$1"; boot kill "$1"; }
events() { run 'glustercli events -o json' | grep -c "\"repair.$1\""; }
has_events() { [ "$(events "$1")" -ge "$2" ]; }
state_is() { run 'glustercli repair status -o json' | jq -e --arg state "$1" '.state == $state'; }
volumes_on() { run "glustercli device show $1 /data/pool -o json" | jq -r '[.. | .volume? | strings] | sort | join(" ")'; }
stuck() { run 'glustercli repair status; glustercli repair plan; glustercli task list repair'; fail "$*"; }
add_files() { # NAME
    local volume
    for volume in "${VOLUMES[@]}"; do
        check "cannot write to $volume" "set -e; mkdir -p /mnt/$volume/$1/{a,b}; cd /mnt/$volume
            for file in $1/{a,b}/{1..10}; do
                head -c 100000 /dev/urandom >/run/content; dd if=/run/content of=\$file bs=1M conv=fsync status=none
                echo \"\$(sha256sum </run/content | cut -d' ' -f1)  \$file\" >>/data/$volume.sums
            done"
    done
}
all_healed() { local volume; for volume in "${VOLUMES[@]}"; do LIMIT_ON=60 gd2 wait volume "$volume" --for healed --timeout 180; done; }

sandboxed_start 4
for host in h2 h3 h4; do cluster_join $host; done
settle
for host in h1 h2 h3 h4; do on $host mkdir /data/pool; gd2 device add $host /data/pool --provisioner loop; done
gd2 volume create rep --size 300M replica 3 --limit-peers h1,h2,h3
gd2 volume create ec --size 600M disperse 3 redundancy 1 --limit-peers h1,h2,h3
gd2 volume set rep cluster.heal-timeout 5
cp Tests/e2e/writer.py "$LABDIR/h4/data/"
for volume in "${VOLUMES[@]}"; do
    gd2 volume set "$volume" network.ping-timeout 5
    gd2 volume start "$volume"
    check mount "mkdir /mnt/$volume && mount -t glusterfs h4:/$volume /mnt/$volume"
    check writer "systemd-run -q sh -c 'python3 /data/writer.py /mnt/$volume/load /data/enough >/data/$volume.log 2>&1; echo \$? >/data/$volume.status'"
done
add_files before
check "the prediction is wrong" '[ "$(glustercli what-if node h3 | grep -c "healthy *degraded .*automatic")" = 2 ]'

say "h3 loses power, and returns after the first of two rebuilds has started"
gd2 repair enable --after 10s --at-once 1
power_off h3
add_files without-h3
wait_for 60 has_events started 1 || stuck "no rebuild starts"
boot heal h3
boot start 4 >/dev/null || fail boot
settle
wait_for 60 state_is idle || stuck "the repair does not end"
# The disperse set had no fragment to spare, so it was first.
[ "$(volumes_on h3)/$(volumes_on h4)" = rep/ec ] || stuck "h3 has bricks of \"$(volumes_on h3)\", and h4 of \"$(volumes_on h4)\""
await "the old brick is not in the trash" 'glustercli trash list | grep "^ec .*h3:"'
await "h3 is still fenced" 'glustercli peer status >/run/peers && ! grep fenced /run/peers'
add_files with-h3
all_healed
[ "$(on h3 pgrep -cx glusterfsd)" = 1 ] || fail "h3 does not run exactly one brick: $(on h3 pgrep -ax glusterfsd)"
gd2 repair enable --after 10s

say "h2 loses power for good"
power_off h2
add_files without-h2
wait_for 90 has_events finished 3 || stuck "redundancy does not return"
wait_for 20 state_is idle || stuck "the repair does not end"
[ "$(events started)" = 3 ] || stuck "$(events started) rebuilds have started instead of 3"
for host in h1 h3 h4; do [ "$(volumes_on $host)" = "ec rep" ] || stuck "$host has bricks of \"$(volumes_on $host)\""; done
all_healed
nothing_denied

say "h1 loses power too, so each volume depends on its rebuilt bricks"
power_off h1
add_files without-h1
run 'touch /data/enough'
for volume in "${VOLUMES[@]}"; do
    await "the writer does not finish" "test -s /data/$volume.status"
    check "the writer of $volume saw an error" "cat /data/$volume.log; grep -x 0 /data/$volume.status"
    # A new mount has nothing in its cache.
    check umount "umount /mnt/$volume"
    await "cannot mount $volume" "mountpoint -q /mnt/$volume || mount -t glusterfs h4:/$volume /mnt/$volume; ls /mnt/$volume/before"
    check "files of $volume are damaged" "cd /mnt/$volume && [ \$(wc -l </data/$volume.sums) = 100 ] && sha256sum --quiet -c /data/$volume.sums"
done
say "done"
