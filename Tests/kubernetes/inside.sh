# gd2 and gd2-csi both run in Kubernetes, from their images and the shipped manifests.
# Needs: kubernetes gd2 gd2-csi
# Runs alone: Kubernetes needs the whole machine.
. Tests/e2e/node.sh
. Tests/e2e/cases
. Tests/kubernetes/cluster
. Tests/kubernetes/claims
at_exit '[ $? = 0 ] || { kubernetes_logs; kubectl -n gd2 logs daemonset/gd2 --tail 20; }'
cli() { kubectl -n gd2 exec daemonset/gd2 -- glustercli "$@"; }
gd2_ready() {
    await -n gd2 daemonset gd2 --for 'jsonpath={.status.numberReady}=1'
    wait_for 60 "the Service" curl -sf --max-time 2 --noproxy '*' "http://$service:24007/ready?current=true" ||
        fail "the Service does not reach gd2"
}
# shellcheck disable=SC2034 # Tests/kubernetes/pool reads it.
GD2_HOST=$NODE_IP
private_directories /srv /lib/modules
file_system btrfs /srv/gd2/btrfs
kubernetes_start
load_image gd2; load_image gd2-csi

say "gd2"
k label node n1 gd2.gluster.org/storage=true
k apply -f packaging/kubernetes/
service=$(field -n gd2 service gd2 .spec.clusterIP)
echo "$service gd2.gd2.svc.cluster.local" >$K/hosts/services
gd2_ready
must device add "$(cli peer list -o name)" /srv/gd2/btrfs
prepare_gd2

say "a certificate for the running pod"
openssl req -x509 -newkey rsa:2048 -nodes -days 3650 -subj /CN=gd2 -addext subjectAltName=DNS:gd2.gd2.svc \
    -keyout $K/https.key -out $K/ca.crt 2>/dev/null
k -n gd2 create secret tls gd2-https --cert $K/ca.crt --key $K/https.key
wait_for 60 secret kubectl -n gd2 exec daemonset/gd2 -- test -e /etc/gd2/https.crt || fail "the pod has no certificate"
k -n gd2 exec daemonset/gd2 -- pkill -x gd2-rest
install_csi inside

test_volume_claim() { claim_life gd2-volume 300; }
test_directory_claim() { claim_life gd2-directory 20; }
test_existing_volume() { existing_volume; }
test_plugin_restart() { plugin_restart; }

test_gd2_restart() {
    claim data gd2-volume 300Mi; pod one data; running one
    run_in one 'echo before >/data/file'
    delete -n gd2 pods --all
    gd2_ready
    eventually 30 in_pod one 'echo after >>/data/file'
    equal file "before after" "$(in_pod one 'cat /data/file' | xargs)"
    claim new gd2-directory 20Mi; pod two new; running two
    delete_everything
}

test_removal() {
    controller_was_healthy
    delete -k $K/csi/inside
    prints k8s-pool cli volume list
}

run_cases
