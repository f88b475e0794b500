# Two nodes, both plugins, glustercli and curl work for three years with one CA file, and doctor announces what needs a
# person. Also covers a pinned certificate of an earlier version, require-https, and the replacement of the CA.
# Only the test's programs see the changed clock. etcd cannot (see clock.sh), so openssl checks its certificates.
. Tests/e2e/nodes.sh
. Tests/e2e/csi-calls
D=$E2E_DISK STATE=/var/lib/gd2/rest
export CLOCK_BACK=$D/clock-back
cc -shared -fPIC -o "$D/clock.so" Tests/e2e/clock.c || fail "no C compiler"
mkdir "$D/bin"
for program in "$BIN"/{gd2-{store,pmap,brickd,rest,csi,docker},glustercli} /usr/bin/{curl,openssl}; do
    printf '#!/bin/bash\n[ "${1:-}" = run-etcd ] || export LD_PRELOAD=%s\nexec %s "$@"\n' "$D/clock.so" "$program" >"$D/bin/${program##*/}"
done
chmod +x "$D"/bin/*
BIN=$D/bin
# Writes in place, because the file is memory-mapped.
set_day() { say "day $1"; python3 -c 'import os, struct, sys
os.pwrite(os.open(os.environ["CLOCK_BACK"], os.O_RDWR | os.O_CREAT), struct.pack("<q", -86400 * int(sys.argv[1])), 0)' "$1"; }
eventually() { wait_for 40 "$1" "$@" || fail "$*: $("$@" 2>&1)"; }
verifies() { on 1 "$BIN/curl" -sSf --max-time 10 --cacert "$D/$1" "https://$2:24007/ping"; } # FILE HOST
rejects() { verifies "$@"; [ $? = 60 ]; }
finds() { cli_on 1 doctor -o json | jq -c '.findings[]' | grep "$1" | grep "$2"; } # CODE TEXT
configure() { printf '%s\n' "$@" | on 1 tee /etc/gd2/gd2-rest.toml >/dev/null; on 1 pkill -HUP -F "$RUN/gd2-rest.pid"; }
self_signed() { # NAME HOST DAYS
    "$BIN/openssl" req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days "$3" -subj "/CN=$2" \
        -addext "subjectAltName=DNS:$2" -addext basicConstraints=critical,CA:FALSE -config /dev/null \
        -keyout "$D/$1.key" -out "$D/$1.pem" 2>/dev/null || fail "cannot create a certificate"
}
remote() { cli_on 1 volume list --token-file "$D/token" --endpoint "$@"; }
docker_call() { curl -sS --fail-with-body --max-time 60 --unix-socket "$D/docker.sock" "http://x/VolumeDriver.$1" -d "$2"; }
clients_work() {
    local host
    for host in h1 10.9.0.1 h2; do
        verifies ca.pem $host && remote https://$host:24007 --cacert "$D/ca.pem" >/dev/null || fail "cannot use $host"
    done
    prints k8s-claim csi ListVolumes
    prints '"data"' docker_call List '{}'
}

set_day 0
cluster_start 2
must device add h1 /run/bricks
must user create plugins --role provisioner --volume 'k8s-*' --volume 'docker-*'
must user token create plugins >"$D/token"
must user create ann --role viewer
must user token create ann --valid 360d >/dev/null

say "h2 has the self-signed certificate of an earlier version"
self_signed pinned h2 365
on 2 node_hold gd2-rest
on 2 cp "$D/pinned.pem" $STATE/https.pem; on 2 cp "$D/pinned.key" $STATE/https.key
on 2 node_release gd2-rest
saves_both() { cli_on 1 cluster https-ca >"$D/ca.pem" && [ "$(grep -c BEGIN "$D/ca.pem")" = 2 ]; }
eventually saves_both
settle
access=(--set token-file="$D/token" --set ca-file="$D/ca.pem")
on 1 keep gd2-csi "$BIN/gd2-csi" --set socket="$D/csi.sock" --set state-directory=/run/csi --set endpoints=https://h2:24007 "${access[@]}" &
on 1 keep gd2-docker "$BIN/gd2-docker" --set socket="$D/docker.sock" --set state-directory=/run/docker-state \
    --set endpoints=https://10.9.0.1:24007 "${access[@]}" &
ln -s "$D/csi.sock" /run/csi.sock
csi_ready
eventually docker_call Capabilities '{}'
create claim 300 "" || fail "gd2-csi cannot create a claim"
docker_call Create '{"Name": "data", "Opts": {"size": "300M"}}' || fail "gd2-docker cannot create a volume"
clients_work
no_finding 'HTTPS_\|CREDENTIAL_' || fail "a finding comes too early"

set_day 250
eventually finds HTTPS_CERTIFICATE_CHANGES "cluster https-ca"
verifies pinned.pem h2 || fail "the pinned certificate was replaced early"

# Each step ends in the 30 days before the certificates expire, which a real clock cannot skip.
has_renewed() { # NODE COUNT: gd2-store has restarted after that many renewals, and all certificates last
    on "$1" bash -c 'awk -v want="$1" "/certificates renewed/ { n++ } /ended with/ && n == want { ok = 1 } END { exit !ok }" "$2" || exit 1
        for file in /var/lib/gd2/rest/https.pem /var/lib/gd2/store/pki/{client,server}.pem \
            /var/lib/gd2/store/pki/"$(jq -r .cluster /var/lib/gd2/store/identity.json)"/{node,peer}.pem; do
            "$0" x509 -noout -checkend $((360 * 86400)) -in "$file" || exit 1
        done' "$BIN/openssl" "$2" "$RUN/gd2-store.log"
}
for year in 1 2 3; do
    set_day $((year * 350))
    for i in 1 2; do eventually has_renewed $i $year; done
    settle
    clients_work
    [ $year != 1 ] || eventually finds CREDENTIAL_EXPIRING user-token/ann
done
set_day 1100
# Open connections would hide a certificate that the plugins reject.
reconnect() { for i in 1 2; do on $i node_hold gd2-rest; on $i node_release gd2-rest; done; settle; }
reconnect
clients_work
create late 300 "" || fail "gd2-csi cannot create a claim after three years"
docker_call Create '{"Name": "late", "Opts": {"size": "300M"}}' || fail "gd2-docker cannot create a volume after three years"
verifies ca.pem 10.9.0.2 || fail "the certificate of h2 omits its address"
no_finding 'HTTPS_\|CERTIFICATE_' || fail "a finding remains"

say "replace the CA"
cp "$D/ca.pem" "$D/old.pem"
must credential replace https-ca --yes
must cluster https-ca >"$D/new.pem"
for host in h1 h2; do eventually verifies new.pem $host; done
clients_work
cp "$D/new.pem" "$D/ca.pem"
clients_work
exits 3 "locked out" cli_on 1 credential replace https-ca --force --dry-run
must credential replace https-ca --force --yes
for host in h1 h2; do eventually rejects old.pem $host; done
reconnect
clients_work

say "replace one certificate"
on 2 cat $STATE/https.key >"$D/before.key"
must credential replace https-certificate/h2 --yes
eventually not on 2 cmp -s "$D/before.key" $STATE/https.key

say "settings"
prints "warning: sending a token unencrypted" remote http://h1:24007
rejects ca.pem h1.example.net || fail "the certificate has an unknown name"
configure 'require-https = true' 'tls-names = ["h1.example.net"]'
eventually verifies ca.pem h1.example.net
refused require-https remote http://h1:24007
on 1 curl -sf http://h1:24007/ping || fail "load balancers cannot probe over HTTP"
no_warning remote https://h1:24007 --cacert "$D/ca.pem" || fail "HTTPS fails or warns"
self_signed own h1 20
configure "tls-certificate = \"$D/own.pem\"" "tls-key = \"$D/own.key\""
eventually verifies own.pem h1
eventually finds CREDENTIAL_EXPIRING https-certificate/h1
configure

end_if_short
say "the file survives a rotation of the cluster's other CAs"
must cluster ca rotate
has_rotated() { cli_on 1 cluster ca show -o json | jq -e '.exchange.phase == "done"'; }
wait_for 120 rotation has_rotated || fail "the rotation does not finish"
settle
clients_work
say "done"
