# Tests user tokens and client certificates over TCP, roles, revocation, and the history of each user's actions.
. Tests/e2e/node.sh
certify() { # FILE NAME [CA]
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj "/CN=$2" -keyout /run/$1.key -out /run/$1.pem \
        ${3:+-CA /run/$3.pem -CAkey /run/$3.key -addext basicConstraints=CA:FALSE} 2>/dev/null || fail "no certificate for $2"
}
certify ca staff; certify ann ann ca; certify bob bob ca; certify other staff; certify forged ann other
REST_FLAGS="--set tls-client-ca=/run/ca.pem"
node_start
gives() { local want=$1; shift; "$@"; local got=$?; [ $got = "$want" ] || fail "status $got, not $want: $*"; }
for v in web-1 db; do gives 0 cli volume create $v localhost:/run/bricks/$v force; done

say "a token, saved on Windows"
gives 0 cli user create Ann --role Operator --volume 'web-*'
gives 6 cli user create ann --role admin
printf '\xef\xbb\xbf%s\r\n' "$(cli user token create ann --valid 1d --note laptop)" >/run/token
ann() { cli "$@" --endpoint http://127.0.0.1:24007 --token-file /run/token; }
[ "$(ann volume list -o name)" = web-1 ] || fail "ann sees $(ann volume list)"
gives 0 ann volume set web-1 network.ping-timeout 9
gives 4 ann volume start db
gives 4 ann volume delete web-1 --yes
gives 0 ann auth can-i volume stop web-1
gives 4 cli auth can-i volume stop db --as ann

say "certificates"
with() { local file=$1; shift; cli "$@" --endpoint https://127.0.0.1:24007 --insecure --client-cert /run/$file.pem --client-key /run/$file.key; }
[ "$(with ann volume list -o name)" = web-1 ] || fail "ann's certificate does not work"
gives 4 with bob volume list
gives 7 with forged volume list
gives 0 cli volume list --endpoint https://127.0.0.1:24007 --insecure

say "a revoked token ends a stream that is open"
ann events --follow >/run/stream & follower=$!
follows() { cli volume set web-1 user.round $RANDOM && [ -s /run/stream ]; }
wait_for 30 stream follows || fail "ann gets no events"
gives 0 cli user token revoke ann "$(cli user token list -o name)"
gives 0 cli volume set web-1 user.round secret
gives 4 wait $follower
grep secret /run/stream && fail "an event after the revocation"

say "the history survives a restart"
node_kill gd2-rest
results() { [ "$(cli history --by ann --since 1h -o json | jq -r 'map(.result + " " + .from) | join(",")')" = "done 127.0.0.1,denied 127.0.0.1,denied 127.0.0.1" ]; }
wait_for 30 history results || fail "$(cli history)"
cli history
node_stop
say "done"
