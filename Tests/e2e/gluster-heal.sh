# gluster's heal, bitrot, quota, barrier, statedump and clear-locks commands print what glusterd's CLI prints, and exit with its statuses.
. Tests/e2e/nodes.sh
. Tests/e2e/beside-glusterd
commands=$(cat <<'COMMANDS'
t() { echo "\$ $*"; gluster --mode=script "$@" >/run/out 2>/run/err </dev/null; local status=$?; cat /run/out /run/err; echo "= $status"; }
option() { gluster volume info r | grep "^$1:"; }
t volume create r replica 3 $H:$B/{1,2,3} force
t volume heal nope
t volume heal nope info
t volume heal r
t volume heal r info
t volume bitrot r enable
t volume quota r list
t volume barrier r enable
t volume statedump r --xml
t volume start r
wait_for 60 heal gluster volume heal r || fail "cannot start a heal"
t volume heal r info
t volume heal r info summary
t volume heal r info split-brain
t volume heal r statistics heal-count
t volume heal r disable
option cluster.self-heal-daemon
t volume heal r
t volume heal r enable
option cluster.self-heal-daemon
t volume quota r list --xml
t volume quota r enable --xml
t volume quota r list --xml
t volume quota r limit-usage /missing 1GB
t volume inode-quota r enable
t volume bitrot r scrub pause
t volume bitrot r enable
t volume bitrot r scrub resume
t volume bitrot r disable
option features.scrub
t volume barrier r enable
t volume barrier r enable | tail -n 1
t volume barrier r disable
t volume statedump r --xml
t volume clear-locks r / kind all inode
COMMANDS
)
both "$commands"
[ "$(grep -c '^= ' "$E2E_DISK/theirs")" -gt 30 ] || { tail "$E2E_DISK/theirs"; fail "glusterd did not respond"; }
# With glusterd 11, glfsheal no longer recognizes a missing volume. gd2 keeps the message and status of version 10.
sed -i '/^nope: Not able to fetch volfile/,/^= /{s/^nope: .*/Volume nope does not exist/; s/^= .*/= 254/}' "$E2E_DISK/theirs"
diff "$E2E_DISK/theirs" "$E2E_DISK/ours" || fail "the output differs from glusterd's"
