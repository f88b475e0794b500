# Secrets stay out of the history and the logs, webhooks are signed correctly, and odd input is contained.
. Tests/e2e/node.sh
export WITH_SENDER=1
. Tests/e2e/cases
export REST_FLAGS="--set convergence-seconds=40"
node_start

is_hidden() { # SECRET ACTION
    eventually 10 prints "$2" cli history -o json
    (cd "$B" && must support-bundle && tar -xf ./*.tar*) || fail "cannot unpack the support bundle"
    cli history -o json >"$B/history"
    must events list -o json >"$B/events"
    ! grep -rl -- "$1" "$B" "$RUN"/*.log || fail "these files contain the secret"
}

# Like the Standard Webhooks libraries, this receiver returns 400 unless the signature matches the decoded key.
python3 - <<'PYTHON' 2>/run/receiver.log &
import base64, hmac, http.server
class Receiver(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        signed = "{webhook-id}.{webhook-timestamp}.".format_map(self.headers).encode() + body
        code = base64.b64encode(hmac.digest(b"our secret", signed, "sha256")).decode()
        self.send_response(200 if self.headers["webhook-signature"] == "v1," + code else 400)
        self.send_header("Content-Length", "0")
        self.end_headers()
http.server.HTTPServer(("127.0.0.1", 9000), Receiver).serve_forever()
PYTHON
URL=http://127.0.0.1:9000
eventually 20 curl -s -o /dev/null $URL

test_url_of_failed_addition() {
    must events webhook-add $URL/AddedSecret
    refused already cli events webhook-add $URL/AddedSecret
    must events webhook-del $URL/AddedSecret
    is_hidden AddedSecret WebhookAdd
}

test_url_of_failed_deletion() {
    exits 5 webhook cli events webhook-del $URL/DeletedSecret
    is_hidden DeletedSecret WebhookDelete
}

test_revoked_by_token() {
    must user set ann --role admin
    must user token create ann >/run/token
    ann() { cli volume list --endpoint http://127.0.0.1:24007 --token-file /run/token; }
    ann || fail "the new token is refused"
    cli user token revoke ann "$(cat /run/token)"
    is_hidden "$(cat /run/token)" /tokens/
    exits 4 token ann
}

test_join_token_revoked_by_token() {
    local token; token=$(must peer token create -o json | jq -r .token)
    cli peer token revoke "$token" --dry-run -o json >"$B/plan"; equal "exit status of the dry run" 3 $?
    omits "$token" cli peer token revoke "$token"
    no_output cli peer token list -o name || fail "the token is still listed"
    exits 5 "does not exist" cli peer token revoke "$token"
    is_hidden "$token" JoinTokenRevoke
}

test_pasted_as_name() {
    local token secret
    must user set pat --role viewer
    token=$(must user token create pat)
    for secret in "$token" "$(cat /var/lib/gd2/rest/auth)" whsec_PastedSecret $URL/PastedSecret; do
        exits '[25]' '(hidden)' cli user delete "$secret" --yes
        exits '[25]' '(hidden)' cli volume start "$secret"
        exits 2 '(hidden)' cli volume list --timeout "$secret"
        exits 1 '(hidden)' gluster "$secret"
        prints '(hidden)' gluster --xml volume start "$secret"
    done >"$B/errors"
    prints '(hidden)' curl -s --unix-socket /run/gd2/rest.sock "http://x/v1/volumes/$token"
    cp /var/log/glusterfs/cmd_history.log "$B" || fail "gluster wrote no history"
    is_hidden "${token: -40}\|$(tail -c 40 /var/lib/gd2/rest/auth)\|[Pp]asted[Ss]ecret" UserDelete
}

test_credential_option() {
    create "$H/a"
    must volume set "$V" features.s3plugin-seckey OptionValue1
    prints success gluster volume set "$V" features.s3plugin-seckey OptionValue2
    must volume reset "$V" features.s3plugin-seckey
    eventually 10 prints 'seckey.*(hidden)' cli events list -o json
    cp /var/log/glusterfs/cmd_history.log "$B" || fail "gluster wrote no history"
    is_hidden OptionValue 'seckey.*(hidden)'
}

test_session_ends_with_its_creator() {
    local link session
    api() { curl -s -H "Authorization: Bearer $1" "http://127.0.0.1:24007/v1/$2" "${@:3}"; }
    must user set bob --role admin; must user set eve --role admin
    link=$(GD2_TOKEN=$(must user token create bob) must web --as eve)
    session=$(api "${link#*link=}" web/session -X POST | jq -r .token)
    prints '"eve"' api "$session" users
    must user delete bob --yes
    prints "session has ended" api "$session" users
}

test_key_without_padding() {
    local key; key=whsec_$(printf "our secret" | base64)
    must events webhook-test $URL --secret "$key"
    must events webhook-test $URL --secret "${key%%=*}"
}

test_undecodable_key() { refused base64 cli events webhook-add "$URL/$V" --secret 'whsec_!!!'; }

test_receiver_refuses_everything() {
    must events webhook-add "$URL/$V" --secret wrong
    for ratio in {51..60}; do must volume set all cluster.server-quorum-ratio "$ratio%"; done
    eventually 20 prints 400 cli events webhooks
    eventually 10 exits 1 WEBHOOK cli doctor
}

test_noncharacter_in_xml() {
    create "$H/a"
    must volume set "$V" user.note $'a\xef\xbf\xbfb'
    gluster --xml volume info | python3 -c 'import sys, xml.dom.minidom as dom; dom.parse(sys.stdin.buffer)' ||
        fail "the XML is not well-formed"
}

test_dry_run_of_forbidden_clone() {
    V=web-1
    disk btrfs 1G "$B"; create "$H/a"; start
    must snapshot create web-snapshot $V
    must user set web --role admin --volume 'web-*'
    must user token create web >/run/token
    clone() { cli snapshot clone "$1" web-snapshot --dry-run --endpoint http://127.0.0.1:24007 --token-file /run/token; }
    clone web-2; equal "exit status within the group" 3 $?
    clone out; equal "exit status outside the group" 4 $?
}

test_backticks_in_address() {
    refused invalid cli peer edit "$(cli peer list -o name)" --address 'local`host`' --address 127.0.0.1
}

run_cases
