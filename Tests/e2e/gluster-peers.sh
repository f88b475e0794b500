# gluster peer probe forms a cluster from nodes that share a probe token, and peer detach follows glusterd's rules.
. Tests/e2e/nodes.sh
nodes_start 3
TOKEN=/etc/gd2/probe-token
secret=$(od -An -N32 -tx1 /dev/urandom | tr -d ' \n')
for i in 1 2 3; do on $i bash -c 'mkdir -p /run/called && ln -s "$0/glustercli" /run/called/gluster' "$BIN"; done

at() { local i=$1; shift; on "$i" /run/called/gluster --mode=script "$@"; }
token() { on "$1" bash -c 'printf "%b" "$1" >"$0" && chmod "$2" "$0"' $TOKEN "$2" "${3:-640}"; } # NODE TEXT [MODE]
connected() { [ "$(at "$1" peer status | grep -c 'Peer in Cluster (Connected)')" = "$2" ]; }

say "without consent"
refused "without a pairing code or probe token" at 1 peer probe h2
token 1 short
refused "openssl rand" at 1 peer probe h2
token 1 "$secret" 644
refused "chmod 640" at 1 peer probe h2
token 1 "$secret"
token 2 "0$secret"
refused "does not have this node's probe token" at 1 peer probe h2
refused "is an invalid address" at 1 peer probe a..b
refused "Usage:" at 1 peer probe h2 h3
refused "Usage:" at 1 peer status h2

say "two nodes probe each other at once"
token 2 "\xef\xbb\xbf $secret \r\n"
token 3 "$secret\n"
at 2 peer probe h1 & other=$!
at 1 peer probe h2 || fail "h1 cannot probe h2"
wait $other || fail "h2 cannot probe h1"
settle 1 2
refused "already part of another cluster or having volumes configured" at 3 peer probe h1

say "commands back to back"
prints "peer probe: success" at 1 peer probe h3.example.net
connected 1 2 || fail "$(at 1 peer status)"
prints success at 1 volume create gv0 h1:/run/bricks/a h3.example.net:/run/bricks/a force
prints "Brick2: h3.example.net:/run/bricks/a" at 1 volume info gv0
prints "already in peer list" at 1 peer probe h3.example.net
prints "localhost not needed" at 1 peer probe h1.example.net
prints "peer probe: success" at 1 peer probe 10.9.0.3
prints "Other names:" at 1 peer status

say "detach"
refused "hosts one or more bricks" at 1 peer detach h3 force
prints success at 1 volume delete gv0
prints "peer detach: success" at 1 peer detach h3
prints "peer probe: success" at 1 peer probe h3
settle
off 3
wait_for 30 "h3 to disconnect" connected 1 1 || fail "$(at 1 peer status)"
refused "One of the peers is probably down" at 1 peer detach h2
prints "peer detach: success" at 1 peer detach h3
say "done"
