# A careless operator runs COMMANDS (500) random commands (SEED) while bricks, disks and nodes fail. It never waits for a heal, and
# never passes a flag that discards data. Whatever gd2 accepts, every acknowledged write must be readable once the faults are lifted.
. Tests/e2e/nodes.sh
SEED=${SEED:-$RANDOM} COMMANDS=${COMMANDS:-500}
echo "SEED=$SEED COMMANDS=$COMMANDS"
cluster_start 3
RANDOM=$SEED
# The model: a copy of every file whose last write was acknowledged.
MODEL=$E2E_DISK/model
VOLUMES=(two three arbiter ec plain sized single)
serial=0 accepted=0 down='' hidden=()

pick() { shift $((RANDOM % $#)); picked=$1; }
new_brick() { new=h$1:/run/bricks/b$((serial += 1)); }
try() {
    local output status
    output=$(cli_on 1 "$@" --yes --timeout 20 2>&1 </dev/null); status=$?
    say "$* => $status $(head -c 300 <<<"$output" | tr '\n' ' ')"
    [ $status = 0 ] && accepted=$((accepted + 1))
}
# Sets `sets` to the sets of the volume, each a list of NODE:PATH, and `members` and `brick` to a random set and brick.
look() {
    mapfile -t sets < <(cli_on 1 volume info "$volume" -o json |
        jq -r '(if type == "array" then .[0] else . end).subvols[] | [.bricks[] | "h\(.host[-1:]):\(.path)"] | join(" ")')
    [ ${#sets[@]} -gt 0 ] || return 1
    pick "${sets[@]}"; read -ra members <<<"$picked"
    pick "${members[@]}"; brick=$picked node=${picked:1:1} path=${picked#*:}
}
tune() { cli_on 1 volume set "$1" network.ping-timeout 3 >/dev/null 2>&1; }
remount() {
    on 1 bash -c 'umount -l /run/v/$0 2>/dev/null; mkdir -p /run/v/$0 && timeout 60 mount -t glusterfs h1:/$0 /run/v/$0' "$1" >/dev/null 2>&1
}

write() {
    local names=() i
    for i in 1 2 3; do names+=("d$((RANDOM % 3))/f$((RANDOM % 12))"); done
    on 1 bash -c 'mountpoint -q "/run/v/$0" || exit; model=$1/$0 text=$2; shift 2
        for name in "$@"; do
            rm -f "$model/$name"; mkdir -p "$model/${name%/*}"
            yes "$text $name" | head -c 20000 >/run/content
            mkdir -p "/run/v/$0/${name%/*}" && dd if=/run/content of="/run/v/$0/$name" bs=20000 conv=fsync status=none &&
                cp /run/content "$model/$name"
        done' "$volume" "$MODEL" "write $((serial += 1))" "${names[@]}" 2>/dev/null
}

lift() {
    local entry
    [ -z "$down" ] || { say "h$down boots"; boots "$down"; down=; }
    for entry in "${hidden[@]}"; do say "$entry is readable again"; on "${entry:1:1}" umount "${entry#*:}"; done
    hidden=()
}
kill_brick() { on "$node" bash -c '. Tests/e2e/node.sh; for pid in $(brick_pids); do ! grep -qzx -- "$0" /proc/$pid/cmdline || kill -9 $pid; done' "$path"; }
fault() {
    case $((RANDOM % 8)) in
    0) [ -n "$down" ] || [ "$node" = 1 ] || { say "h$node loses power"; off "$node"; down=$node; } ;;
    1) say "$brick is killed"; kill_brick ;;
    2 | 3) [[ $path = */brick-* ]] || { say "$brick is unreadable"; on "$node" mount -t tmpfs none "$path" && hidden+=("$brick"); kill_brick; } ;;
    *) lift ;;
    esac
}

operate() {
    local more=() i words=()
    case $((RANDOM % 20)) in
    0 | 1 | 2 | 3) new_brick "$node"; try volume replace-brick "$volume" "$brick" "$new" force --create-brick-dir --allow-root-dir ;;
    4 | 5 | 6)
        try volume reset-brick "$volume" "$brick" start || return
        write
        [ $((RANDOM % 2)) = 0 ] || [[ $path = */brick-* ]] || { say "$brick is wiped"; on "$node" rm -rf "$path" 2>/dev/null; }
        try volume reset-brick "$volume" "$brick" commit --create-brick-dir --allow-root-dir ;;
    7)
        for i in "${sets[@]}"; do read -ra words <<<"$i"; pick "${words[@]}"; more+=("$picked"); done
        [ ${#members[@]} -lt 3 ] || try volume remove-brick "$volume" replica $((${#members[@]} - 1)) "${more[@]}" commit ;;
    8)
        for i in "${sets[@]}"; do new_brick $((RANDOM % 3 + 1)); more+=("$new"); done
        [ ${#members[@]} != 2 ] || try volume add-brick "$volume" replica 3 "${more[@]}" force --create-brick-dir ;;
    9)
        for i in "${!members[@]}"; do new_brick $((i + 1)); more+=("$new"); done
        [ ${#sets[@]} -gt 1 ] || try volume add-brick "$volume" "${more[@]}" force --create-brick-dir ;;
    10) pick start start stop; try volume rebalance "$volume" "$picked" ;;
    11 | 12) pick start start commit commit stop; try volume remove-brick "$volume" "${members[@]}" "$picked" ;;
    13) pick enable disable disable full; try volume heal "$volume" "$picked" ;;
    14) try volume reset "$volume" all && tune "$volume" ;;
    15) try volume stop "$volume"; try volume start "$volume" force; remount "$volume" ;;
    16) try device evacuate "h$node" "/run/bricks/pool$((RANDOM % 2))" ;;
    17) for i in 0 1; do try device edit "h$node" /run/bricks/pool$i --state enabled; done ;;
    18) try peer maintenance enter "h$node" && write; try peer maintenance exit "h$node" ;;
    19) try volume start "$volume" force ;;
    esac
}

