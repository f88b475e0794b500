# A command that is repeated with --idempotency-key reports its first result and changes nothing.
. Tests/e2e/node.sh
node_start
mkdir -p /run/bricks/b /run/pool
keyed() { "$BIN/glustercli" --idempotency-key "$@"; }
# Scripts retry on exit status 7.
settled() { keyed "$@" >/run/out 2>/run/err; status=$?; [ $status != 7 ]; }
twice() { # KEY COMMAND...
    wait_for 30 "$1" settled "$@" && [ $status = 0 ] || fail "$*: $(cat /run/err)"
    cp /run/out /run/first
    wait_for 30 "$1" settled "$@" && [ $status = 0 ] || fail "$* again: $(cat /run/err)"
    cmp -s /run/first /run/out || fail "$*: $(cat /run/first), then $(cat /run/out)"
}
twice create volume create gv0 localhost:/run/bricks/b force
twice rename volume rename gv0 gv1

say "a repeat does not undo a later change"
options=(user.a 1 user.b 2 user.c 3 user.d 4 user.e 5)
twice set volume set gv1 "${options[@]}"
twice later volume set gv1 user.a 6
twice set volume set gv1 "${options[@]}"
[ "$(cli volume info gv1 -o json | jq -r '.. | ."user.a"? // empty')" = 6 ] || fail "user.a was set twice"
keyed set volume set gv1 user.a 7 2>/run/err
[ $? = 6 ] && grep -q "another request" /run/err || fail "a reused key: $(cat /run/err)"

say "a command that exited with 7 is repeated"
node_hold gd2-brickd
keyed other volume create gv2 localhost:/run/bricks/c force 2>/run/err
[ $? = 7 ] || fail "without gd2-brickd: $(cat /run/err)"
node_release gd2-brickd
twice other volume create gv2 localhost:/run/bricks/c force

say "deletions, features and commands with several changes"
twice delete volume delete gv1 --yes
twice group volume group create mine user.a 1
twice ungroup volume group delete mine
twice store cluster snapshot save
twice device device add localhost /run/pool
twice undevice device remove localhost /run/pool --yes
keyed token peer token create 2>/run/err
[ $? = 2 ] && grep -q secret /run/err || fail "a token with a key: $(cat /run/err)"
node_stop
