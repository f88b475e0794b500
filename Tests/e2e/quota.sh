# Quota on a three-node distributed-replicated volume counts existing files and enforces directory limits for clients.
# A limit that is missing from a brick is restored.
. Tests/e2e/nodes.sh
cluster_start 3
B=/run/bricks
cli_on 1 volume create gv0 replica 3 h{1,2,3}:$B/a h{1,2,3}:$B/b force --create-brick-dir || fail create
quota() { cli_on 1 volume quota gv0 "$@"; }
exits 2 "is not started" quota enable
cli_on 1 volume start gv0 || fail start
on 1 mkdir -p /run/mnt
on 1 mount -t glusterfs h1:/gv0 /run/mnt || fail mount
on 1 bash -c 'mkdir -p "/run/mnt/home/ann b" /run/mnt/home/bob && for f in $(seq 20); do head -c 100K /dev/urandom >"/run/mnt/home/ann b/$f"; done; ln -s / /run/mnt/home/out' || fail write

say "enabled"
exits 6 "is not enabled" quota list
cli_on 1 volume set gv0 features.quota on 2>"$E2E_DISK/out" && fail "volume set enables it"
grep -q "glustercli quota enable gv0" "$E2E_DISK/out" || fail "no way out: $(cat "$E2E_DISK/out")"
quota enable --dry-run; [ $? = 3 ] || fail "enable --dry-run"
quota enable || fail enable
on 2 bash -c "kill -9 \$(cat /run/gd2-node/gd2-brickd.pid)" || fail "no gd2-brickd on h2"
exits 6 "already enabled" quota enable
counted() { quota status -o json | jq -e ".complete and .enabled == $1 and (.bricks | length) == 6"; }
wait_for 60 counted counted true || { quota status; on 1 tail -n 20 /var/log/glusterfs/quota-crawl-gv0.log; fail "not all bricks are counted"; }
quota status
on 1 ps -eo stat,comm | grep "^Z.*gd2-brickd" && fail "a crawl is left as a zombie"

say "limits"
exits 2 "must start with /" quota limit-usage home 1GB
exits 5 "no directory /none" quota limit-usage /none 1GB
exits 5 "no directory /home/out" quota limit-usage /home/out 1GB
exits 2 "invalid size" quota limit-usage /home lots
quota limit-usage "/home/ann b/" "4 mb" 50 || fail limit-usage
quota limit-objects /home/bob 3 || fail limit-objects
quota limit-usage / 1GB || fail "limit of the root"
used() { quota list "/home/ann b" -o json | jq -e ".[0] | .size == 2048000 and .path == \"/home/ann b\" and .\"size-limit\".\"soft-limit-percent\" == 50"; }
wait_for 30 usage used || { quota list; fail "the directory is not counted"; }
quota list
quota list-objects
cli_on 1 quota set gv0 /home --size 1G --files 1000 || fail "quota set"
exits 0 '^/home$' cli_on 1 quota list gv0 --files -o name
cli_on 1 quota delete gv0 /home && cli_on 1 quota delete gv0 /home --files || fail "quota delete"
no_match '^/home$' cli_on 1 quota list gv0 -o name || fail "the limit on /home remains"
on 1 df "/run/mnt/home/ann b"
[ "$(on 1 df --output=size -B1 "/run/mnt/home/ann b" | tail -n 1 | tr -d ' ')" = 4194304 ] || fail "df does not show the limit"
full() { on 1 bash -c 'cd "/run/mnt/home/ann b" && for f in $(seq 100); do head -c 100K /dev/urandom >more$f || exit 1; done' 2>&1 | grep -q "Disk quota exceeded"; }
wait_for 30 "the limit" full || { quota list; fail "more fits than the limit says"; }
many() { on 1 bash -c 'cd /run/mnt/home/bob && for f in $(seq 10); do echo >f$f || exit 1; done' 2>&1 | grep -q "Disk quota exceeded"; }
wait_for 30 "the number of files" many || { quota list-objects; fail "there are more files than the limit says"; }
exceeded() { quota list -o json | jq -e '[.[] | select(."size-limit"."soft-limit-exceeded")] | length == 1'; }
wait_for 20 exceeded exceeded || { quota list; fail "the soft limit is not exceeded"; }

end_if_short
say "a limit that a brick lost"
on 1 mv "/run/mnt/home/ann b" /run/mnt/home/ann
key=$(on 2 getfattr -d -m 'quota.limit-set' -e hex $B/a/home/ann 2>/dev/null | sed -n 's/=.*//p')
[ -n "$key" ] || { on 2 getfattr -d -m . -e hex $B/a/home/ann; fail "the brick bears no limit"; }
on 2 setfattr -x "$key" $B/a/home/ann || fail setfattr
back() { on 2 getfattr -n "$key" $B/a/home/ann; }
wait_for 120 "the limit" after_task quota back || fail "the brick does not get its limit again"
quota list -o name | grep -qx /home/ann || { quota list; fail "the new name is not shown"; }

say "removed, and disabled"
quota remove /home/ann || fail remove
exits 5 "no quota limit of the requested type" quota remove /home/ann
no_match '^/home/ann$' quota list -o name || fail "the limit is still listed"
on 1 bash -c 'head -c 5M /dev/urandom >/run/mnt/home/ann/big' || fail "the limit still holds"
exits 2 "limit on /home/bob" on 1 script -qec "$BIN/glustercli volume quota gv0 disable" /dev/null <<<n
quota disable || fail disable
wait_for 60 removed counted false || { quota status; fail "what was counted is not removed"; }
for i in 1 2 3; do
    on $i getfattr -R -d -m trusted.glusterfs.quota $B/a $B/b 2>/dev/null | grep -q quota && fail "h$i still has attributes of quota"
done
on 1 bash -c 'for f in $(seq 10); do echo >/run/mnt/home/bob/g$f || exit 1; done' || fail "a limit still holds"
quota enable || fail "enable again"
wait_for 60 counted counted true || { quota status; fail "not all bricks are counted again"; }
no_output quota list -o name || { quota list; fail "old limits are back"; }
on 1 umount /run/mnt
say "done"
