# gd2-csi in Kubernetes, from the shipped kustomization, with three gd2 nodes outside the cluster.
# Needs: kubernetes gd2-csi
# Runs alone: Kubernetes and three nodes need the whole machine.
. Tests/e2e/nodes.sh
. Tests/e2e/cases
. Tests/kubernetes/cluster
. Tests/kubernetes/claims
. Tests/kubernetes/nodes
at_exit '[ $? = 0 ] || kubernetes_logs'
storage_start 3
kubernetes_start
connect_kubernetes
prepare_gd2 replica 3
install_csi outside

test_volume_claim() { claim_life gd2-volume 300; }
test_directory_claim() { claim_life gd2-directory 20; }
test_existing_volume() { existing_volume replica 3; }
test_plugin_restart() { plugin_restart; }

test_rights() {
    controller_was_healthy
    local account=--as=system:serviceaccount:gd2-csi:gd2-csi-controller
    refused Forbidden kubectl $account get secrets --all-namespaces
    refused Forbidden kubectl $account get pods --all-namespaces
}

# h1 is the first endpoint and the first server.
test_server_down() {
    claim before gd2-directory 20Mi
    await pvc before --for 'jsonpath={.status.phase}=Bound'
    must volume set k8s-pool network.ping-timeout 5
    off 1; settle 2 3
    claim during gd2-directory 20Mi; pod before before; pod during during
    running before during
    run_in before 'echo text >/data/file'; run_in during 'echo text >/data/file'
    boots 1; settle
    must wait volume k8s-pool --for healed
    delete_everything
}

test_wrong_certificate() {
    mv $K/ca.crt $K/right.crt
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=h1 -addext subjectAltName=DNS:h1 \
        -keyout $K/wrong.key -out $K/ca.crt
    install_csi outside
    claim data gd2-volume 300Mi
    eventually 45 has_event data 'ProvisioningFailed.*[cC][eE][rR][tT]'
    equal volumes k8s-pool "$(cli volume list -o name)"
    mv $K/right.crt $K/ca.crt
    install_csi outside
    await pvc data --for 'jsonpath={.status.phase}=Bound'
    delete_everything
}

test_client_certificates() {
    local file workload
    for file in pem key ca; do echo $file >$K/csi/tls/glusterfs.$file; done
    sed -i 's|# - ../tls|- ../tls|' $K/csi/outside/kustomization.yaml
    install_csi outside
    for workload in deployment/gd2-csi-controller daemonset/gd2-csi-node; do
        eventually 30 kubectl -n gd2-csi exec $workload -c gd2-csi -- cat /usr/lib/ssl/glusterfs.{pem,key,ca} /var/lib/glusterd/secure-access
    done
    cp packaging/kubernetes/csi/outside/kustomization.yaml $K/csi/outside/
    install_csi outside
}

run_cases
