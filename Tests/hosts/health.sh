# Each injected fault has one finding, an event and an alert, and the command that doctor prints cures it. Independent faults are
# injected together, because an event takes up to 75 s. A failed check does not stop the other faults. CASES selects faults by
# regular expression.
# Runs alone, because a busy node postpones its health checks.
. Tests/hosts/library
. Tests/hosts/sandboxed
RESULTS=$LABDIR/health
rm -rf "$RESULTS"; mkdir "$RESULTS"
FAULTS=()
declare -A CODE SUBJECT SEVERITY ALERT CONDITION TITLE
# SUBJECT is a node, or a volume that is named after the fault. CONDITION is that of the affected volumes, or - for any.
# inject_NAME causes the fault. If they exist, cure_NAME replaces doctor's command, and verify_NAME checks the result.
fault() { # NAME SUBJECT CODE SEVERITY ALERT CONDITION TITLE
    FAULTS+=("$1")
    SUBJECT[$1]=$2 CODE[$1]=$3 SEVERITY[$1]=$4 ALERT[$1]=$5 CONDITION[$1]=$6 TITLE[$1]=$7
}

# Helpers for the volume $v. It stays mounted on h1, and /data/expected there has a copy of its files.
create() { gd2 volume create "$v" "$@"; }
create_replicated() { create replica 3 h{1,2,3}:/data/"$v" force; gd2 volume set "$v" cluster.heal-timeout 5 network.ping-timeout 5; }
add_files() { # DIRECTORY [COUNT [SIZE [MOUNT]]]
    check "cannot write" "cd /data/expected/$v && mkdir $1 && for n in {1..${2:-5}}; do head -c ${3:-1K} /dev/urandom >$1/\$n; done &&
        cp -r $1 ${4:-/mnt/$v}/"
}
serve() { gd2 volume start "$v"; populate; }
populate() {
    gd2 wait volume "$v" --for online --timeout $((20 * PATIENCE))
    check "cannot mount" "mkdir -p /data/expected/$v /mnt/$v && mount -t glusterfs h1:/$v /mnt/$v"
    add_files old
}
healed() { gd2 wait volume "$v" --for healed --timeout $((20 * PATIENCE)); }
brick_on() { # HOST FIELD
    on h1 glustercli volume status "$v" -o json | jq -ner --arg n "${1#h}" "input[] | select(.info.host | test(\"(^h|[.])\" + \$n + \"\$\")) | $2"
}
# A running brick would recreate its directory, so the brick on h2 is suspended while SCRIPT removes its disk.
lose_disk() { # SCRIPT
    local pid
    pid=$(brick_on h2 .pid) || fail "h2 has no brick"
    HOST=h2 check "cannot remove the disk" "kill -STOP $pid && $1 && kill -9 $pid"
}
# Mounts the volume as a client that cannot reach one brick, which leaves the other volumes undisturbed.
mount_without() { # BRICK-INDEX
    check "cannot mount without brick $1" "mkdir /mnt/$v-$1 && glusterfs -s h1 --volfile-id $v \
        --xlator-option=$v-client-$1.remote-port=1 /mnt/$v-$1 && ls /mnt/$v-$1/old"
}
# Runs SCRIPT on each replica with a different $side. The second replica has the newer copy.
split_brain() { # SCRIPT
    local side
    create replica 2 h{1,2}:/data/"$v" force
    gd2 volume set "$v" cluster.quorum-type none cluster.self-heal-daemon off cluster.heal-timeout 5 performance.write-behind off
    serve
    check "cannot write" "echo old | tee {/mnt,/data/expected}/$v/\"it's a file\""
    healed
    for side in 1 0; do
        mount_without $side
        check "cannot change one replica" "cd /mnt/$v-$side && side=$side && $1"
    done
    check "cannot change the expected files" "cd /data/expected/$v && side=0 && $1"
    gd2 volume set "$v" cluster.self-heal-daemon on
}
add_disk() { # HOST NAME [SIZE MKFS]
    HOST=$1 check "cannot add a disk" "truncate -s ${3:-2G} /data/$2.img && ${4:-mkfs.btrfs} -q /data/$2.img >/dev/null &&
        mkdir /mnt/disk-$2 && mount -o loop /data/$2.img /mnt/disk-$2"
}
add_device() { add_disk "$1" "$2"; gd2 device add "$1" "/mnt/disk-$2" --tags "$v"; } # HOST NAME
# Any connection to a socket would start the daemon again. The watchdog restarts a hung daemon before it has an event.
stop_daemon() { on "$1" systemctl stop "$2.service" "$2*.socket" || fail "cannot stop $2"; } # HOST DAEMON

