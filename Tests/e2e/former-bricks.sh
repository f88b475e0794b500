# Restoring the store neither deletes nor hides files, and a deleted sized volume can be restored from the trash.
. Tests/e2e/node.sh
export REST_FLAGS="--set convergence-seconds=40"
node_start
B=/run/bricks H=localhost:/run/bricks
mkdir -p /run/mnt $B/pool
must() { cli "$@" || fail "$*"; }
mounted() { mount -t glusterfs "127.0.0.1:/$1" /run/mnt || fail "mount of $1"; }
fill() { mounted "$1"; mkdir /run/mnt/d && for f in $(seq 20); do echo "$f" >/run/mnt/d/$f || fail write; done; umount /run/mnt; }
intact() { mounted "$1"; [ "$(cat /run/mnt/d/* | sort -n | xargs)" = "$(seq 20 | xargs)" ] || fail "$1 has lost files"; umount /run/mnt; }
images() { find $B/pool -maxdepth 1 -name 'brick-*.img' | wc -l; }
node=$(cli peer list -o name)

must device add "$node" $B/pool
for volume in grown same given; do must volume create $volume $H/$volume force --create-brick-dir; must volume start $volume; done

say "the store is saved while a volume is being created"
kill -STOP "$(cat "$RUN/gd2-brickd.pid")"
cli volume create late $H/late force --create-brick-dir & creation=$!
is_journalled() { cli job list -o json | jq -e 'any(.[]; .object == "volume/late")'; }
wait_for 10 "its journal" is_journalled || fail "no job: $(cli job list -o json)"
snapshot=$(cli cluster snapshot save -o json | jq -r .name)
kill -CONT "$(cat "$RUN/gd2-brickd.pid")"
wait $creation || fail "volume create"
must volume create sized --size 300M
for volume in late sized; do must volume start $volume; done
for volume in grown given; do must volume add-brick $volume $H/$volume-2 force --create-brick-dir; done
for volume in late sized grown; do fill $volume; done
[ -n "$(ls $B/grown-2/d)" ] || fail "the new brick has no files"

say "the dry run names the volumes that have changed"
plan=$(cli cluster snapshot restore "$snapshot" --dry-run)
[ "$(sed -nE 's/^note: .* stop volume ([a-z]*), because .* (changed|created) after .*/\1 \2/p' <<<"$plan" | xargs)" = \
    "given changed grown changed late created sized created" ] || fail "$plan"
must cluster snapshot restore "$snapshot" --yes
behind() { cli doctor -o json | jq -e --arg names "$1" '[.findings[] | select(.code == "STORE_BEHIND").name] | join(" ") == $names'; }
wait_for 60 doctor behind "given grown late sized" || fail "$(cli doctor)"
wait_for 60 changes takes_changes || fail "the store takes no changes"
is_undone() { cli job list -o json | jq -e 'any(.[]; .object == "volume/late" and .state == "failed")'; }
wait_for 60 "the undo" is_undone || fail "$(cli job list)"
settle
cli doctor | grep "not part of any volume: .*/grown-2" || fail "$(cli doctor)"

say "outdated volumes do not run, and cannot be changed"
is_held() { ! pgrep -f -- "--brick-name $B/grown " && cli volume status grown | grep "volume attach grown"; }
wait_for 30 "the stop" is_held || fail "$(cli volume status grown)"
refused "volume attach grown" cli volume add-brick grown $H/grown-3 force --create-brick-dir
refused "volume attach grown" cli volume start grown force
refused "volume attach sized" cli device remove "$node" $B/pool --yes
fill same

say "they come back with all files"
for volume in grown late sized; do
    must volume attach $volume
    must volume start $volume force
    intact $volume
done
refused "without --discard-data" cli volume abandon given
refused "given-2 would no longer be part of any volume" cli volume abandon given --discard-data
must volume abandon given --discard-data --yes
wait_for 10 doctor behind "" || fail "$(cli doctor)"

say "a deleted volume waits in the trash"
delete() { must volume stop "$1" --yes; must volume delete "$1" --yes; }
equal "the dependents" brick "$(cli device dependents "$node" $B/pool -o json | jq -r '.[].kind')"
must volume quota sized enable
must volume quota sized limit-usage /d 10MB
delete sized
cli trash list | grep "sized .* volume deleted" || fail "$(cli trash list)"
grep /brick- /proc/mounts && fail "a brick in the trash is mounted"
must trash restore sized
no_output cli trash list -o name || fail "$(cli trash list)"
must volume start sized
intact sized
has_limit() { cli volume quota "$1" list -o name | grep -Fx /d; }
wait_for 30 "the quota limit" after_task quota-limits has_limit sized || fail "$(cli task list)"
delete sized
refused "add a unit" cli trash retention 7
plan=$(cli trash retention 1s --dry-run -o json)
equal "the status of the dry run" 3 $?
equal "the lost bricks" 1 "$(jq '[.changes[] | select(.lost and (.object | startswith("brick/")))] | length' <<<"$plan")"
equal "the images after the dry run" 1 "$(images)"
must trash empty sized --yes
has_purge_event() { cli events -o name | grep -Fx trash.purged; }
wait_for 20 "the event" has_purge_event || fail "$(cli events)"
[ "$(images)" = 0 ] || fail "the image is left"
refused "cannot find a restorable volume named sized" cli trash restore sized
end_if_short

say "it can return under a new name, and expires"
must volume create brief --size 300M
must volume start brief
fill brief
delete brief
must volume create brief $H/brief force --create-brick-dir
must volume start brief
refused "as NAME" cli trash restore brief
must trash restore brief --as earlier
must volume start earlier
intact earlier
delete earlier
[ "$(images)" = 1 ] || fail "the image is gone"
must trash keep 1s
is_empty() { [ "$(images)" = 0 ]; }
wait_for 30 expiry after_task trash is_empty || fail "$(cli trash list)"
