# Three hosts form a cluster, mount a replicated volume, and survive the loss of the leader and then of two nodes. They join
# by token and by pairing code. The survivor recovers the store, the other nodes rejoin, and nodes are then removed until
# one is left. Clients without a valid certificate get no response.
. Tests/hosts/library

# Read commands must finish, not hang, while hosts are unreachable.
reads() { # HOST
    local command
    for command in "volume list" "volume info gv0" "volume status gv0" "peer list" "peer status" \
        "cluster status" "cluster members" "job list" "volume get gv0 all"; do
        # shellcheck disable=SC2086
        LIMIT_ON=10 retry on "$1" glustercli $command >/dev/null || fail "$1: $command: exit status $?"
    done
}

cluster_start 3
shown=$LABDIR/h3/data/shown
mkdir -p "$shown"
pki() { echo "$LABDIR/$1/keep/var/lib/gd2/store/pki"; }
folder() { echo "$(pki "$1")/$(on "$1" jq -r .cluster /var/lib/gd2/store/identity.json)"; }
# Each certificate is renewed once at startup, and its two files are not replaced atomically.
pair() { # KIND
    local end
    for end in pem key; do cp "$(folder h3)/$1.$end" "$shown/other-cluster-$1.$end" || return 1; done
    alike "$(openssl x509 -in "$shown/other-cluster-$1.pem" -noout -pubkey)" "$(openssl pkey -in "$shown/other-cluster-$1.key" -pubout)"
}
for kind in node peer; do
    wait_for 20 pair $kind || { ls -l --time-style=full-iso "$(folder h3)"; fail "h3's $kind.pem and $kind.key do not belong together"; }