fault power h3 PEER_SILENT error GlusterError degraded "node loses power"
inject_power() { boot cut h3; boot kill h3; v=rep add_files without-h3; }
cure_power() { boot heal h3; boot start 3; }
verify_power() { has_event "$f.injected" peer.disconnected && has_event "$f.cured" peer.connected; }

fault rest h2 PROGRAM_SILENT error GlusterError - "gd2-rest stopped"
inject_rest() { stop_daemon h2 gd2-rest; }

fault maintenance h3 PEER_IN_MAINTENANCE warning GlusterWorkUnfinished degraded "node left in maintenance"
inject_maintenance() {
    # After the power cut, the client may have written before it reconnected to h3.
    await "h3 is not healed" 'glustercli volume heal ec; glustercli peer maintenance enter h3 --check-only'
    gd2 peer maintenance enter h3
    v=rep add_files in-maintenance
}

fault brickd h2 PROGRAM_SILENT error GlusterError - "gd2-brickd stopped"
inject_brickd() { stop_daemon h2 gd2-brickd; }

fault pmap h1 PROGRAM_SILENT error GlusterError - "gd2-pmap stopped"
inject_pmap() { stop_daemon h1 gd2-pmap; }

fault missing missing BRICK_OFFLINE error GlusterError degraded "brick directory missing"
inject_missing() { create_replicated; serve; healed; lose_disk "mv /data/$v /data/$v.lost"; }

fault empty empty BRICK_OFFLINE error GlusterError degraded "new, empty disk"
inject_empty() { create_replicated; serve; healed; lose_disk "mv /data/$v /data/$v.lost && mkdir /data/$v"; }

fault stopped stopped BRICK_OFFLINE warning GlusterWarning degraded "reset-brick left started"
inject_stopped() { create_replicated; serve; healed; gd2 volume reset-brick "$v" "h3:/data/$v" start; add_files missed; }

fault unhealed unhealed HEALS_PENDING warning GlusterWorkUnfinished degraded "self-heal off, entries pending"
inject_unhealed() {
    create_replicated; serve; healed
    gd2 volume heal "$v" disable
    gd2 volume reset-brick "$v" "h3:/data/$v" start
    add_files missed
    gd2 volume reset-brick "$v" "h3:/data/$v" stop
}

fault stalled stalled HEAL_STALLED error GlusterError degraded "self-heal daemons hung"
inject_stalled() {
    local host daemon="pgrep -f '[g]lustershd-$v.log'"
    create_replicated; serve; healed
    for host in h1 h2 h3; do
        HOST=$host await "no self-heal daemon runs" "$daemon"
        HOST=$host check "cannot suspend the self-heal daemon" "kill -STOP \$($daemon)"
    done
    mount_without 2
    add_files missed 5 1K "/mnt/$v-2"
    # The 60 s without progress count from the first check.
    run 'glustercli doctor' >/dev/null
}

fault contents contents SPLIT_BRAIN error GlusterError degraded "split brain of contents"
inject_contents() { split_brain "echo \$side >>\"it's a file\""; }

fault mode mode SPLIT_BRAIN error GlusterError degraded "split brain of a file's mode"
inject_mode() { split_brain 'chmod 60$side old/1'; }

fault gfid gfid SPLIT_BRAIN error GlusterError degraded "two files with one name"
inject_gfid() { split_brain 'echo $side >old/same'; }

fault closed closed ROOT_INACCESSIBLE error GlusterError unavailable "root directory with mode 000"
inject_closed() { create "h2:/data/$v" force; serve; check chmod "chmod 000 /mnt/$v"; }
verify_closed() { run "setpriv --reuid 65534 ls /mnt/$v/old"; }

