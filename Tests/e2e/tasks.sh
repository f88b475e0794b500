# Background tasks can be listed and started on every node. While LVM's programs hang, the doctor names the stuck task, and
# heals and scheduled snapshots of other volumes continue.
. Tests/e2e/nodes.sh
cluster_start 2
tasks() { cli_on 1 task list "$@" -o json | jq -c '.tasks[]'; }

say "both daemons of both nodes"
must task list -o wide
[ "$(tasks | jq -r '"\(.node)/\(.program)"' | sort -u | xargs)" = "h1/gd2-brickd h1/gd2-rest h2/gd2-brickd h2/gd2-rest" ] || fail "$(tasks)"
for name in $(cli_on 1 task list -o name); do
    must task run "$name" --node h2 >/dev/null
    tasks "$name" --node h2 | jq -e '.state == "ok" and ."last-run" and ."duration-ms" >= 0' >/dev/null || fail "$(tasks "$name")"
done
[ "$(cli_on 1 task run Trash -o json | jq -c '[.tasks[].node]')" = '["h1","h2"]' ] || fail "a task does not run on all nodes"
exits 3 "task heal would run on h2" cli_on 1 task run heal --dry-run
exits 5 "task haul does not exist" cli_on 1 task run haul
exits 5 "h9" cli_on 1 task list --node h9

say "a daemon is down"
on 2 node_hold gd2-rest
exits 7 "on h2: gd2-rest" cli_on 1 task list
exits 7 "on h2: gd2-rest" cli_on 1 task run trash
must task run heal
on 2 node_release gd2-rest
settle
end_if_short
on 2 node_hold gd2-brickd
exits 7 "on h2: the request to gd2-brickd timed out" cli_on 1 task list
on 2 node_release gd2-brickd
settle

say "LVM hangs"
B=/run/btrfs
on 1 bash -c "truncate -s 1G /run/bricks/image && mkfs.btrfs -q /run/bricks/image && mkdir $B && mount -o loop /run/bricks/image $B" || fail btrfs
must volume create snapped h1:$B/a --create-brick-dir
must volume create healed replica 3 h1:/run/bricks/{a,b,c} --create-brick-dir force
for volume in snapped healed; do must volume start $volume; done
on 1 bash -c 'mount -t glusterfs h1:/healed /run/mnt && echo data >/run/mnt/file && umount /run/mnt' || fail write
# lvs, lvchange and the others are links to lvm. gd2-brickd activates the thin volume of any brick below /srv/gd2-clones.
on 1 bash -c 'mkfifo /run/never && printf "#!/bin/sh\nread -r _ </run/never\nexit 5\n" >/run/lvm && chmod +x /run/lvm &&
    mount --bind /run/lvm /sbin/lvs && mount -t tmpfs srv /srv && mkdir -p /srv/gd2-clones/vg/lv/brick' || fail "no fake LVM"
must volume create hung h1:/srv/gd2-clones/vg/lv/brick force
stuck() { cli_on 2 doctor -o json | jq -e '.findings[] | select(.code == "TASK_STUCK" and .name == "h1") | .why | test("clone-mounts.*volume hung")'; }
wait_for 120 "the finding" stuck || fail "$(cli_on 2 doctor; cli_on 2 task list)"
cli_on 2 doctor
exits 7 "task clone-mounts is stuck on h1" cli_on 1 task run clone-mounts

say "other tasks continue on their timers"
began=$(date -u +%FT%TZ)
must snapshot schedule set often snapped --every 1m --keep 1
must volume replace-brick healed h1:/run/bricks/c h2:/run/bricks/c --create-brick-dir force --yes
filled() { on 2 grep data /run/bricks/c/file && on 2 test ! -e /run/bricks/c/.glusterfs/gd2-unfilled; }
wait_for 90 heal filled || fail "$(cli_on 1 volume heal healed info)"
has_run() { tasks heal --node h1 | jq -e --arg began "$began" '.state == "ok" and ."last-run" > $began'; }
wait_for 60 "the heal task" has_run || fail "$(tasks heal)"
scheduled() { cli_on 1 snapshot list snapped -o name | grep often_GMT; }
wait_for 90 "a scheduled snapshot" scheduled || fail "$(cli_on 1 task list)"
stuck >/dev/null || fail "LVM no longer hangs"
[ "$(on 1 pgrep -cf '^/bin/sh /sbin/lv')" = 1 ] || fail "hung programs pile up: $(on 1 pgrep -af /sbin/lv)"

say "the finding ends with its cause"
on 1 bash -c 'mount -t tmpfs lv /srv/gd2-clones/vg/lv && echo >/run/never'
wait_for 30 "the task" cli_on 1 task run clone-mounts || fail "$(cli_on 1 task list)"
cli_on 2 doctor -o json | jq -e 'all(.findings[]; .code != "TASK_STUCK" or (.why | test("clone-mounts") | not))' || fail "the finding stays"
must volume stop snapped --yes
on 1 umount $B
say "done"
