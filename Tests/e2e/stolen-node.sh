# Copies a voter's disk, removes the node and follows docs/operators/credentials.md, while two clients write.
# Each credential from the copy works before its step of the procedure, and is rejected afterwards.
. Tests/e2e/nodes.sh
export REST_FLAGS="--set convergence-seconds=40"
for i in 1 2 3 4; do mkdir -p "$E2E_DISK/h$i" && echo 'exchange-after-removal-seconds = 2' >"$E2E_DISK/h$i/settings"; done
cluster_start 4
copy=$E2E_DISK/copy keys=$E2E_DISK/keys

reported() { cli_on 1 doctor -o json | jq -r --arg code "$1" '[.findings[] | select(.code == $code) | .name // "cluster" | split("/")[0]] | sort | join(" ")'; }
reports() { local found; found=$(reported "$1") && [ "$found" = "$2" ]; }
await() { wait_for 90 "$1" reports "$@" || fail "expected $1 for \"$2\": $(cli_on 1 doctor; cli_on 1 cluster ca show)"; }
remote() { # NODE FILE
    local flag=--secret-file
    [[ $2 != *.token ]] || flag=--token-file
    cli_on 3 volume list --endpoint "http://10.9.0.$1:24007" $flag "$2"
}
scan() { PEER=$peer on 3 python3 Tests/hosts/scan.py "$keys" "$@"; }
reads() { # NAME: reads a file on h3 with the copied volfile
    on 3 bash -c "mkdir /run/mnt/$1 && glusterfs -f $copy/gv0.vol -l $E2E_DISK/$1.log /run/mnt/$1 && cat /run/mnt/$1/file && umount /run/mnt/$1"
}

say "a cluster with credentials"
must volume create gv0 replica 3 h{1,2,3}:/run/bricks/gv0 force --create-brick-dir
must volume set gv0 network.ping-timeout 5
must volume set gv0 auth.allow 10.9.0.100
must volume start gv0
must user create bob --role admin
must user create ann --role viewer
for user in ann bob; do
    cli_on 1 user token create $user --valid 90d -o json | jq -er .token >"$E2E_DISK/$user.token" || fail "no token"
    on 3 cp "$E2E_DISK/$user.token" /etc/gd2 || fail "cannot copy the token"
done
must smb-user create ann <<<old-password
must events webhook-add http://127.0.0.1:9/hook --secret old-secret
echo RESTIC_PASSWORD=old >"$E2E_DISK/restic"
must backup target add disk /run/bricks/backups --credentials "$E2E_DISK/restic" --allow-root-dir
must certificate create client1 --folder "$E2E_DISK/old-client"
snapshot=$(cli_on 1 cluster snapshot save -o json | jq -er .name) || fail "cannot save the store"
must credential list

on 1 cat /etc/hosts >/run/hosts && mount --bind /run/hosts /etc/hosts && ip addr add 10.9.0.100/24 dev br0 || fail "no client host"
mkdir /run/client && mount -t glusterfs h1:/gv0 /run/client && echo content >/run/client/file || fail "cannot mount on the client"
on 2 mount -t glusterfs h2:/gv0 /run/mnt || fail "cannot mount on h2"
python3 Tests/e2e/writer.py /run/client/outside "$E2E_DISK/stop" & outside=$!
on 2 python3 Tests/e2e/writer.py /run/mnt/inside "$E2E_DISK/stop" & inside=$!

