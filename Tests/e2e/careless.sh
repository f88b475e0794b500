# A careless operator runs COMMANDS random commands (SEED) while bricks, disks, daemons and nodes fail. The operator never waits for a heal, and
# never passes a flag that discards data. Whatever gd2 accepts, every acknowledged write must be readable once the faults are lifted.
# REPAIR=1 adds a spare node, enables automatic repair, and lets some faults last until it acts.
# PART=backups tests backups and claims instead. There, KEEP_GOING=1 continues after a violation, and lists all kinds at the end.
case ${PART:-volumes} in
volumes) ;;
backups) . Tests/harness/careless/start; exit ;;
*) echo "FAILED: invalid PART \"$PART\": expected volumes or backups"; exit 2 ;;
esac
. Tests/e2e/nodes.sh
. Tests/harness/careless-operator
read -ra VOLUMES <<<"${ONLY_VOLUMES:-two three arbiter ec plain sized sized-ec single}"
# This seed starts by replacing all bricks of a dispersed set.
! short || { VOLUMES=(three ec); : "${SEED:=2}" "${COMMANDS:=20}"; }
SEED=${SEED:-$RANDOM} COMMANDS=${COMMANDS:-100}
echo "SEED=$SEED COMMANDS=$COMMANDS"
export REST_FLAGS="--set convergence-seconds=10"
REPAIR=${REPAIR:-}
if [ -n "$REPAIR" ]; then cluster_start 4; else cluster_start 3; fi
RANDOM=$SEED
# The model has a copy of every file whose last write was acknowledged.
MODEL=$E2E_DISK/model
down='' hidden=() repaired=0

# Without a write quorum, the faults alone would cause split brains in a set of two.
tune() { quietly volume set "$1" network.ping-timeout 5; quietly volume set "$1" cluster.quorum-type auto; }
remount() {
    inside 1 bash -c 'umount -l /run/v/$0; mkdir -p /run/v/$0 && timeout 60 glusterfs -s h1 --volfile-id $0 /run/v/$0' "$1" >/dev/null 2>&1
}

# Overwrites two files, and creates one that no later write can repair. The shard size of `three` is 4 MiB.
write() {
    local bytes=${1:-20000}
    inside 1 bash -c 'grep -q " /run/v/$0 " /proc/mounts || exit; model=$1/$0 text=$2 bytes=$3; shift 3
        for name in "$@"; do
            rm -f "$model/$name"
            yes "$text $name" | head -c "$bytes" >/run/content
            mkdir -p "/run/v/$0/${name%/*}" && dd if=/run/content of="/run/v/$0/$name" bs=1M conv=fsync status=none &&
                install -D /run/content "$model/$name"
            bytes=20000
        done' "$volume" "$MODEL" "write $((serial += 1))" "$bytes" \
        "d$((RANDOM % 3))/late$((RANDOM % 4))/$serial" "d$((RANDOM % 3))/f$((RANDOM % 6))" "d$((RANDOM % 3))/f$((RANDOM % 6))" 2>/dev/null
}

