# On three nodes, the real bitd and scrubber detect a file that was modified directly on a brick. Clients read it from
# the other replicas, and it is recovered from them.
. Tests/e2e/nodes.sh
cluster_start 3
cli_on 1 volume create gv0 replica 3 h{1,2,3}:/run/bricks/a force --create-brick-dir || fail create
cli_on 1 volume set gv0 cluster.heal-timeout 5 || fail heal-timeout
cli_on 1 volume start gv0 || fail start
status() { cli_on "${1:-1}" volume bitrot gv0 scrub status "${@:2}"; }

say "enabled"
status 2>"$E2E_DISK/out" && fail "a status without bitrot detection"
grep -q "glustercli volume bitrot gv0 enable" "$E2E_DISK/out" || fail "no way out: $(cat "$E2E_DISK/out")"
cli_on 1 volume set gv0 features.bitrot on 2>"$E2E_DISK/out" && fail "volume set enables it"
grep -q "glustercli volume bitrot gv0 enable" "$E2E_DISK/out" || fail "no way out: $(cat "$E2E_DISK/out")"
cli_on 1 volume bitrot gv0 enable --dry-run; [ $? = 3 ] || fail "enable --dry-run"
enable() { cli_on 1 volume bitrot gv0 enable; }
wait_for 20 enable enable || { enable; fail enable; }
cli_on 2 volume bitrot gv0 signing-time 2 || fail signing-time
cli_on 2 volume bitrot gv0 scrub-throttle Aggressive || fail scrub-throttle
cli_on 2 volume bitrot gv0 scrub-frequency hourly || fail scrub-frequency
cli_on 2 volume bitrot gv0 scrub-frequency yearly 2>"$E2E_DISK/out" && fail "scrub-frequency yearly"
grep -q "one of hourly, daily, weekly, biweekly, monthly" "$E2E_DISK/out" || fail "no values: $(cat "$E2E_DISK/out")"
scrubbers() { status 1 -o json | jq -e '(.nodes | length) == 3 and .["missing-nodes"] == [] and .throttle == "aggressive" and .frequency == "hourly"'; }
wait_for 60 scrubbers scrubbers || { status; fail "not all scrubbers answer"; }


say "a file is signed, and changes on the disk of h2"
on 1 mkdir -p /run/mnt
on 1 mount -t glusterfs h1:/gv0 /run/mnt || fail mount
on 1 sh -c 'mkdir /run/mnt/d && echo precious >/run/mnt/d/f' || fail write
signed() { on "$1" getfattr -n trusted.bit-rot.signature /run/bricks/a/d/f; }
for i in 1 2 3; do
    wait_for 200 "signature on h$i" signed $i || { on $i tail -n 30 /var/log/glusterfs/bitd-gv0.log; fail "h$i does not sign the file"; }
done
on 2 sh -c 'printf X | dd of=/run/bricks/a/d/f conv=notrunc status=none' || fail damage
cli_on 3 volume bitrot gv0 scrub pause || fail pause
paused() { status | grep -x 'State of scrub: Paused (Idle)'; }
wait_for 20 pause paused || { status; fail "not paused"; }
cli_on 3 volume bitrot gv0 scrub ondemand && fail "a paused scrubber is started"
cli_on 3 volume bitrot gv0 scrub resume || fail resume
scrub() { cli_on 3 volume bitrot gv0 scrub ondemand; }
wait_for 30 scrub scrub || { scrub; fail "scrub ondemand"; }
found() { [ "$(status 1 -o name)" = h2:/run/bricks/a/d/f ]; }
wait_for 90 "the corrupted file" found || { status; on 2 tail -n 30 /var/log/glusterfs/scrub-gv0.log; fail "the file is not found"; }
status
finding() { cli_on 1 doctor -o json | jq -e '.findings | any(.code == "FILES_CORRUPTED" and .name == "gv0")'; }
wait_for 20 finding finding || { cli_on 1 doctor; fail "doctor does not say it"; }
cli_on 1 doctor
[ "$(on 1 cat /run/mnt/d/f)" = precious ] || fail "the mount reads the corrupted copy"
must_not "h2:/run/bricks/a has 1 corrupted file" volume remove-brick gv0 replica 1 h{1,3}:/run/bricks/a commit

say "recovered as docs/operators/bitrot.md says"
gfid=$(status 1 -o json | jq -r '.nodes[].corrupted[].gfid')
on 2 rm /run/bricks/a/d/f "/run/bricks/a/.glusterfs/${gfid:0:2}/${gfid:2:2}/$gfid" || fail "the copy is not removed"
on 1 sh -c 'mkdir /run/fresh && mount -t glusterfs h1:/gv0 /run/fresh && stat /run/fresh/d/f && umount /run/fresh' || fail "a fresh mount"
healed() { [ "$(on 2 cat /run/bricks/a/d/f)" = precious ]; }
wait_for 60 heal healed || fail "the file is not copied back"
clean() { scrub && [ "$(status 1 -o json | jq '[.nodes[]["error-count"] | tonumber] | add')" = 0 ]; }
wait_for 60 clean clean || { status; fail "the file is still reported"; }
on 1 umount /run/mnt

end_if_short
say "disabled"
cli_on 1 volume bitrot gv0 disable || fail disable
ended() { for i in 1 2 3; do on $i pgrep -f 'gd2-(bitd|scrub)' && return 1; done; return 0; }
wait_for 30 end ended || fail "the daemons go on"
cli_on 1 volume info gv0 | grep features
say "done"