done
say "join"
token >"$shown/used.token"
joins() { on h2 glustercli peer join "$(cat "$shown/used.token")"; }
wait_for 40 joins || fail "h2 does not join"
line=$(on h3 glustercli peer pair 2>/dev/null | tail -n 1)
code=${line##* }
settle h1 h2
on h1 glustercli peer add h3 --code "$code" --zone z3 || fail "h3 is not added by its pairing code"
cluster_wait h1 3
three() { [ "$(on "$1" glustercli peer list -o name | sort | tr '\n' ' ')" = "h1 h2 h3 " ]; }
settle
for i in 1 2 3; do three h$i || fail "not three peers on h$i"; done

say "who may not join"
token >"$shown/revoked.token"
on h1 glustercli peer token revoke "$(on h1 glustercli peer token list -o name | head -n 1)" || fail revoke
# A node that has created a token has also seen the earlier revocation.
for i in 2 1; do token h$i --valid 1s >"$shown/over.token"; done
none() { on h1 glustercli peer token list -o json | jq -e 'length == 0'; }
wait_for 20 none || { on h1 glustercli peer token list; fail "there are still tokens"; }
said=$(on h2 glustercli peer join "$(cat "$shown/revoked.token")" 2>&1)
grep -q 'this node is already in cluster' <<<"$said" || fail "h2 joins twice: $said"
said=$(on h1 glustercli peer add h2 --code "$code" 2>&1)
grep -q already <<<"$said" || fail "h2 is added twice: $said"

say "who gets nothing"
# Creates a certificate that is signed by one of the cluster's CAs and valid from START to END.
signed() { # DIRECTORY CA PORT NAME START END
    local made=$LABDIR/signed
    mkdir -p "$made" && : >"$made/index"
    printf '%s\n' '[ca]' 'default_ca=c' '[c]' "database=$made/index" "new_certs_dir=$made" rand_serial=yes \
        default_md=sha256 policy=p x509_extensions=e '[p]' commonName=supplied '[e]' \
        extendedKeyUsage=serverAuth,clientAuth >"$made/config"
    mkdir -p "$1"
    openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout "$1/$4-$3.key" -subj "/CN=$peer" -out "$made/csr" 2>/dev/null &&
        openssl ca -batch -notext -config "$made/config" -cert "$2.pem" -keyfile "$2.key" -in "$made/csr" \
            -out "$1/$4-$3.pem" -startdate "$5" -enddate "$6" 2>"$made/said" || { cat "$made/said"; fail "no certificate for $3"; }
}
peer=$(peer_id h1 h2)
for pair in "$(folder h1)/node-ca 24008" "$(folder h1)/peer-ca 2380" "$(pki h1)/client-ca 2379"; do
    # shellcheck disable=SC2086
    signed "$shown" $pair expired 20200101000000Z "$(date -u -d '-1 minute' +%Y%m%d%H%M%SZ)"
    # shellcheck disable=SC2086
    signed "$LABDIR/h3/data/valid" $pair valid 20200101000000Z 20400101000000Z
done
cp -r "$shown" "$LABDIR/h3/data/valid" "$LABDIR/h1/data/"
for host in h1 h3; do cp Tests/hosts/scan.py "$LABDIR/$host/data/"; done
scan() { LIMIT_ON=120 on "$1" env PEER="$(peer_id h1 h1)" python3 /data/scan.py "${@:2}"; }
scan h3 /data/shown 198.51.100.{1,2}:{24008,2380,2379} || fail "a port gives something away"
scan h1 /data/shown 127.0.0.1:{24008,2380,2379} || fail "a port gives something away on the host itself"
# Each port accepts a certificate with valid dates, which proves that the dates caused the rejection.
answers() { # HOST CERTIFICATES HOST:PORT... -- NAME-PORT...: each port responds over TLS to the key pair of that name
    local words=() name
    while [ "$1" != -- ]; do words+=("$1"); shift; done
    scan "${words[@]}" >"$LABDIR/said" && return 1
    for name in "${@:2}"; do grep -q ":${name##*-} answers TLS with $name" "$LABDIR/said" || return 1; done
}
wait_for 60 answers h1 /data/valid 127.0.0.1:{24008,2380,2379} -- valid-{24008,2380,2379} ||
    { cat "$LABDIR/said"; fail "a port does not answer who may speak to it"; }
for name in used revoked over; do
    on h3 sh -c "echo; cat /data/shown/$name.token" | grep -q gd2-1- || fail "no token $name"
done

say "volume"
for i in 1 2 3; do on h$i mkdir -p /data/b1; done
on h2 glustercli volume create gv0 replica 3 h1:/data/b1 h2:/data/b1 h3:/data/b1 force || fail create
settle
# Two self-heal daemons that race on a directory may both leave it unhealed. Retry soon instead of after 600 s.
on h3 glustercli volume set gv0 cluster.heal-timeout 5 || fail "heal-timeout"
on h3 glustercli volume start gv0 || fail start
on h1 mkdir -p /mnt/gv0
on h1 mount -t glusterfs h1:/gv0 /mnt/gv0 || fail mount
# The client may use write-behind, or heal a brick that it connected to slightly later.
has() { [ "$(on "$1" cat /data/b1/f)" = "$2" ]; }
on h1 sh -c 'echo one >/mnt/gv0/f' || fail write
for i in 1 2 3; do wait_for 30 has h$i one || fail "h$i has no copy"; done

lead=$(leader h1) || fail "h1 sees no leader"
other=$([ "$lead" = h2 ] && echo h3 || echo h2)
say "the leader $lead dies"
if [ "$lead" = h1 ]; then lead=h2; on h1 systemctl kill -s KILL gd2-etcd; boot kill h2; other=h3; else boot kill "$lead"; fi
changed() { on "$other" glustercli volume set gv0 performance.cache-size 33MB; }
wait_for 30 changed || fail "nothing can be changed with two of three"
on h1 sh -c 'echo two >/mnt/gv0/f; cat /mnt/gv0/f' | grep -q two || fail "no I/O with two of three"
on "$other" glustercli volume status gv0 2>&1 | grep -q "$lead" || fail "status does not name $lead"
reads "$other"

say "$lead is back"
boot start 3 >/dev/null || fail "boot of $lead"
cluster_wait h1 3 90
wait_for 60 online gv0 3 || fail "the bricks are not back"

say "two of three die"
boot kill h2 h3
reports_no_quorum() { on h1 glustercli volume set gv0 performance.cache-size 34MB 2>&1 | grep -qF '1 of 3 etcd voters is reachable (quorum is 2;'; }
wait_for 30 reports_no_quorum || fail "a change without quorum is not refused with the arithmetic"
reads h1

say "the survivor recovers the store"
would() { on h1 glustercli cluster recover --dry-run | grep -q 'would recover'; }
wait_for 20 would || fail "dry run"
LIMIT_ON=60 on h1 glustercli cluster recover --yes || fail recover
changes() { on h1 glustercli volume set gv0 performance.cache-size 35MB; }
wait_for 60 changes || fail "nothing can be changed after the recovery"
boot start 3 >/dev/null || fail boot
cluster_wait h1 3 90
# h1 counts h2 and h3 as voters before their own gd2-rest follows the new store.
second() { [ "$(on "$1" glustercli cluster status -o json | jq .epoch)" = 2 ]; }
for i in 2 3; do wait_for 40 second h$i || fail "h$i is not in epoch 2"; done
wait_for 60 online gv0 3 || fail "the bricks are not back"
# A node that cannot reach the store yet returns cached data and reports its age.
shows() { said=$(on "$1" glustercli volume get gv0 performance.cache-size 2>&1) && grep -q "$2" <<<"$said" && ! grep -q warning: <<<"$said"; }
wait_for 30 shows h3 35MB || fail "h3 missed a change: $said"
wait_for 60 has h3 two || fail "the file is not healed"

say "snapshot"
settle
on h1 glustercli cluster snapshot save || fail "snapshot save"
on h1 glustercli cluster snapshot list -o json | jq -e 'length >= 1 and all(.[]; .damaged | not)' >/dev/null || fail "snapshot list"

name=$(on h1 glustercli cluster snapshot list -o name | head -n 1)
on h1 glustercli volume set gv0 performance.cache-size 36MB || fail "a change after the snapshot"
on h1 glustercli cluster snapshot restore "$name" --yes 2>"$LABDIR/said" && fail "a snapshot is restored over a quorum"
grep -q 'systemctl stop gd2-etcd on each etcd voter' "$LABDIR/said" || fail "it is not said how to restore: $(cat "$LABDIR/said")"
for i in 1 2 3; do on h$i systemctl stop gd2-etcd; done
back() { on h1 glustercli cluster snapshot restore "$name" --yes; }
wait_for 40 back || fail "the snapshot is not restored"
for i in 2 3 1; do on h$i systemctl start gd2-etcd; done
# Two old voters may still form a quorum of the old store. A node in the new epoch must never treat their data as current.
# It may show cached data, with its age, until it reaches the new store.
third() { [ "$(on "$1" glustercli cluster status -o json | jq .epoch)" = 3 ]; }
for i in 1 2 3; do
    wait_for 60 third h$i || fail "h$i is not in epoch 3"
    said=$(on h$i glustercli volume get gv0 performance.cache-size 2>&1)
    ! grep -q 36MB <<<"$said" || grep -q 'warning: the store (etcd) has been unreachable' <<<"$said" || fail "h$i is in epoch 3 and has what was changed after the snapshot: $said"
done
cluster_wait h1 3 90
for i in 1 2 3; do wait_for 30 shows h$i 35MB || fail "h$i does not have what the snapshot has: $said"; done
wait_for 60 online gv0 3 || fail "the bricks are not back"

say "peers leave"
settle
said=$(on h1 glustercli peer remove h3 --yes 2>&1)
grep -q 'hosts bricks for volume gv0' <<<"$said" || fail "a peer with bricks leaves: $said"
on h1 umount /mnt/gv0
on h1 glustercli volume stop gv0 --yes && on h1 glustercli volume delete gv0 --yes || fail delete
# Simulates a copy of h3's disk that was taken before the removal.
copy=$LABDIR/copy
cp -r "$(folder h3)" "$copy" && cp "$(pki h3)"/client.{pem,key} "$copy" || fail "no copy of h3's keys"
LIMIT_ON=70 on h1 glustercli peer remove h3 --yes | grep "h3 held the cluster's CA keys" || fail "h3 does not leave, or takes keys along unsaid"
cluster_wait h1 1
alone() { [ "$(on h3 glustercli peer list -o name)" = h3 ]; }
wait_for 30 alone || fail "h3 is not alone"
# h3 must no longer have keys on disk that can sign for the cluster.
keys_of() { on "$1" sh -c 'cd /var/lib/gd2/store/pki && find . -mindepth 2 -name "*.key" | cut -d/ -f2 | sort -u'; }
own_keys() { alike "$(keys_of "$1")" "$(on "$1" jq -r .cluster /var/lib/gd2/store/identity.json)"; }
wait_for 30 own_keys h3 || fail "h3 keeps keys of the cluster: $(keys_of h3)"
# Flush pending log messages to the journal.
on h3 journalctl --sync
said=$(on h3 journalctl --no-pager -u gd2-store | grep -c 'removed from the cluster\|failed to leave the cluster')
[ "$said" = 1 ] || fail "h3 has left the cluster $said times"
own_keys h1 || fail "h1 has keys of another cluster: $(keys_of h1)"
boot kill h2
silent() { [ "$(on h1 glustercli peer show h2 -o json | jq .reachable)" = false ]; }
wait_for 30 silent || fail "h1 does not see that h2 is gone"
# h2 may have been the only voter of the two nodes.
said=$(on h1 glustercli peer remove h2 --yes 2>&1) && fail "a dead peer leaves without --force"
grep -q -e --force -e 'the only etcd voter, h2, is unreachable' <<<"$said" || fail "a dead peer does not leave: $said"
if ! LIMIT_ON=70 retry on h1 glustercli peer remove h2 --force --yes; then
    # In that case, the survivor must recover the store first.
    LIMIT_ON=60 on h1 glustercli cluster recover --yes || fail "recover with one of two"
    wait_for 30 rest_answers h1 || fail "h1 does not respond"
    settle h1
    LIMIT_ON=70 retry on h1 glustercli peer remove h2 --force --yes || fail "h2 is not removed by force"
fi
alone_too() { [ "$(on h1 glustercli peer list -o name)" = h1 ]; }
wait_for 20 alone_too || fail "h1 is not alone"
boot start 3 >/dev/null
forgets() { [ "$(on h2 glustercli peer list -o name)" = h2 ]; }
wait_for 60 forgets || fail "h2 came back and did not learn that it was removed"
cluster_join h2
cluster_wait h1 1

say "who was removed gets nothing"
removed=$LABDIR/h3/data/removed
mkdir -p "$removed" "$LABDIR/h3/data/told"
for end in pem key; do
    cp "$copy/node.$end" "$LABDIR/h3/data/told/told-24008.$end"
    cp "$copy/node.$end" "$removed/revoked-24008.$end"
    cp "$copy/peer.$end" "$removed/revoked-2380.$end"
    cp "$copy/client.$end" "$removed/revoked-2379.$end"
done
peer=$(peer_id h1 h2)
signed "$removed" "$copy/node-ca" 24008 made 20200101000000Z 20400101000000Z
signed "$removed" "$copy/peer-ca" 2380 made 20200101000000Z 20400101000000Z
cp -r "$removed" "$LABDIR/h1/data/"
warns() { on "$1" glustercli doctor | grep 'REMOVED_PEER_HAS_KEYS node h3'; }
wait_for 20 warns h1 || fail "doctor does not warn of h3's keys"
scan h3 /data/told 198.51.100.1:24008 || fail "h3 is told more than that it was removed"
wait_for 60 answers h3 /data/removed 198.51.100.1:{24008,2380} -- {revoked,made}-2380 ||
    { cat "$LABDIR/said"; fail "h3's keys open nothing, so that nothing is tested"; }
on h1 sed -i 's/^exchange-after-removal-seconds.*/exchange-after-removal-seconds = 0/' /etc/gd2/gd2-store.toml
on h1 systemctl restart gd2-store
exchanged() { on h1 glustercli cluster authority show -o json | jq -e '.removed == null and .exchange.phase == "done"'; }
wait_for 120 exchanged || { on h1 glustercli cluster authority show; fail "the authorities are not exchanged by themselves"; }
on h1 glustercli --yes credential replace rest-secret || fail "cannot replace the secret that the removed nodes know"
calm() { said=$(on "$1" glustercli doctor); grep -q 'checks, as' <<<"$said" && ! grep -q REMOVED_PEER <<<"$said"; }
for host in h1 h2; do wait_for 20 calm $host || fail "doctor still warns on $host: $said"; done
scan h3 /data/removed 198.51.100.{1,2}:{24008,2380,2379} || fail "the keys of a removed peer open something"
scan h1 /data/removed 127.0.0.1:{24008,2380,2379} || fail "the keys of a removed peer open something on the host itself"
say "done"
