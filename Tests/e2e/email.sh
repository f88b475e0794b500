# Health events reach a real SMTP server on each node's loopback address, and a dead node is one message.
# The short form omits the dead node.
. Tests/e2e/nodes.sh
export WITH_SENDER=1
cluster_start 3
D=$E2E_DISK/mail
mkdir "$D" && cp Tests/e2e/smtp-server.py "$D"
for i in 1 2 3; do
    on $i setsid /usr/bin/python3 "$D/smtp-server.py" "$D" 2>>"$D/log" &
    wait_for 20 "the SMTP server" on $i bash -c "exec 3<>/dev/tcp/127.0.0.1/2525" 2>/dev/null || fail "$(cat "$D/log")"
done
LOGIN=(smtp://127.0.0.1:2587 --smtp-user gd2 --smtp-ca "$D/ca.pem")

configure() { must events email enable --from gd2@example.com --to ops@example.com "$@"; }
inbox() { jq -es "$1" "$D/inbox"; }
rejected() { exits 6 "$1" cli_on 2 events email test; }
delivered() {
    : >"$D/inbox"
    prints "h1, h2, h3" cli_on 2 events email test
    inbox 'map(.host) | sort == ["h1", "h2", "h3"]' || fail "$(cat "$D/inbox")"
}

say "TLS and authentication"
exits 5 disabled cli_on 1 events email test
configure smtp://127.0.0.1:2525; rejected no-tls
configure smtp://127.0.0.1:2525 --no-tls; delivered
configure smtp://127.0.0.1:2525 --no-tls --to unknown@example.com; rejected 550
configure smtps://127.0.0.1:2465; rejected server-ca
configure smtps://127.0.0.1:2465 --smtp-ca "$D/ca.pem"; delivered
configure "${LOGIN[@]}" <"$D/password.txt"; delivered
omits Sesame cli_on 1 events email status -o json
omits Sesame cli_on 1 history -o json
configure "${LOGIN[@]}" --delay 1s <<<wrong; rejected password

if ! short; then
    say "a failed delivery is reported, and retried with the new settings"
    must volume create gv0 replica 3 h{1,2,3}:/run/gv0 force
    must volume start gv0
    : >"$D/inbox"
    must volume reset-brick gv0 h3:/run/gv0 start
    is_failing() { cli_on 2 doctor -o json | jq -e 'any(.findings[]; .code == "EMAIL_FAILING")'; }
    wait_for 90 EMAIL_FAILING is_failing || fail "$(cli_on 2 events email status)"
    must volume reset-brick gv0 h3:/run/gv0 commit force
    configure "${LOGIN[@]}" --delay 20s --to unknown@example.com <"$D/password.txt"
    is_idle() { cli_on 2 events email status -o json | jq -e '.waiting == 0 and .problem == null'; }
    wait_for 120 "the message" inbox 'any(.text | test("gv0 is healthy"))' || fail "$(cli_on 2 events email status)"
    wait_for 60 "an empty queue" is_idle || fail "$(cli_on 2 events email status)"

    say "a dead node"
    : >"$D/inbox"
    off 1
    wait_for 120 "the message" inbox 'length > 0' || fail "$(cli_on 2 events email status)"
    wait_for 60 "an empty queue" is_idle || fail "$(cli_on 2 events email status)"
    jq -r '.subject, .text' "$D/inbox"
    inbox 'length == 1 and (.[0] | (.subject | test("PEER_SILENT .node h1")) and (.text | test("gv0 is degraded")))' ||
        fail "expected one message about h1 and gv0"
fi

cli_on 2 events email disable --yes || fail "disable"
exits 5 disabled cli_on 3 events email status
say "done"
