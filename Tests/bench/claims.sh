# 200 directory claims are ready within 60 s, and a volume claim within 5 s, on three nodes with replica 3.
# Needs: kubernetes gd2-csi
# Runs alone: it measures time.
# With KUBERNETES, run it with Tests/kubernetes/run; a claim is then ready when it is bound. Without, run it with
# Tests/e2e/run; it then calls gd2-csi's socket as external-provisioner would.
. Tests/e2e/nodes.sh
. Tests/kubernetes/nodes
. Tests/kubernetes/pool
storage_start 3
prepare_gd2 replica 3

if [ -n "${KUBERNETES:-}" ]; then
    . Tests/kubernetes/cluster
    # Binding a claim takes about five requests, and the default is 20 a second.
    CONTROLLER_MANAGER_FLAGS=${CONTROLLER_MANAGER_FLAGS---kube-api-qps=200 --kube-api-burst=300}
    kubernetes_start; connect_kubernetes; install_csi outside
    # The provisioner starts to work when it holds its lease.
    await -n gd2-csi lease csi-gd2-gluster-org --for create
    through=Kubernetes
    provision() { # KIND COUNT MEBIBYTES BATCH
        local i bound
        for i in $(seq "$2"); do
            echo "--- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: $4-$i, labels: {batch: $4}},
                spec: {storageClassName: gd2-$1, accessModes: [ReadWriteMany], resources: {requests: {storage: $3Mi}}}}"
        done | sed 's/^--- /---\n/' | k create -f - >/dev/null || exit
        exec {bound}< <(exec timeout 600 "$KUBERNETES/kubectl" get pvc -l "batch=$4" --watch --no-headers)
        [ "$(grep --line-buffered -m "$2" -cw Bound <&$bound)" = "$2" ] || { kubernetes_logs; fail "the claims are not bound"; }
        kill $!
    }
else
    csi_start
    through="the CSI socket"
    provision() { /usr/bin/python3 Tests/bench/claims.py /run/csi.sock "$@" || fail "$(tail /run/csi.log)"; }
fi

late=
measure() { # LIMIT-MS KIND COUNT MEBIBYTES BATCH
    local began elapsed
    began=$(milliseconds)
    provision "${@:2}"
    elapsed=$(($(milliseconds) - began))
    printf '%8d %8d  %s\n' "$elapsed" "$1" "$3 x $2 claim, through $through"
    [ "$elapsed" -le "$1" ] || late=1
}
printf '%8s %8s  %s\n' MS LIMIT CLAIMS
for batch in a b c; do measure 5000 volume 1 1024 $batch; done
measure 60000 directory 200 10 d
[ "$(cli volume list -o name | wc -l) $(cli volume quota k8s-pool list | grep -c '^/')" = "4 200" ] || fail "claims are missing"
[ -z "$late" ] || fail "claims took longer than their limit"