lift() {
    local entry
    [ -z "$down" ] || { say "h$down boots"; boots "$down"; down=; }
    for entry in "${hidden[@]}"; do say "$entry is readable again"; inside "${entry:1:1}" umount -l "${entry#*:}"; done
    hidden=()
}
kill_brick() { on "$node" eval "for pid in \$(pgrep -f -- '[-]-brick-name $path '); do kill -9 \$pid; done"; }
fault() {
    case $((RANDOM % 16)) in
    0) [ -n "$down" ] || [ "$node" = 1 ] || { say "h$node loses power"; off "$node"; down=$node; } ;;
    1 | 2) say "$brick is killed"; kill_brick ;;
    3 | 4 | 5) say "$brick is unreadable"; kill_brick; inside "$node" mount -t tmpfs -o ro none "$path" && hidden+=("$brick"); kill_brick ;;
    6) pick gd2-brickd gd2-rest gd2-pmap; say "$picked on h$node is killed"; [ "$node" = "$down" ] || on "$node" node_kill "$picked" ;;
    *) lift ;;
    esac
}
# The node or the device of $brick fails, and clients write until repair has replaced the brick or has stopped. The fault then stays while
# the operator continues, so the node or device returns at a random stage of the repair.
long_fault() {
    local i pool=${path%%/brick-*} end
    is_on_device || return 0
    lift; settle "${!NODES[@]}"
    for i in "${!NODES[@]}"; do quietly device edit "h$i" /run/bricks/pool0 --state enabled; done
    if [ "$1" = node ] && [ "$node" != 1 ]; then
        say "h$node loses power for a long time"; off "$node"; down=$node
    else
        say "device h$node:$pool fails"
        inside "$node" mount -t tmpfs -o ro none "$pool" && hidden+=("h$node:$pool")
        path="$pool/[^ ]*" kill_brick
    fi
    is_replaced() { run volume info "$volume" -o json | jq -e --arg path "$path" '[.. | .path? | strings] | length > 0 and all(. != $path)' >/dev/null; }
    end=$((SECONDS + 30 * PATIENCE))
    while [ $SECONDS -lt $end ]; do
        write; sleep 2
        if is_replaced; then say "repair has replaced $brick"; repaired=$((repaired + 1)); break; fi
        ! run repair status | grep -A 1 'has stopped' || break
    done
    look
}

# Prints the names, owners and modes that an ordinary user finds below the directories that no write changes.
listing() { inside 1 sh -c 'cd "$0" && setpriv --reuid 1234 --regid 1234 --clear-groups find . -name "[d.]?*" -prune -o -printf "%p %U:%G %m\n"' "$1" 2>&1 | sort; }
# Every file must be listed and have the model's contents, and every directory must keep its owner and mode.
# DHT does not list a directory that was created while the first set was down until a client looks it up by name.
intact() {
    remount "$1" && inside 1 bash -c 'stat -c "%a %n" "/run/v/$0"/d{0,1,2}{,/late{0..3}} 2>/dev/null | grep -v "^755 "
        diff -rq "$1/$0" "/run/v/$0" 2>&1 | grep -v "^Only in /run/v/"; true' "$1" "$MODEL" >"$E2E_DISK/differences" 2>&1 &&
        diff <(listing "$MODEL/$1") <(listing "/run/v/$1") >>"$E2E_DISK/differences" && [ ! -s "$E2E_DISK/differences" ]
}
recover() {
    local brick
    quietly volume attach "$1"
    quietly volume info "$1" || quietly trash restore "$1"
    quietly volume start "$1" force
    for brick in $(cli_on 1 volume status "$1" -o json | jq -r '.[] | select(.online | not).info | "\(.host):\(.path)"'); do
        quietly volume reset-brick "$1" "$brick" commit --create-brick-dir || quietly volume reset-brick "$1" "$brick" stop
    done
    quietly volume heal "$1" enable
}
recovered() { recover "$1"; intact "$1"; }
# Prints the first file that differs, and its directory, as each brick stores them.
show_copies() {
    local file volume=$1 member
    file=$(sed -E "s|^diff: /run/v/$1/([^:]*):.*|\\1|; s|^[0-7]+ /run/v/$1/||; s|: |/|; s|^[^/]*$MODEL/$1/([^ ]*).*|\1|; q" "$E2E_DISK/differences")
    look || return
    for member in $(echo "${sets[*]}"); do
        use "$member"; echo "$brick"
        inside "$node" sh -c 'cd "$0" && ls -ld "$@"; getfattr -d -m "afr|ec|dht|gfid$" -e hex "$@"' "$path" "$file" "$(dirname "$file")" 2>&1 | grep .
    done
}
verify() {
    local i name lost=() details=''
    lift; settle "${!NODES[@]}"
    for i in "${!NODES[@]}"; do quietly peer maintenance exit h$i; done
    for name in "${VOLUMES[@]}"; do
        wait_for 30 "$name" recovered "$name" && continue
        lost+=("$name")
        say "$name has $(wc -l <"$E2E_DISK/differences") differences"
        head "$E2E_DISK/differences"; cli_on 1 volume status "$name"; cli_on 1 volume heal "$name" info | head -n 40
        # CI may keep only the line of the failure.
        details+=$(head -n 3 "$E2E_DISK/differences"; show_copies "$name"; grep -F " $name " "$E2E_DISK/accepted" | tail -n 8)
        run volume attach "$name" --dry-run 2>&1 | sed 's/^/attach: /'
    done
    [ ${#lost[@]} = 0 ] || fail "files are lost in ${lost[*]} (SEED=$SEED): ${details//$'\n'/; }"
    say "all $(find "$MODEL" -type f | wc -l) files are intact; $accepted of $count commands succeeded"
}

# All bricks are on btrfs, so that every volume can have snapshots.
for i in "${!NODES[@]}"; do for disk in data pool0 pool1; do
    inside $i bash -c 'truncate -s 8G $0.disk && mkfs.btrfs -q $0.disk >/dev/null && mkdir $0 && mount -o loop,nobarrier $0.disk $0' /run/bricks/$disk ||
        fail "cannot create a btrfs file system on h$i"
    ! short || [ -n "$REPAIR" ] || break
    [ $disk = data ] || must device add h$i /run/bricks/$disk
done; done
for volume in "${VOLUMES[@]}"; do
    case $volume in
    two) must volume create two replica 2 h{2,3}:"$DATA/two" force --yes ;;
    three)
        must volume create three replica 3 h{1,2,3}:"$DATA/three" force
        must volume set three features.shard on features.shard-block-size 4MB ;;
    arbiter) must volume create arbiter replica 3 arbiter 1 h{3,2,1}:"$DATA/arbiter" force ;;
    ec) must volume create ec disperse 3 redundancy 1 h{1,2,3}:"$DATA/ec" force ;;
    plain) must volume create plain h{1,2}:"$DATA/plain" force ;;
    sized) must volume create sized --size 300M replica 3 ;;
    sized-ec) must volume create sized-ec --size 600M disperse 3 redundancy 1 ;;
    single) must volume create single --size 300M ;;
    esac
    tune "$volume"
    quietly volume start "$volume"
    must wait volume "$volume" --for online
    remount "$volume" && inside 1 chmod 777 "/run/v/$volume" || fail "cannot mount $volume"
    inside 1 bash -c 'for top in "/run/v/$0" "$1/$0"; do
        mkdir -p "$top"/old{1..8}/below && cd "$top" && chmod 777 . && chown -R 1234:77 old[1-4] && chown -R 88:1234 old[5-8] &&
            chmod -R 700 old[1-4] && chmod -R 2750 old[5-8] || exit
    done' "$volume" "$MODEL" || fail "cannot write to $volume"
    equal "directories that an ordinary user finds" 16 "$(listing "/run/v/$volume" | grep -c '^\./old')"
    write 5000000; write
    [ -n "$(find "$MODEL/$volume" -type f)" ] || fail "cannot write to $volume"
