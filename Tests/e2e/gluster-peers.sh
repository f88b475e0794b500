# gluster peer probe forms a cluster from nodes that share a probe token, and peer detach follows glusterd's rules.
. Tests/e2e/nodes.sh
nodes_start 3
TOKEN=/etc/gd2/probe-token
secret=$(od -An -N32 -tx1 /dev/urandom | tr -d ' \n')
for i in 1 2 3; do on $i bash -c 'mkdir -p /run/called && ln -s "$0/glustercli" /run/called/gluster' "$BIN"; done

at() { local i=$1; shift; on "$i" /run/called/gluster --mode=script "$@"; }
token() { on "$1" bash -c 'printf "%b" "$1" >"$0" && chmod "$2" "$0"' $TOKEN "$2" "${3:-640}"; } # NODE TEXT [MODE]
prints() { local text=$1 out; shift; out=$(at "$@" 2>&1) && grep -qF -- "$text" <<<"$out" || fail "$*: $out"; }
refuses() { local text=$1 out; shift; ! out=$(at "$@" 2>&1) && grep -qF -- "$text" <<<"$out" || fail "$*: $out"; }
connected() { [ "$(at "$1" peer status | grep -c 'Peer in Cluster (Connected)')" = "$2" ]; }

say "without consent"
refuses "without a pairing code or probe token" 1 peer probe h2
token 1 short
refuses "openssl rand" 1 peer probe h2
token 1 "$secret" 644
refuses "chmod 640" 1 peer probe h2
token 1 "$secret"
token 2 "0$secret"
refuses "does not have this node's probe token" 1 peer probe h2
refuses "is an invalid address" 1 peer probe a..b
refuses "Usage:" 1 peer probe h2 h3
refuses "Usage:" 1 peer status h2

say "two nodes probe each other at once"
token 2 "\xef\xbb\xbf $secret \r\n"
token 3 "$secret\n"
at 2 peer probe h1 & other=$!
at 1 peer probe h2 || fail "h1 cannot probe h2"
wait $other || fail "h2 cannot probe h1"
settle 1 2
refuses "already part of another cluster or having volumes configured" 3 peer probe h1

say "commands back to back"
prints "peer probe: success" 1 peer probe h3.example.net
connected 1 2 || fail "$(at 1 peer status)"
prints success 1 volume create gv0 h1:/run/bricks/a h3.example.net:/run/bricks/a force
prints "Brick2: h3.example.net:/run/bricks/a" 1 volume info gv0
prints "already in peer list" 1 peer probe h3.example.net
prints "localhost not needed" 1 peer probe h1.example.net
prints "peer probe: success" 1 peer probe 10.9.0.3
prints "Other names:" 1 peer status

say "detach"
refuses "hosts one or more bricks" 1 peer detach h3 force
prints success 1 volume delete gv0
prints "peer detach: success" 1 peer detach h3
prints "peer probe: success" 1 peer probe h3
settle
off 3
wait_for 30 "h3 to disconnect" connected 1 1 || fail "$(at 1 peer status)"
refuses "One of the peers is probably down" 1 peer detach h2
prints "peer detach: success" 1 peer detach h3
say "done"
