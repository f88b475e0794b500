# A webhook receiver that was down gets every event, signed and in order, even if another node must take over from the
# sending node.
. Tests/e2e/nodes.sh
export WITH_SENDER=1
cluster_start 3
url=http://10.9.0.3:9000/gluster

cat >"$E2E_DISK/receiver.py" <<'E'
import base64, hashlib, hmac, http.server, json, sys
class Receiver(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        said = "{webhook-id}.{webhook-timestamp}.".format_map(self.headers).encode() + body
        code = base64.b64encode(hmac.new(b"our secret", said, hashlib.sha256).digest()).decode()
        status = 200 if self.headers["webhook-signature"] == "v1," + code else 401
        event = json.loads(body)
        with open("/run/received", "a") as file:
            file.write(f"{status} {self.headers['webhook-id']} {event['name']}\n")
        self.send_response(status)
        self.send_header("Content-Length", "0")
        self.end_headers()
    def log_message(self, *_): pass
http.server.ThreadingHTTPServer(("10.9.0.3", 9000), Receiver).serve_forever()
E
receives() {
    on 3 setsid python3 "$E2E_DISK/receiver.py" &
    wait_for 10 "a receiver" on 3 bash -c "exec 3<>/dev/tcp/10.9.0.3/9000" 2>/dev/null || fail "no receiver"
}
ends() { on 3 pkill -f "receiver.p[y]"; }

say "a test from each node"
exits 6 "h1: " cli_on 1 events webhook-test "$url"
receives
cli_on 1 events webhook-test "$url" --secret "our secret" || fail "test"
[ "$(on 3 grep -c '^200 .* test$' /run/received)" = 3 ] || fail "$(on 3 cat /run/received)"
exits 6 "returned HTTP status" cli_on 1 events webhook-test "$url" --secret other

say "events"
# Each attempt reads one line.
yes "our secret" | cli_on 2 events webhook-add "$url" --secret - || fail "webhook-add"
last=$(cli_on 1 events -o json | jq -r '.[-1].id')
on 3 rm /run/received
change() { cli_on "$1" volume set all cluster.server-quorum-ratio "$2%" >/dev/null || fail "set"; }
change 1 51
got() { on 3 awk '$1 == 200 && !seen[$2]++ { print $2 }' /run/received 2>/dev/null; }
all() { alike "$(got)" "$(cli_on 1 events --after "$last" -o json | jq -r '.[].id')"; }
wait_for 30 "the first event" all || fail "$(cli_on 1 events webhooks)"

say "a receiver that is away, and a sender that goes"
ends
change 1 52
problem() { cli_on 3 events webhooks -o json | jq -e '.[0].problem | test("refused")' >/dev/null; }
wait_for 30 "the problem" problem || fail "$(cli_on 3 events webhooks -o json)"
for i in 1 2 3; do
    on $i node_hold gd2-rest
    change $((i % 3 + 1)) $((60 + i))
    on $i node_release gd2-rest
done
# Only in `make soak`: keep making changes while the receiver is down.
end=$((SECONDS + ${GAP_SECONDS:-0}))
while [ $SECONDS -lt $end ]; do change 1 $((51 + SECONDS % 49)); sleep 5; done
cli_on 1 events webhooks
receives
wait_for 90 "all events in order" all || fail "got $(got), not $(cli_on 1 events --after "$last"); $(cli_on 1 events webhooks)"
idle() { cli_on 2 events webhooks -o json | jq -e '.[0] | .waiting == 0 and .problem == null' >/dev/null; }
wait_for 20 "nothing to wait for" idle || fail "$(cli_on 2 events webhooks)"
cli_on 2 events webhooks
resumed() { alike "$(on 2 curl -sN -m 2 -H "Last-Event-ID: $last" --unix-socket /run/gd2/rest.sock http://x/v1/events/stream | sed -n 's/^id: //p')" "$(got)"; }
wait_for 20 "the stream" resumed || fail "a stream that resumes has other events"
say "the receiver and a resumed stream have the same $(got | wc -l) events"

say "no webhook"
cli_on 3 events webhook-del "$url" || fail "webhook-del"
[ "$(cli_on 1 events webhooks -o json | jq length)" = 0 ] || fail "$(cli_on 1 events webhooks)"
exits 5 "does not exist" cli_on 3 events webhook-del "$url"
ends
say "done"