fault uneven uneven SETS_UNEVEN warning GlusterWarning healthy "brick added without a rebalance"
inject_uneven() {
    local host
    for host in h2 h3; do add_disk $host "$v" 64M 'mkfs.ext4 -b 4096 -I 256 -m 0'; done
    create "h2:/mnt/disk-$v/brick" force; serve
    add_files large 40 1M
    gd2 volume add-brick "$v" "h3:/mnt/disk-$v/brick" force
}
# The finding ends as soon as a rebalance starts.
verify_uneven() { HOST=h3 run "[ \$(find /mnt/disk-$v/brick/large -type f -size +0 | wc -l) -ge 8 ]"; }

fault full full BRICK_FULL error GlusterError read-only "volume by size full (XFS)"
inject_full() {
    local brick
    create --size 300M --tags images; serve
    brick=$(brick_on h1 .info.path) || fail "h1 has no brick"
    # 1.5 MiB is less than storage.reserve.
    check "cannot fill the volume" "fallocate -l \$((\$(stat -f -c '%a * %S' $brick) - 1536 * 1024)) /mnt/$v/ballast"
}

fault limited limited BRICK_FULL warning GlusterWarning healthy "volume by size 93% full (btrfs)"
inject_limited() {
    add_device h1 "$v"
    create --size 300M --tags "$v"; serve
    check "cannot fill the volume" "fallocate -l 292M /mnt/$v/ballast && sync -f /mnt/disk-$v"
}

