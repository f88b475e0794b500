# On three nodes, the real bitd and scrubber detect a file that was modified directly on a brick. Clients read it from
# the other replicas, and `repair` replaces it.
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
on 1 sh -c 'mkdir /run/mnt/d && echo precious >/run/mnt/d/f && ln /run/mnt/d/f /run/mnt/link' || fail write
signed() { on "$1" getfattr -n trusted.bit-rot.signature /run/bricks/a/d/f; }
for i in 1 2 3; do
    wait_for 200 "signature on h$i" signed $i || { on $i tail -n 30 /var/log/glusterfs/bitd-gv0.log; fail "h$i does not sign the file"; }
done
on 2 sh -c 'printf X | dd of=/run/bricks/a/d/f conv=notrunc status=none' || fail damage
cli_on 3 volume bitrot gv0 scrub pause || fail pause
paused() { status | grep -x 'State of scrub: Paused (Idle)'; }
wait_for 20 pause paused || { status; fail "not paused"; }
exits 6 paused cli_on 3 volume bitrot gv0 scrub ondemand
cli_on 3 volume bitrot gv0 scrub resume || fail resume
scrub() { cli_on 3 volume bitrot gv0 scrub ondemand; }
wait_for 30 scrub scrub || { scrub; fail "scrub ondemand"; }
# GlusterFS joins the names of a file with colons.
found() { status 1 -o name | grep -Ex 'h2:/run/bricks/a(/d/f:/link|/link:/d/f)'; }
wait_for 90 "the corrupted file" found || { status; on 2 tail -n 30 /var/log/glusterfs/scrub-gv0.log; fail "the file is not found"; }
status
finding() { cli_on 1 doctor -o json | jq -e '.findings | any(.code == "FILES_CORRUPTED" and .name == "gv0")'; }
wait_for 20 finding finding || { cli_on 1 doctor; fail "doctor does not say it"; }
cli_on 1 doctor
[ "$(on 1 cat /run/mnt/d/f)" = precious ] || fail "the mount reads the corrupted copy"
must_not "h2:/run/bricks/a has 1 corrupted file" volume remove-brick gv0 replica 1 h{1,3}:/run/bricks/a commit

say "no repair while another copy is corrupted but not marked"
idle() { status | grep -x 'State of scrub: Active (Idle)'; }
wait_for 60 "the end of the scrub" idle || fail "the scrub does not end"
on 3 sh -c 'printf X | dd of=/run/bricks/a/d/f conv=notrunc status=none' || fail damage
must_not "h3:/run/bricks/a is also corrupted" volume bitrot gv0 repair --dry-run
must_not "h3:/run/bricks/a is also corrupted" volume bitrot gv0 repair
on 3 sh -c 'printf p | dd of=/run/bricks/a/d/f conv=notrunc status=none' || fail "undo the damage"

say "repaired by the command that doctor prints"
cli_on 1 volume bitrot gv0 repair --dry-run; [ $? = 3 ] || fail "repair --dry-run"
on 2 grep -x Xrecious /run/bricks/a/d/f || fail "the dry run changed the copy"
read -ra cure < <(cli_on 1 doctor -o json | jq -r '.findings[] | select(.code == "FILES_CORRUPTED") | .command')
must "${cure[@]:1}"
healed() { [ "$(on 2 cat /run/bricks/a/{d/f,link})" = $'precious\nprecious' ]; }
wait_for 60 heal healed || fail "the file is not copied back"
on 2 test /run/bricks/a/d/f -ef /run/bricks/a/link || fail "the hard link has become a separate file"
on 2 grep -rx Xrecious /run/bricks/a/.glusterfs/gd2-corrupted || fail "the corrupted copy is not kept"
cured() { cli_on 1 doctor -o json | jq -e '.findings | all(.code != "FILES_CORRUPTED" and .code != "SCRUB_UNKNOWN")'; }
wait_for 20 cure cured || { cli_on 1 doctor; fail "doctor still reports the file"; }
clean() { [ "$(status 1 -o json | jq -c '[.nodes[]["error-count"]]')" = '["0","0","0"]' ]; }
wait_for 30 clean clean || { status; fail "the scrubber still reports the file"; }
on 1 umount /run/mnt

end_if_short
say "a fragment of a shard is repaired"
must volume create ec disperse 3 redundancy 1 h{1,2,3}:/run/bricks/e force --create-brick-dir
must volume set ec features.shard on
must volume set ec features.shard-block-size 4MB
must volume start ec
must volume bitrot ec enable
must volume bitrot ec signing-time 2
must volume bitrot ec scrub-throttle aggressive
# Without an fsync, the unmount would leave the shard's size unrecorded.
on 1 sh -c 'mount -t glusterfs h1:/ec /run/mnt && dd if=/dev/urandom of=/run/mnt/big bs=1M count=5 conv=fsync && umount /run/mnt' || fail write
shard=$(on 2 sh -c 'echo /run/bricks/e/.shard/*.1')
wait_for 200 "the shard's signature" on 2 getfattr -n trusted.bit-rot.signature "$shard" || fail "the shard is not signed"
sum=$(on 2 sha256sum "$shard")
on 2 dd if=/dev/zero of="$shard" bs=512 count=1 conv=notrunc status=none || fail damage
listed() { cli_on 1 volume bitrot ec scrub status -o name | grep -x "h2:$shard"; }
must volume bitrot ec scrub ondemand
wait_for 90 "the corrupted shard" listed || fail "the shard is not found"
cli_on 1 volume bitrot ec repair || fail "repair: $(on 2 grep " [WE] " /var/log/glusterfs/repair-mount-ec.log)"
rebuilt() { [ "$(on 2 sha256sum "$shard")" = "$sum" ]; }
wait_for 60 "the fragment" rebuilt || fail "the fragment is not rebuilt"
must volume bitrot ec disable

say "disabled"
cli_on 1 volume bitrot gv0 disable || fail disable
ended() { for i in 1 2 3; do on $i pgrep -f 'gd2-(bitd|scrub)' && return 1; done; return 0; }
wait_for 30 end ended || fail "the daemons go on"
cli_on 1 volume info gv0 | grep features
say "done"
