# Creating a volume produces a single trace, from glustercli to gd2-brickd on three nodes.
. Tests/e2e/nodes.sh
export WITH_SENDER=1
cluster_start 3
ip address add 10.9.0.100/24 dev br0
python3 - >/run/exports <<'E' &
import http.server
class Collector(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        assert self.path == "/v1/traces"
        print(self.rfile.read(int(self.headers["Content-Length"])).decode(), flush=True)
        self.send_response(200)
        self.end_headers()
    def log_message(self, *_): pass
http.server.HTTPServer(("10.9.0.100", 4318), Collector).serve_forever()
E
collector=$!
wait_for 20 collector curl -s http://10.9.0.100:4318 || fail "no collector"
exits 2 "invalid collector URL" cli_on 1 trace enable collector
cli_on 1 trace enable http://10.9.0.100:4318 || fail enable
cli_on 1 volume create gv0 replica 3 h{1,2,3}:/run/bricks/gv0 force || fail create

# Prints each step with its node and its ancestor spans.
steps() {
    jq -rs '[.[].resourceSpans[] | (.resource.attributes | from_entries."host.name".stringValue) as $host | .scopeSpans[].spans[] + {$host}]
        | INDEX(.spanId) as $all | .[] | select(.name == "run step")
        | .host + ": " + ([recurse($all[.parentSpanId // ""] // empty).name] | join(" < "))' /run/exports | sort -u
}
whole() { [ "$(steps)" = "$(printf 'h%s: run step < prepare-bricks < POST /v1/volumes < glustercli volume create\n' 1 2 3)" ]; }
wait_for 20 "the trace" whole || fail "$(steps)"
steps

is_traced() { on 1 curl -si -X POST --unix-socket /run/gd2/rest.sock http://x/v1/volumes/gv0/stop | grep -i gd2-trace-id; }
is_traced || fail "a refusal does not name its trace"
cli_on 1 trace disable || fail disable
is_traced && fail "tracing stays on"
kill $collector
say "done"
