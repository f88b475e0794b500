# glustercli shows bricks by the node names that the user typed. JSON keeps the addresses that scripts rely on.
. Tests/e2e/nodes.sh
cluster_start 3
B=/run/bricks
shows() { # PATTERN ARGUMENTS...: the output matches and contains no address
    local out
    # A dry run exits with 3.
    out=$(cli_on 1 "${@:2}" 2>&1) || [ $? = 3 ] || return
    grep -- "$1" <<<"$out" && ! grep -F 10.9.0. <<<"$out"
}
must_show() { shows "$@" || fail "${*:2}: $(cli_on 1 "${@:2}" 2>&1)"; }

must volume create thin replica 2 thin-arbiter 1 h{1,2,3}:$B/thin force
must_show "^Thin-arbiter-path: h3:$B/thin" volume info thin

must volume create gv0 replica 3 h{1,2,3}:$B/a h{1,2,3}:$B/b force
must volume start gv0
on 1 sh -c "mkdir /run/gv0 && mount -t glusterfs h1:/gv0 /run/gv0" || fail "mount"
wait_for 30 "the client's connections" on 1 connected_to_all /run/gv0 || fail "the client is not connected"
must_show "h2:$B/a" volume status gv0
must_show "^Hostname of brick h2" volume heal gv0 statistics
must volume heal gv0 statistics -o json | jq -e ".[1].name == \"10.9.0.2:$B/a\"" || fail "JSON has no address"
must_show "the files on h2:$B/b would be migrated" volume remove-brick gv0 h{1,2,3}:$B/b start --dry-run

must wait volume gv0 --for healed
must volume reset-brick gv0 h3:$B/a start --yes
on 1 mkdir /run/gv0/directory || fail "mkdir"
wait_for 30 "the note" shows "offline (h3:$B/a)" volume heal gv0 info || fail "$(cli_on 1 volume heal gv0 info 2>&1)"
on 1 umount /run/gv0