done

if [ -n "$REPAIR" ]; then
    must repair enable --after 10s
    for kind in node device; do
        volume=sized
        look && while [ "$node" = 1 ]; do choose; done && long_fault $kind
        lift; settle "${!NODES[@]}"; recover sized
        must wait volume sized --for healed --timeout 300
    done
    [ $repaired = 2 ] || fail "repair has replaced $repaired of 2 bricks: $(run repair status; run repair plan)"
fi

turn=0 verified=0
while [ "$count" -lt "$COMMANDS" ]; do
    # Several commands in a row go to one volume, because that is how files get lost.
    [ $((turn++ % 4)) != 0 ] || { pick "${VOLUMES[@]}"; volume=$picked; }
    look || { lift; settle "${!NODES[@]}"; recover "$volume"; look; } || fail "cannot read volume $volume"
    [ $((RANDOM % 2)) != 0 ] || { fault; choose; }
    [ -z "$REPAIR" ] || [ $((RANDOM % 12)) != 0 ] || { pick node device; long_fault "$picked"; }
    write
    operate
    [ $((count - verified)) -lt 125 ] && [ "$count" -lt "$COMMANDS" ] || { verify; verified=$count; }
done
[ $((accepted * 10)) -ge "$count" ] || fail "only $accepted of $count commands succeeded, so the run proves little"
