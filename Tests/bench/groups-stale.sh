# Counts the changes of one client that a second client still does not see after 5 s, with and without the groups
# that cache. `volume advise` bases its caveats on the result.
# Usage: VERBOSE=1 Tests/e2e/run Tests/bench/groups-stale.sh
. Tests/e2e/node.sh
node_start
quietly() { cli "$@" >/run/output 2>&1 || fail "$*: $(cat /run/output)"; }
volumes=(defaults metadata-cache nl-cache)
changes=(create rename overwrite chmod replace replace-linked remove)
for volume in "${volumes[@]}"; do
    # One replica set: a rename between sets takes more steps, whose notifications hide the problem.
    quietly volume create "$volume" replica 3 "localhost:/run/bricks/$volume"-{1,2,3} force --create-brick-dir
    [ "$volume" = defaults ] || quietly volume set "$volume" group "$volume"
    quietly volume start "$volume"
    for client in writer reader; do
        mkdir -p "/run/$client/$volume"
        mount -t glusterfs "localhost:/$volume" "/run/$client/$volume" || fail "cannot mount $volume"
    done
done

each() { # FUNCTION CLIENT: calls the function with five files for each change, each in its own directory
    local volume change i
    for volume in "${volumes[@]}"; do for change in "${changes[@]}"; do for i in 1 2 3 4 5; do
        "$1" "/run/$2/$volume/$change$i/file"
    done; done; done
}
prepare() {
    mkdir "${1%/*}" && echo newer >"$1.new" || fail "cannot create $1.new"
    [[ $change =~ create|rename ]] || echo old >"$1"
    [ "$change" != replace-linked ] || ln "$1" "$1.link"
}
attributes() { stat -c '%a %s %i' "$1" 2>/dev/null; }
contents() { cat "$1" 2>/dev/null; }
look() { attributes "$1" && contents "$1"; }
apply() {
    case $change in
    create | overwrite) echo newer >"$1" ;;
    rename | replace*) mv "$1.new" "$1" ;;
    chmod) chmod 600 "$1" ;;
    remove) rm "$1" ;;
    esac || fail "cannot $change $1"
}
compare() {
    local part stale=
    for part in attributes contents; do
        [ "$($part "$1")" = "$($part "${1/reader/writer}")" ] || stale+=" $part"
    done
    echo "$volume $change: ${stale:+stale}${stale:-seen}"
}
each prepare writer
each look reader >/dev/null
each look reader >/dev/null
each apply writer
sleep 5
each compare reader | sort | uniq -c
