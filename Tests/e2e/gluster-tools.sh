# GlusterFS's own tools work on two nodes: glusterfind, gluster-eventsapi, gluster-georep-sshkey and gluster-mountbroker.
. Tests/e2e/nodes.sh
. Tests/e2e/sites
cluster_start 2
W=/var/lib/glusterd
for i in 1 2; do
    site $i
    on $i bash -c 'cp -a /etc/glusterfs /run/etc && mount --bind /run/etc /etc/glusterfs &&
        mkdir -p /var/lib/misc && mount -t tmpfs misc /var/lib/misc && mkdir -p /var/lib/glusterd/glusterfind/.keys' || fail "directories of h$i"
done
must volume create gv0 h{1,2}:/run/bricks/a force --create-brick-dir
must volume set gv0 changelog.rollover-time 2
must volume start gv0
on 1 mount -t glusterfs h1:/gv0 /run/mnt || fail mount

say "system:: serves only what the tools need"
prints "type protocol/client" on 1 gluster system:: getspec gv0
prints '^[1-9][0-9]*$' on 1 gluster system:: portmap brick2port /run/bricks/a
refused Usage g system:: getwd x
refused "command not found" g system:: execute hello
refused "invalid file" g system:: copy file glusterd.info
on 1 ln -s /etc/hostname $W/glusterfind/.keys/link_secret.pem.pub
refused "symbolic link" g system:: copy file /glusterfind/.keys/link_secret.pem.pub

say glusterfind
prints "Session s1 created" on 1 glusterfind create s1 gv0
on 1 bash -c 'sleep 5; for n in $(seq 20); do echo $n >/run/mnt/f$n; done' || fail write
lists() { on 1 glusterfind "$@" --disable-partial && [ "$(on 1 grep -c '^NEW f' /run/found)" = 20 ]; }
wait_for 90 "the new files" lists pre s1 gv0 /run/found --regenerate-outfile ||
    { lists pre s1 gv0 /run/found --regenerate-outfile; fail "pre: $(on 1 cat /run/found)"; }
key=$(cli_on 2 credential list -o name | grep ^glusterfind-key/) || fail "the key is not listed"
cli_on 2 credential revoke "$key" --yes || fail revoke
for i in 1 2; do not on $i test -s /root/.ssh/authorized_keys || fail "h$i still accepts the key"; done
prints "Session s1 created" on 1 glusterfind create s1 gv0 --force
omits "$key" cli_on 1 credential list -o name
prints updated on 1 glusterfind post s1 gv0
lists query gv0 /run/found --full || fail query
prints s1 on 1 glusterfind list
prints deleted on 1 glusterfind delete s1 gv0

say "geo-replication keys"
prints "h2.*UP.*OK\|10.9.0.2.*UP.*OK" on 1 gluster-georep-sshkey generate
[ "$(on 1 grep -c ^command= $W/geo-replication/common_secret.pem.pub)" = 4 ] || fail "expected two verified keys for each node"
prints "Common secret pub file" on 1 gluster system:: execute gsec_create
[ "$(on 1 grep -c ^command= $W/geo-replication/common_secret.pem.pub)" = 4 ] || fail "expected two keys for each node"
prints Successfully on 1 gluster system:: copy file /geo-replication/common_secret.pem.pub
prints successfully on 1 gluster system:: execute add_secret_pub geo geo-replication/common_secret.pem.pub
[ "$(on 2 grep -c ^command= /run/geo/.ssh/authorized_keys)" = 4 ] || fail "h2 has not authorized the keys"

say gluster-mountbroker
prints "UP | *OK" on 1 gluster-mountbroker setup /run/broker users
prints "UP | *OK" on 1 gluster-mountbroker add gv0 geo
prints "geo(gv0)" on 1 gluster-mountbroker status
brokered() { on 2 runuser -u geo -- /usr/sbin/gluster system:: mount geo volfile-id=gv0; }
wait_for 60 "the user's mount" brokered || fail "add has no effect"
prints "UP | *OK" on 1 gluster-mountbroker remove --user geo
revoked() { ! brokered; }
wait_for 60 "the unmount" revoked || fail "remove has no effect"

say gluster-eventsapi
on 1 python3 -c '
import http.server
class Hook(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        with open("/run/received", "ab") as log:
            log.write(self.rfile.read(int(self.headers.get("Content-Length", 0))) + b"\n")
        self.send_response(200)
        self.end_headers()
http.server.HTTPServer(("10.9.0.1", 9000), Hook).serve_forever()' >/dev/null 2>&1 &
url=http://10.9.0.1:9000/
for command in "webhook-test $url" "webhook-add $url" "webhook-mod $url -t token" "config-set log-level DEBUG" \
    "config-reset all" sync reload; do
    prints "UP | *OK" on 1 gluster-eventsapi $command
done
# glustereventsd removes its PID file once it listens (GlusterFS events/src/glustereventsd.py, main). gluster-eventsapi
# therefore reports it as DOWN and cannot reload it, also with glusterd, so start it after adding the webhook.
handover=$(sed -n 's/^ExecStartPre=-//p' units/gd2-glustereventsd.conf)
on 2 bash -c "$handover; exec glustereventsd" >"$E2E_DISK/eventsd" 2>&1 &
has_port() { on 2 ss -Hulpn4 sport = 55555 | grep -q glustereventsd; }
wait_for 60 glustereventsd has_port || fail "glustereventsd has not taken the port: $(cat "$E2E_DISK/eventsd")"
prints "$url" on 1 gluster-eventsapi status
cli_on 2 volume set gv0 performance.write-behind off || fail "volume set"
wait_for 30 "the event" on 1 grep -qs 'VOLUME_SET.*"name": "gv0"' /run/received || fail "the webhook has received no event"
prints "UP | *OK" on 1 gluster-eventsapi webhook-del $url
on 2 grep -q 9000 $W/events/webhooks.json && fail "h2 still has the webhook"

say "a node that does not respond"
on 2 bash -c 'touch "$RUN/gd2-brickd.hold"; . Tests/e2e/node.sh; node_hold gd2-brickd'
prints "DOWN |.*NOT OK" on 1 gluster-eventsapi status
refused h2 g system:: execute gsec_create
prints "revoked glusterfind-key/" cli_on 1 credential report-stolen h2 --yes
omits glusterfind-key/ cli_on 1 credential list -o name
