# The manual's example plugin registers, serves requests under its path, and receives events across a restart of
# gd2-rest. When the plugin exits, doctor reports it.
. Tests/e2e/node.sh
node_start
mkdir /run/gd2/plugins
python3 docs/examples/tally.py & plugin=$!
listed() { cli plugin list | grep "tally *healthy"; }
wait_for 30 plugin listed || fail "$(cli plugin list)"
cli user set vic --role viewer && token=$(cli user token create vic) || fail "no user"
ask() { local path=$1; shift; curl -s -H "Authorization: Bearer $token" "$@" "http://127.0.0.1:24007/v1/plugins/$path"; }
gives() { local want=$1; shift; [ "$(ask "$@" -o /dev/null -w '%{http_code}')" = "$want" ] || fail "not $want: $(ask "$@" -i)"; }
counted() { [ "$(ask tally/counts | jq -c '[.for, .counts."volume.created"]')" = "[\"vic\",$1]" ]; }
for i in 1 2; do
    cli volume create gv$i localhost:/run/bricks/$i force || fail create
    wait_for 30 events counted $i || fail "$(ask tally/counts)"
    [ $i = 2 ] || node_kill gd2-rest
done
gives 404 tally/other
gives 404 other/counts
gives 403 tally/counts -X POST
curl -s --unix-socket /run/gd2/rest.sock http://x/v1/plugins -d '{"name": "../store"}' | grep "use a lowercase letter" || fail "a path is taken as a name"

say "the plugin ends"
kill $plugin; wait $plugin
gives 503 tally/counts
node_kill gd2-rest
missed() { cli doctor | grep -A 2 PLUGIN_UNHEALTHY; }
wait_for 30 doctor missed || fail "$(cli doctor)"
cli plugin remove tally || fail remove
no_finding PLUGIN_UNHEALTHY || fail "doctor still misses it"
node_stop
say "done"