fault inodes inodes INODES_FULL error GlusterError read-only "no free inodes"
inject_inodes() {
    local brick
    create --size 300M --tags images; serve
    brick=$(brick_on h1 .info.path) || fail "h1 has no brick"
    # 1% of the image holds about 8,500 inodes. Creating the files beside the brick is much faster than through a mount. A brick
    # exits if it cannot create the file for its first health check (posix-helpers.c, posix_fs_health_check).
    check "cannot use up the inodes" "touch $brick/.glusterfs/health_check && cd ${brick%/*} && mkdir ballast &&
        touch ballast/{1..8600} && xfs_growfs -m 1 ${brick%/*} >/dev/null && ! touch ballast/{8601..8900} 2>/dev/null"
}

fault corrupted corrupted FILES_CORRUPTED error GlusterError degraded "corrupted file"
inject_corrupted() {
    local host
    create_replicated
    gd2 volume start "$v"
    gd2 volume bitrot "$v" enable
    gd2 volume bitrot "$v" signing-time 1
    gd2 volume bitrot "$v" scrub-throttle aggressive
    populate
    for host in h1 h2 h3; do HOST=$host await "the file is not signed" "sleep 1; getfattr -n trusted.bit-rot.signature /data/$v/old/1"; done
    HOST=h2 check "cannot damage the file" "printf damage | dd of=/data/$v/old/1 conv=notrunc status=none"
    await "no scrub starts" "glustercli volume bitrot $v scrub ondemand"
}

fault unplugged unplugged DEVICE_FAILED error GlusterError degraded "device failed"
inject_unplugged() {
    local host
    for host in h1 h2 h3; do add_device $host "$v"; done
    create --size 300M replica 3 --tags "$v"
    gd2 volume set "$v" cluster.heal-timeout 5
    serve; healed
    add_device h2 spare
    lose_disk "umount -l /mnt/disk-$v"
}
verify_unplugged() { HOST=h2 run 'test -s /mnt/disk-spare/brick-*/old/5'; }

fault snapped snapped SNAPSHOT_INCOMPLETE error GlusterError healthy "snapshot lost"
inject_snapped() {
    add_disk h1 "$v"
    create "h1:/mnt/disk-$v/brick" force; serve
    gd2 snapshot create s1 "$v"
    check "cannot delete the copy" "btrfs subvolume delete \$(glustercli snapshot info s1 | grep -o '/mnt/disk-$v/.*-0\$')"
}

# The secondary volume is in the same cluster.
fault paused paused GEO_REPLICATION_BEHIND warning GlusterWarning healthy "geo-replication left paused"
inject_paused() {
    local key
    HOST=h2 check sshd 'ln -sf /usr/lib/gd2/gluster /usr/sbin/gluster && mkdir -p /run/sshd && ssh-keygen -q -t ed25519 -N "" -f /run/sshd/key &&
        systemd-run -q /usr/sbin/sshd -D -f /dev/null -h /run/sshd/key -o PermitRootLogin=prohibit-password'
    add_disk h1 "$v"
    create "h1:/mnt/disk-$v/brick" --create-brick-dir; serve
    gd2 volume create secondary "h2:/data/$v" force
    gd2 volume start secondary
    key=$(on h1 glustercli geo-replication key "$v" -o name) || fail "cannot create a key"
    gd2 geo-replication accept secondary "$key"
    gd2 geo-replication create "$v" h2::secondary
    # The session is then behind after 45 s.
    gd2 volume set "$v" changelog.rollover-time 1
    gd2 geo-replication start "$v" h2::secondary
    await "the first crawl does not finish" "sleep 1; glustercli geo-replication status $v | grep 'Changelog Crawl'"
    gd2 geo-replication pause "$v" h2::secondary
    add_files missed
}

# The checks of the fault $f. Each records its results in files, because it runs in a subshell.
flag() { say "$f: $*" | tee -a "$RESULTS/$f.failed" >&3; }
stamp() { date -u +%FT%TZ >"$RESULTS/$1"; }
has() { [ -e "$RESULTS/$f.$1" ]; }
is_node() { [[ $v = h[1-3] ]]; }
volumes() { if is_node; then echo rep ec; else echo "$v"; fi; }
# All faults of a round share one deadline.
poll() { until "$@"; do [ $SECONDS -lt $deadline ] || return 1; sleep 2; done; }

OWN='select(.code == $code and (.volume // .node) == $subject)'
query() { jq -ner --arg code "${CODE[$f]}" --arg subject "$v" --arg severity "${SEVERITY[$f]}" "input | $1"; }
# Faults can be checked concurrently, so shared results are replaced atomically.
save() { local temporary=$RESULTS/$BASHPID.new status; "${@:2}" >"$temporary"; status=$?; mv "$temporary" "$RESULTS/$1"; return $status; }
examine() { save doctor run 'glustercli doctor -o json'; }
# Runs doctor only if the last result in this step does not match.
doctor_shows() { query "$1" <"$RESULTS/doctor" >/dev/null 2>&1 || { examine; query "$1" <"$RESULTS/doctor" >/dev/null; }; }
has_condition() { doctor_shows ".volumes | any(.name == \"$1\" and .condition == \"$2\")"; } # VOLUME CONDITION
observed() {
    query '[(.volumes[] | select(.name == $subject).condition),
        (.findings[] | select(.volume == $subject or .node == $subject) | "\(.severity) \(.code) (cause: \(.cause)): \(.why)")] | join("; ")' \
        <"$RESULTS/doctor" | cut -c1-600
}
has_event() { # STAMP NAME [FILTER]
    on h1 glustercli events --since "$(<"$RESULTS/$1")" $(is_node || echo --volume "$v") -o json |
        query "any(.name == \"$2\" and (.data | (.[\"volume.name\"] // .[\"peer.name\"]) == \$subject and ${3:-true}))" >/dev/null
}
scrape() { save metrics on h1 curl -sf --unix-socket /run/gd2/rest.sock http://localhost/metrics; }
has_series() { scrape && grep "^$1{" "$RESULTS/metrics" | grep -F "=\"$2\"" | grep -qF "=\"$3\""; } # METRIC VALUE VALUE
lacks_problem() { ! has_series gd2_problem "${CODE[$f]}" "$v" && grep -q '^gd2_store_current 1' "$RESULTS/metrics"; }
# Replays the scraped series. Only the expected alert may fire for this fault.
alert_fires() {
    local -A after=([GlusterError]=2m [GlusterWarning]=16m [GlusterWorkUnfinished]=13h)
    local label=volume
    ! is_node || label=node
    grep '^gd2_problem{' "$RESULTS/metrics" | jq -Rn --arg rules "$PWD/packaging/monitoring/alerts.yml" --arg alert "${ALERT[$f]}" \
        --arg after "${after[${ALERT[$f]}]}" --arg labels "code=\"${CODE[$f]}\", $label=\"$v\"" '{
            rule_files: [$rules],
            tests: [{
                interval: "1m",
                input_series: [inputs | capture("(?<series>.*) (?<values>[^ ]+)$") | .values += "+0x800"],
                promql_expr_test: [{
                    expr: "count by (alertname) (ALERTS{alertstate=\"firing\", \($labels)})", eval_time: $after,
                    exp_samples: [{labels: "{alertname=\"\($alert)\"}", value: 1}]}]}]}' >"$RESULTS/$f.yml" &&
        promtool test rules "$RESULTS/$f.yml"
}
# A new mount has nothing in its cache. Bricks in /data are also compared directly, because a mount hides a bad replica.
is_intact() { # VOLUME
    local brick
    for brick in "$LABDIR"/h?/data/"$1"; do
        [ ! -d "$brick" ] || diff -rq -x '.*' "$LABDIR/h1/data/expected/$1" "$brick" || return
    done
    run "mkdir -p /mnt/check-$f && mount -t glusterfs h1:/$1 /mnt/check-$f || exit
        diff -rq -x '.*' -x ballast /data/expected/$1 /mnt/check-$f; status=\$?; umount /mnt/check-$f
        [ \$status = 0 ] && dd if=/dev/zero of=/mnt/$1/.probe count=1 conv=fsync status=none && rm /mnt/$1/.probe"
}

inject() { stamp "$f.began"; "inject_$f"; mv "$RESULTS/$f.began" "$RESULTS/$f.injected"; }
detect() {
    local volume root=".findings[] | $OWN | select(.cause == null)" condition=${CONDITION[$f]}
    has injected || return
    poll doctor_shows "any($root; .severity == \$severity)" || flag "no ${SEVERITY[$f]} ${CODE[$f]} without a cause; found: $(observed)"
    query "first(.findings[] | $OWN)" <"$RESULTS/doctor" >"$RESULTS/$f.found" || return
    mv "$RESULTS/$f.found" "$RESULTS/$f.finding"
    if poll has_event "$f.injected" health.problem '.code == $code and .severity == $severity'; then
        echo health.problem >"$RESULTS/$f.event"
        if poll has_series gd2_problem "${CODE[$f]}" "$v" && alert_fires; then
            echo "${ALERT[$f]}" >"$RESULTS/$f.alert"
        else flag "${ALERT[$f]} does not fire"; fi
    else flag "no health.problem event"; fi
    for volume in $([ "$condition" = - ] || volumes); do
        poll has_condition "$volume" "$condition" || fail "volume $volume is not $condition; found: $(observed)"
        [ "$condition" = healthy ] || poll has_series gd2_volume_condition "$volume" "$condition" ||
            flag "no event or metric shows volume $volume as $condition"
    done
}
cure() {
    local command host=h1 named='on (h[1-3]), (run$|check journalctl)'
    has finding || return
    stamp "$f.began"
    if declare -F "cure_$f" >/dev/null; then
        echo "(not cured by a command)" >"$RESULTS/$f.command"
        "cure_$f" || fail "cure_$f failed"
    else
        command=$(jq -r .command "$RESULTS/$f.finding")
        [[ ! $(jq -r .next "$RESULTS/$f.finding") =~ $named ]] || host=${BASH_REMATCH[1]}
        echo "$host# $command" | tee "$RESULTS/$f.command"
        LIMIT_ON=45 on "$host" bash -c "$command" <<<y || fail "doctor's command exited with $?: $command"
    fi
    mv "$RESULTS/$f.began" "$RESULTS/$f.cured"
}
recovered() {
    local volume
    has cured || return
    poll doctor_shows "[.findings[] | $OWN] == []" || fail "the finding remains: $(observed)"
    touch "$RESULTS/$f.gone"
    for volume in $(volumes); do
        poll has_condition "$volume" healthy || flag "volume $volume is not healthy; found: $(observed)"
        poll is_intact "$volume" || flag "volume $volume has damaged files, or rejects writes"
    done
    ! declare -F "verify_$f" >/dev/null || poll "verify_$f" || flag "verify_$f failed"
}
resolved() {
    has gone || return
    poll has_event "$f.cured" health.resolved '.code == $code' || fail "no health.resolved event"
    echo health.resolved >>"$RESULTS/$f.event"
    poll lacks_problem || flag "the gd2_problem series remains"
}

selected() { printf '%s\n' "$@" | grep -E "${CASES:-.}"; }
# Runs STEP for each selected fault, with a deadline for `poll`. In a step, `fail` ends only that fault's subshell.
each() { # STEP SECONDS AT-ONCE FAULT...
    local step=$1 deadline=$((SECONDS + $2 * PATIENCE)) limit=$3 running=0 f v
    shift 3
    say "$step: $(selected "$@" | xargs)"
    : >"$RESULTS/doctor"
    for f in $(selected "$@"); do
        [ $running -lt "$limit" ] || { wait -n; running=$((running - 1)); }
        v=${SUBJECT[$f]}
        ( begin_scope; fail() { flag "$*"; exit 1; }; "$step" ) 3>&1 >>"$RESULTS/$f.log" 2>&1 &
        running=$((running + 1))
    done
    wait
}
# One cause gives one finding. The layout warning is about the replica 2 volumes for split brain.
nothing_else() { # FAULT...
    local f expected others
    expected=$(for f in $(selected "$@"); do echo "${CODE[$f]} ${SUBJECT[$f]}"; done)
    is_explained() {
        examine
        others=$(jq -nr --arg expected "$expected" 'input.findings[] | select(.cause == null and .code != "SPLIT_BRAIN_LAYOUT") |
            select("\(.code) \(.volume // .node)" | IN($expected | split("\n")[]) | not) | "\(.code) \(.name): \(.why)"' "$RESULTS/doctor") &&
            [ -z "$others" ]
    }
    wait_for 3 is_explained || f=other flag "findings that no fault explains: ${others:-doctor failed}" 3>&1
}
# Keeps a fault that was not cured from affecting the next round.
restore_nodes() {
    local host
    cure_power >/dev/null || fail boot
    for host in h1 h2 h3; do on $host systemctl start gd2-pmap gd2-brickd gd2-rest; done
    settle
    run 'glustercli peer maintenance exit h3' >/dev/null 2>&1
}
has_passed() { ! has failed && grep -qs resolved "$RESULTS/$f.event"; }
report() {
    local f file result
    cell() { if [ -s "$RESULTS/$f.$1" ]; then paste -sd ' ' "$RESULTS/$f.$1"; else echo -; fi; }
    for file in "$RESULTS"/*.failed; do
        [ -e "$file" ] || continue
        echo "--- $(basename "$file" .failed)"
        tail -qn 8 "${file%.failed}.log" "$file" 2>/dev/null | cut -c1-700
    done
    printf '%-6s | %-31s | %-22s | %-30s | %-21s | %s\n' result fault finding event alert command
    for f in $(selected "${FAULTS[@]}"); do
        if has_passed; then result=ok; else result=FAILED; fi
        printf '%-6s | %-31s | %-22s | %-30s | %-21s | %s\n' $result "${TITLE[$f]}" "$(has finding && echo "${CODE[$f]}" || echo -)" \
            "$(cell event)" "$(cell alert)" "$(cell command)"
    done
}
at_exit report
trap 'exit 1' TERM

cluster_start 3
for host in h2 h3; do cluster_join $host; done
settle
gd2 cluster snapshot save
v=rep; create_replicated; serve
v=ec; create disperse 3 redundancy 1 h{1,2,3}:/data/fragments force; serve
gd2 wait cluster --for healthy --timeout $((20 * PATIENCE))

each inject 0 1 rest power
each detect 30 1 power rest
nothing_else power rest
each cure 0 1 power rest
each recovered 30 1 rest power
each resolved 25 1 power rest
restore_nodes

each inject 0 1 maintenance brickd pmap
each detect 30 1 maintenance brickd pmap
nothing_else maintenance brickd pmap
each cure 0 1 pmap brickd maintenance
each recovered 20 1 pmap brickd maintenance
restore_nodes

# The slow faults are injected first and checked last.
slow=(paused corrupted stalled unplugged)
quick=(missing empty stopped unhealed contents mode gfid closed uneven full limited inodes snapped)
add_disk h1 images 4G mkfs.ext4
gd2 device add h1 /mnt/disk-images --tags images --provisioner loop
each inject 0 5 "${slow[@]}" "${quick[@]}"
each resolved 20 1 pmap brickd maintenance
each detect 50 1 "${quick[@]}" "${slow[@]}"
nothing_else "${quick[@]}" "${slow[@]}"
each cure 0 4 "${slow[@]}" "${quick[@]}"
each recovered 35 1 "${quick[@]}" "${slow[@]}"
each resolved 25 1 "${quick[@]}" "${slow[@]}"

failed=$({ f=other has failed && echo other; for f in $(selected "${FAULTS[@]}"); do has_passed || echo "$f"; done; } | xargs)
[ -z "$failed" ] || { echo "FAILED: $failed"; exit 1; }
say "done"
