# A node whose etcd cannot start is not ready. Once ready, a node stays ready without its store, also after a restart.
. Tests/e2e/node.sh
returns() { [ "$(curl -s -o /dev/null -w '%{http_code}' --noproxy '*' "http://127.0.0.1:24007$2")" = "$1" ]; }
etcd --data-dir "$E2E_DISK/other" --listen-peer-urls http://127.0.0.1:12380 >"$E2E_DISK/other.log" 2>&1 & other=$!
wait_for 30 "the other etcd" curl -sf --noproxy '*' http://127.0.0.1:2379/version || fail "$(cat "$E2E_DISK/other.log")"
mkdir -p "$RUN" /run/gd2 /run/gluster /var/lib/gd2
keep gd2-etcd "$BIN/gd2-store" run-etcd &
for program in gd2-store gd2-pmap gd2-rest; do keep $program "$BIN/$program" & done
wait_for 60 "port conflict" grep -q 'address already in use' "$RUN/gd2-etcd.log" || fail "$(tail "$RUN/gd2-etcd.log")"
wait_for 60 ping returns 200 /ping || fail "/ping depends on the store"
returns 503 /ready || fail "/ready does not return 503 without a store"
cli ping --ready
[ $? = 7 ] || fail "ping --ready without a store"

kill $other
wait_for 60 ready returns 200 '/ready?current=true' && cli ping --ready || fail "not ready with a store"
wait_for 30 "saved view" test -s /var/lib/gd2/rest/view || fail "gd2-rest has not saved its view"
node_hold gd2-etcd
wait_for 60 "old view" returns 503 '/ready?current=true' || fail "the view is current without a store"
returns 200 /ready || fail "not ready without quorum"
node_hold gd2-rest
node_release gd2-rest
wait_for 60 restart returns 200 /ready || fail "not ready after a restart without quorum"
node_stop
