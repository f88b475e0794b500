# CRLF files and commands, loosely typed settings, misnamed files, and the variables that Kubernetes sets.
. Tests/e2e/node.sh
export GD2_PORT=tcp://10.96.0.221:24007 GD2_CLIENT_PORT=tcp://10.96.0.222:80 GD2_NAME=/web/gd2
printf 'log-level = "INFO"\r\netcd-quota-bytes = "3GiB"\r\n' >/etc/gd2/gd2-store.toml
echo 'log-level = "debug"' >/etc/gd2/gd2.toml
"$BIN/gd2-pmap" --check-config 2>/run/err || fail "--check-config: $(cat /run/err)"
grep -q '/etc/gd2/gd2.toml is ignored.*gd2-pmap.toml' /run/err || fail "no warning: $(cat /run/err)"
GD2_PORT=24oo7 "$BIN/gd2-pmap" --check-config 2>/run/err
[ $? = 78 ] || fail "a mistyped port: $(cat /run/err)"

node_start
grep -q 'configuration file ignored.*gd2.toml' "$RUN/gd2-rest.log" || fail "no warning in the log"
grep -q 'environment variable ignored.*GD2_NAME' "$RUN/gd2-store.log" || fail "GD2_NAME is not in the log"
differ "$(cli peer list -o name)" /web/gd2 || fail "the node is named after a Docker link"

printf '\xef\xbb\xbf# vm\r\nuser.a=x  \r\nuser.b=y\n' >/run/group
cli volume group create mine --file /run/group || fail "group create"
values=$(cli volume group show mine -o json | jq -c '[.options[].onvalue]')
[ "$values" = '["x","y"]' ] || fail "the group has $values"
mkdir /run/bin && ln -s "$BIN/glustercli" /run/bin/gluster
printf 'pool list\r\nquit\r\n' | /run/bin/gluster >/run/out 2>/run/err
grep -q localhost /run/out && ! grep -v '^Welcome to gluster prompt' /run/err || fail "CRLF commands: $(cat /run/out /run/err)"
node_stop
