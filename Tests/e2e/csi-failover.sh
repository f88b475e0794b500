# On three nodes, gd2-csi creates replicated claims, finishes 200 small ones although it is killed, and keeps creating and
# mounting while the first of its endpoints and volfile servers is cut off.
. Tests/e2e/nodes.sh
. Tests/e2e/csi-calls
cluster_start 3
for i in 1 2 3; do must device add h$i /run/bricks; done
must cluster https-ca >"$E2E_DISK/ca.pem"
must volume create k8s-pool --size 1G replica 3; must volume start k8s-pool
must user create k8s --role provisioner --volume 'k8s-*'
cli_on 1 user token create k8s >"$E2E_DISK/token" || fail "no token"
settle
# The plugin runs on h3.
on 3 mkdir /run/pods
on 3 keep gd2-csi "$BIN/gd2-csi" --set socket="$E2E_DISK/csi.sock" --set state-directory=/run/csi \
    --set endpoints=https://h1:24007,https://h2:24007 --set token-file="$E2E_DISK/token" --set ca-file="$E2E_DISK/ca.pem" &
ln -s "$E2E_DISK/csi.sock" /run/csi.sock
csi_ready

say "a whole volume has three replicas by default"
whole=$(create whole 300 "") || fail create
cli_on 1 volume info k8s-whole -o json | jq -e '.. | ."replica-count"? // empty | . == 3' >/dev/null || fail "$(cli_on 1 volume info k8s-whole)"

say "200 claims, with a kill in between"
requests=()
for i in $(seq 200); do requests+=("$(claim "c$i" 5 '"pool": "k8s-pool"')"); done
csi CreateVolume "${requests[@]}" >/dev/null 2>&1 & calls=$!
has_limits() { [ "$(cli_on 1 volume quota k8s-pool list -o json | jq length)" -gt 0 ]; }
wait_for 60 limits has_limits || fail "no claim gets a limit"
on 3 node_kill gd2-csi
wait $calls; csi_ready
csi CreateVolume "${requests[@]}" >/run/created || fail "the repeated requests fail"
[ "$(csi ListVolumes | jq '.entries | length')" = 201 ] || fail "not 201 claims"
[ "$(cli_on 1 volume quota k8s-pool list -o json | jq length)" = 200 ] || fail "not 200 limits"

say "h1 is cut off"
cut 1
publish "$whole" a '"volume_context": {"servers": "h1,h2"}'
on 3 sh -c 'echo x >/run/pods/a/file && sync /run/pods/a/file' || fail "the mount does not work"
wait_for 60 "a claim" create late 5 '"pool": "k8s-pool"' || fail "no claim: $(create late 5 '"pool": "k8s-pool"' 2>&1)"
csi ControllerGetVolume "{\"volume_id\": \"$whole\"}" | jq -e .status.condition.abnormal >/dev/null || fail "the condition is normal"
say "done"
