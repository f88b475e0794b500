# Released and current spellings print the same output and exit with the same status. Also covers volume create --start,
# and status on a node that is starting.
. Tests/e2e/node.sh

say "status waits for a node that is starting"
mkdir -p "$RUN" /run/gd2 /run/gluster /var/lib/gd2 /run/bricks
touch "$RUN/gd2-etcd.hold"
(
    wait_for 60 gd2-rest cli ping || fail "gd2-rest does not start"
    cli status >/run/status 2>/run/waiting &
    wait_for 5 waiting grep -q "waiting for this node" /run/waiting || fail "status does not wait: $(cat /run/waiting)"
    rm "$RUN/gd2-etcd.hold"
    wait $!
) & first=$!
node_start
wait $first
[ $? -le 1 ] && [ -s /run/status ] && grep -q "waiting for this node" /run/waiting || fail "$(cat /run/waiting /run/status)"

say "volume create"
equal "standard output" "volume gv0 created; start it with glustercli volume start gv0" \
    "$(cli volume create gv0 localhost:/run/bricks/a force 2>/run/err)"
exits 0 "^layout: distribute, 1 set, 1 brick$" cat /run/err
exits 0 "^warning: .* only one copy" cat /run/err
create=(volume create gv1 --replica 2 localhost:/run/bricks/{b,c} --force --start)
exits 2 "cannot be used with --async" cli "${create[@]}" --async
exits 3 "would then be started" cli "${create[@]}" --dry-run
for _ in first repeated; do
    equal "the state" Started "$(cli "${create[@]}" --idempotency-key k -o json 2>/run/err | jq -r .state)"
    no_match "one copy" cat /run/err || fail "a warning for two copies"
done

say "released spellings"
same() { # STATUS OLD NEW ARGUMENT...
    local format old new
    for format in table json; do
        old=$(cli $2 "${@:4}" -o $format; echo "status $?")
        new=$(cli $3 "${@:4}" -o $format; echo "status $?")
        equal "$2" "$old" "$new"
        equal "$2" "status $1" "${old##*$'\n'}"
    done
}
same 0 "vol info" "volume show" gv0
same 5 "volume info" "volume show" none
same 5 "snapshot info" "snapshot show" none
same 0 "snapshot config" "snapshot settings show"
same 0 "events webhooks" "events webhook list"
same 3 "volume edit-metadata" "volume set-metadata" gv0 --key a --value b --dry-run
same 3 "volume quota gv1 enable" "quota enable gv1" --dry-run
same 6 "volume quota gv1 list" "quota list gv1"
same 5 "backup unschedule" "backup schedule delete" gv0 --target none
same 2 "backup schedule" "backup schedule set" gv0 --every 7m

say "show"
cli user create ann --role viewer || fail "user create"
exits 0 "^role: viewer$" cli user show ann
exits 5 "glustercli user list" cli user show bob
node_stop