intact() {
    remount "$1" && on 1 bash -c 'cd "$1/$0" && find . -type f | while read -r name; do cmp "$name" "/run/v/$0/$name" 2>&1; done' \
        "$1" "$MODEL" >"$E2E_DISK/differences" && [ ! -s "$E2E_DISK/differences" ]
}
verify() {
    local i set
    lift; settle
    for i in 1 2 3; do try peer maintenance exit h$i; done
    for volume in "${VOLUMES[@]}"; do
        look
        for set in "${sets[@]}"; do
            for brick in $set; do
                cli_on 1 volume reset-brick "$volume" "$brick" commit --create-brick-dir --allow-root-dir --yes >/dev/null 2>&1
            done
        done
        try volume start "$volume" force; try volume heal "$volume" enable; try volume heal "$volume" full
    done
    for volume in "${VOLUMES[@]}"; do
        wait_for 30 "$volume" intact "$volume" ||
            fail "$volume has lost files (SEED=$SEED): $(head "$E2E_DISK/differences"; cli_on 1 volume status "$volume"; cli_on 1 volume heal "$volume" info)"
    done
    say "all $(find "$MODEL" -type f | wc -l) files are intact; $accepted commands were accepted"
}

for i in 1 2 3; do for pool in pool0 pool1; do
    on $i bash -c "truncate -s 2G /run/bricks/$pool.disk && mkfs.btrfs -q /run/bricks/$pool.disk >/dev/null &&
        mkdir /run/bricks/$pool && mount -o loop /run/bricks/$pool.disk /run/bricks/$pool" || fail "no btrfs on h$i"
    must device add h$i /run/bricks/$pool
done; done
must volume create two replica 2 h{2,3}:/run/bricks/two force --yes
must volume create three replica 3 h{1,2,3}:/run/bricks/three force
must volume create arbiter replica 3 arbiter 1 h{3,2,1}:/run/bricks/arbiter force
must volume create ec disperse 3 redundancy 1 h{1,2,3}:/run/bricks/ec force
must volume create plain h{1,2}:/run/bricks/plain force
must volume create sized --size 300M replica 3
must volume create single --size 300M
for volume in "${VOLUMES[@]}"; do
    tune "$volume"
    must volume start "$volume"
    remount "$volume" || fail "mount of $volume"
    write; write
    [ -n "$(find "$MODEL/$volume" -type f)" ] || fail "cannot write to $volume"
done

for count in $(seq "$COMMANDS"); do
    # Several commands in a row go to one volume, because that is how files get lost.
    [ $((count % 5)) != 1 ] || { pick "${VOLUMES[@]}"; volume=$picked; }
    look || fail "cannot read volume $volume"
    [ $((RANDOM % 3)) != 0 ] || { fault; look; }
    write
    operate
    [ $((count % 100)) != 0 ] && [ "$count" != "$COMMANDS" ] || verify
done
