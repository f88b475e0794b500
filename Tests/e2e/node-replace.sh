# One command replaces a dead node, first with another node of the cluster and then with a new machine of the same name.
# A client writes to a replicated and a dispersed volume throughout, and both heal completely on the new node.
# Needs bricks on the root file system.
. Tests/e2e/nodes.sh
export REST_FLAGS="--set convergence-seconds=40"
cluster_start 4

B=/run/bricks
write() { on 1 bash -c "for v in gv0 gv1; do echo $1 >/run/mnt/\$v/$1 || exit 1; done" || fail "write $1"; }
whole() { on "$1" bash -c "cd $B && for f in $2; do [ \"\$(cat gv0/\$f)\" = \$f ] && [ -s gv1/\$f ] || exit 1; done"; }
peers() { cli_on 1 peer list -o json | jq -r '[.[].name] | sort | join(" ")'; }

created() { cli_on 1 volume create "$@" h1:$B/$1 h2:$B/$1 h3:$B/$1 force --create-brick-dir; }
created gv0 replica 3 || fail "create gv0"
created gv1 disperse 3 redundancy 1 || fail "create gv1"
for v in gv0 gv1; do
    # By default a client takes 42 to 84 s to notice a host without power.
    cli_on 1 volume set $v network.ping-timeout 5 || fail "ping-timeout"
    cli_on 1 volume start $v || fail "start $v"
    on 1 bash -c "mkdir -p /run/mnt/$v; mount -t glusterfs h1:/$v /run/mnt/$v" || fail "mount $v"
done
write one

say "by another node"
off 3
gone() { cli_on 1 peer show h3 -o json | jq -e '.online | not'; }
wait_for 60 "h3's end" gone || fail "h3 seems to run"
settle 1 2 4
write two
exits 2 --create-brick-dir cli_on 1 peer replace h3 h4 --yes --allow-root-dir
cli_on 1 volume info gv0 -o json | jq -e --arg id "$(cli_on 1 peer show h3 -o json | jq -r .id)" 'any(.. | ."peer-id"?; . == $id)' >/dev/null ||
    { cli_on 1 volume info gv0 -o json; fail "a refused replacement changed gv0"; }
cli_on 1 peer replace h3 h4 --dry-run --create-brick-dir --allow-root-dir | grep -q "h4:$B/gv1 would replace h3:$B/gv1 in volume gv1" || fail "dry run"
cli_on 1 peer replace h3 h4 --yes --create-brick-dir --allow-root-dir || fail "replace"
write three
moved() { is_healed gv0 && is_healed gv1 && whole 4 "one two three"; }
wait_for 90 heal moved || { cli_on 1 volume heal gv0 info; cli_on 1 volume heal gv1 info; on 4 find $B -name three; fail "h4 is not filled"; }
[ "$(peers)" = "h1 h2 h4" ] || fail "the peers are $(peers)"

end_if_short
say "by a new machine of its name"
off 4
gone() { cli_on 1 peer show h4 -o json | jq -e '.online | not'; }
wait_for 60 "h4's end" gone || fail "h4 seems to run"
settle 1 2
said=$(cli_on 1 peer replace h4 h4 --yes 2>&1) && fail "replaced by itself"
grep -q "run glustercli peer pair on h4" <<<"$said" || fail "$said"
on 4 bash -c "rm -rf /var/lib/gd2/* $B/*"
boots 4
paired() { code=$(cli_on 4 peer pair -o json | jq -re .code); }
wait_for 30 pair paired || { cli_on 4 peer pair; fail "no code"; }
id=$(cli_on 1 peer show h4 -o json | jq -r .id)
exits 3 "rebuilt otherwise" cli_on 1 peer replace h4 h4 --code "$code" --dry-run
say "a disk that is not mounted is found after the join, and the command can continue"
must_not "allow-root-dir" peer replace h4 h4 --code "$code" --yes
cli_on 1 peer replace h4 h4 --code "$code" --yes --allow-root-dir || { cli_on 1 peer status; fail "replace"; }
wait_for 30 "the client" on 1 connected_to_all /run/mnt/gv1 || fail "the client of gv1 does not reconnect"
write four
moved() { is_healed gv0 && is_healed gv1 && whole 4 "one two three four"; }
wait_for 90 heal moved || { cli_on 1 volume heal gv0 info; cli_on 1 volume heal gv1 info; fail "the new h4 is not filled"; }
[ "$(peers)" = "h1 h2 h4" ] || fail "the peers are $(peers)"
equal "the ID of h4" "$id" "$(cli_on 1 peer show h4 -o json | jq -r .id)"
