# schemathesis sends valid and invalid requests to the routes: no response is a 5xx or violates the OpenAPI document.
. Tests/e2e/node.sh
ip address add 10.9.0.1/24 dev lo
# schemathesis also generates brick paths, so make / read-only. GlusterFS needs a writable /tmp.
mount --bind /tmp /tmp && mount -o remount,bind,ro / || fail "the root file system stays writable"
# A promotion edits root's SSH keys.
mkdir /run/root && awk -F: -v OFS=: '$1 == "root" { $6 = "/run/root" } 1' /etc/passwd >/run/passwd &&
    mount --bind /run/passwd /etc/passwd || fail "cannot move root's home directory"
node_start
cli volume create gv0 replica 3 localhost:/run/bricks/{a,b,c} force && cli volume start gv0 || fail gv0
cli volume quota gv0 enable && cli volume profile gv0 start || fail features
cli user set fuzzer --role admin && cli user set other --role viewer || fail "no user"
cd /run || exit
cat >schemathesis.toml <<'E'
[parameters]
"path.volume" = "gv0"
"path.peer" = "localhost"
"path.user" = "other"
"header.If-Match" = "*"
E
try() {
    token=$(cli user token create fuzzer) || fail "no token"
    TMPDIR=/run schemathesis run http://127.0.0.1:24007/v1/openapi.json -H "Authorization: Bearer $token" --seed "${SEED:-1}" --no-color \
        --checks not_a_server_error,status_code_conformance,content_type_conformance,response_schema_conformance \
        --phases coverage,fuzzing --max-examples 20 --request-timeout 70 --suppress-health-check all --warnings off "$@" || failed=1
}
failed=0
# The event stream never ends. The other operations need more nodes or restart the daemons, so a 503 is correct.
never='EventsStream|AddPeer|Join|Recover|ExchangeAuthorities'
# schemathesis reuses values from responses, which include the disks of the machine that runs the test.
never+='|DeviceAdd'
# These operations run last because they remove state that other operations need.
last='VolumeStop|VolumeDelete|MaintenanceEnter|EditPeer'
# These can revoke the token, after which every request would get a 401.
revoking='CredentialReplace CredentialRevoke CredentialReportStolen'
try --exclude-operation-id-regex "^($never|$last|${revoking// /|})\$"
status=$(curl -s -o /dev/null -w '%{http_code}' -H "Authorization: Bearer $token" http://127.0.0.1:24007/v1/volumes)
equal "the status for the token after that run" 200 "$status"
for operation in $revoking; do try --include-operation-id "$operation"; done
try --include-operation-id-regex "^($last)\$"
say "statuses of changes: $(grep -o ' status=[0-9]*$' "$RUN/gd2-rest.log" | sort | uniq -c | xargs)"
[ $failed = 0 ] || fail schemathesis
grep "ended with" "$RUN/gd2-rest.log" "$RUN/gd2-brickd.log" && fail "a program crashed"
node_stop
say "done"
