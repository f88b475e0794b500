# glustercli's formats, --watch, wait, explain, a support bundle without secrets, and completion in three shells.
. Tests/e2e/node.sh
ip address add 10.9.0.1/24 dev lo
node_start

say "watch and wait"
"$BIN/glustercli" volume list --watch --fields name,state >/run/watched & watcher=$!
cli wait volume photos --for online --timeout 600 & waiter=$!
cli volume create photos replica 3 localhost:/run/bricks/{a,b,c} force || fail create
wait_for 30 created grep "photos *Created" /run/watched || fail "$(cat /run/watched)"
exits 7 "photos is still not started after 2 s" cli wait volume photos --for started --timeout 2
exits 2 'unknown volume state "up"; valid states: started' cli wait volume photos --for up
kill -0 $waiter || fail "wait ends too early"
node_kill gd2-rest
settle
cli volume start photos && wait $waiter || fail "wait does not see the start"
wait_for 30 started grep "photos *Started" /run/watched || fail "$(cat /run/watched)"
kill $watcher
cli wait volume photos --for healed || fail healed

say "formats"
cli volume edit-metadata photos --key on --value=$'- 1: "ü" #\n' || fail metadata
[ "$(cli volume info -o yaml | /usr/bin/python3 -c 'import json, sys, yaml; print(json.dumps(yaml.safe_load(sys.stdin)))' | jq -S)" = \
    "$(cli volume info -o json | jq -S)" ] || fail "YAML and JSON differ"
prints "DEVICE" cli volume status -o wide
prints "^/run/bricks/a,/run/bricks/b" cli volume list --fields subvols.bricks.path -o name
prints "accepts  *a size" cli explain volume.options.performance.cache-size
prints "type  *always  *one of Brick" cli explain volume.subvols.bricks

say "a support bundle"
cli volume edit-metadata photos --key backup-password --value hunter2 || fail metadata
logged() { sed -nE 's/.*option (auth\.login\..*\.allow|.*password) //p' /var/log/glusterfs/bricks/*.log | sort -u | grep .; }
wait_for 20 credentials logged || fail "the bricks log no credentials, so this proves nothing"
cli support-bundle /run/bundle.tar.gz || fail bundle
tar -xzOf /run/bundle.tar.gz >/run/contents
grep -aF -f <(logged; echo hunter2; cat /var/lib/gd2/rest/auth) /run/contents && fail "the bundle has secrets"
grep -q '"name" : "photos"' /run/contents && grep -q "volume photos-posix" /run/contents || fail "$(tar -tzf /run/bundle.tar.gz)"
refused "File exists" cli support-bundle /run/bundle.tar.gz

say "completion"
PATH=$BIN:$PATH /usr/bin/python3 Tests/e2e/completion.py || fail completion
node_stop
say "done"