say "h3 is stolen"
mkdir "$copy" "$keys"
settle
on 3 python3 Tests/e2e/getspec.py gv0 >"$copy/gv0.vol" || fail "no volfile"
must cluster https-ca >"$copy/https-ca.pem"
peer=$(cli_on 1 peer show h1 -o json | jq -er .id) || fail "no ID of h1"
off 3
on 3 env -C / cp -a --parents var/lib/gd2 var/lib/glusterd etc/gd2 "$copy" || fail "cannot copy the disk"
mend 3
state=$copy/var/lib/gd2
pki=$state/store/pki/$(jq -r .cluster "$state/store/identity.json")
for pair in node:24008 peer:2380; do
    name=${pair%:*} port=${pair#*:}
    for end in pem key; do cp "$pki/$name.$end" "$keys/own-$port.$end" || fail "no $name.$end"; done
    openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout "$keys/made-$port.key" -subj "/CN=$peer" 2>/dev/null |
        openssl x509 -req -CA "$pki/$name-ca.pem" -CAkey "$pki/$name-ca.key" -CAcreateserial -days 30 \
            -extfile <(echo "extendedKeyUsage=serverAuth,clientAuth") -out "$keys/made-$port.pem" 2>/dev/null || fail "h3 was no voter"
done
secrets=("$state/rest/auth" "$copy"/etc/gd2/{bob,ann}.token)
is_offline() { cli_on 1 peer show h3 -o json | jq -e '.online | not'; }
wait_for 60 h3 is_offline || fail "h3 seems to run"
settle 1 2 4
for file in "${secrets[@]}"; do prints gv0 remote 1 "$file"; done
exits 1 " 4 leaks" scan 10.9.0.1:{24008,2380}
prints OK openssl verify -CAfile "$copy/https-ca.pem" "$state/rest/https.pem"

say "report and remove it"
exits 3 "user-token/bob/.* would be revoked" cli_on 1 credential report-stolen h3 --dry-run
prints "probe token" cli_on 1 credential report-stolen h3 --yes
for file in "${secrets[@]:0:2}"; do refused revoked remote 1 "$file"; done
must_not "could read the new values" credential replace rest-secret --yes
await STOLEN_KEYS_TRUSTED cluster
must peer replace h3 h4 --yes --create-brick-dir --allow-root-dir
await CREDENTIAL_EXPOSED "backup-password https-ca network-ca smb-password user-token volume-secret webhook"
settle 1 2 4
prints content reads before

say "replace what gd2 generates"
must credential replace --exposed --yes >"$E2E_DISK/notes" 2>&1
cat "$E2E_DISK/notes"
for step in "restic key passwd" "smb-user password ann" "at the receiver" "user token create ann" "cluster https-ca" "certificate create"; do
    grep -q "$step" "$E2E_DISK/notes" || fail "the procedure omits: $step"
done

say "change the rest"
must credential replace https-ca --force --yes
must certificate create client1 --folder "$E2E_DISK/next-client"
must credential replace network-ca --yes
must smb-user password ann <<<new-password
must events webhook-delete http://127.0.0.1:9/hook
echo new >"$E2E_DISK/password" && echo RESTIC_PASSWORD=new >"$E2E_DISK/restic"
on 1 env RESTIC_PASSWORD=old restic --no-cache -r /run/bricks/backups key passwd --new-password-file "$E2E_DISK/password" || fail "restic"
must backup target set disk --credentials "$E2E_DISK/restic"
must credential revoke "$(cli_on 1 credential list -o name | grep ^user-token/ann/)" --yes
must credential replace rest-secret --yes
await CREDENTIAL_EXPOSED ""
is_clean() { cli_on 1 credential list -o json | jq -e 'length > 0 and all(.state == "valid")'; }
wait_for 20 credentials is_clean || fail "$(cli_on 1 credential list)"

say "the copy grants nothing"
settle 1 2 4
for i in 1 2 4; do for file in "${secrets[@]}"; do refused invalid remote $i "$file"; done; done
on 1 cat /var/lib/gd2/rest/auth >"$E2E_DISK/auth"
prints gv0 remote 4 "$E2E_DISK/auth"
scan 10.9.0.{1,2,4}:{24008,2380} || fail "a stolen key is accepted"
not reads after || fail "the stolen volume credentials are accepted"
prints "Authentication failed" cat "$E2E_DISK/after.log"
must cluster https-ca >"$E2E_DISK/https-ca.pem"
refused "verification failed" openssl verify -CAfile "$E2E_DISK/https-ca.pem" "$state/rest/https.pem"
must certificate create client2 --folder "$E2E_DISK/new-client"
refused "verification failed" openssl verify -CAfile "$E2E_DISK/new-client/glusterfs.ca" "$E2E_DISK/old-client/glusterfs.pem"
touch "$E2E_DISK/stop"
wait $outside && wait $inside || fail "a client saw an error"

end_if_short
say "a store restore does not revive admin access"
for i in 2 4; do on $i node_hold gd2-etcd; done
is_possible() { cli_on 1 cluster snapshot restore "$snapshot" --dry-run; [ $? = 3 ]; }
wait_for 30 "lost quorum" is_possible || fail "the restore is refused"
must cluster snapshot restore "$snapshot" --yes
wait_for 30 "the restored store" on 1 takes_changes || fail "the store accepts no changes"
# The nodes write their newer HTTPS CA and volume secret back.
await CREDENTIAL_EXPOSED "backup-password network-ca smb-password webhook"
for file in "${secrets[@]}"; do refused revoked remote 1 "$file"; done
say "done"
