# csi-sanity passes for claims that are volumes and for claims that are directories, and leaves nothing behind.
# FOCUS=REGEX selects some of its tests.
# Needs: csi-sanity
# Runs alone: it creates many volumes on three nodes.
. Tests/e2e/nodes.sh
. Tests/e2e/cases
. Tests/kubernetes/nodes
. Tests/kubernetes/pool
storage_start 3
prepare_gd2 replica 3
csi_start

# The reasons for which csi-sanity may skip a test. Each names a capability that gd2-csi does not advertise.
EXPECTED_SKIPS=(
    # Nodes mount over the network, so there is nothing to attach or stage.
    'Controller Publish, UnpublishVolume not supported' 'ControllerPublishVolume not supported'
    'ControllerUnpublishVolume not supported' 'NodeStageVolume not supported' 'NodeUnstageVolume not supported'
    # A mounted claim grows without help from the node.
    'NodeExpandVolume not supported'
    # VolumeAttributesClass, ReadWriteOncePod and group snapshots.
    'ControllerModifyVolume not supported' 'Modify Volume not supported' 'Modify volume not supported'
    'Service does not have single node multi writer capability' 'GroupControllerService not supported'
)

sanity() { # PARAMETERS
    echo "$1" >"$B/parameters.yaml"
    "$CSI_TOOLS/csi-sanity" --csi.endpoint /run/csi.sock --csi.mountdir "$M/target" --csi.stagingdir "$M/staging" \
        --csi.testvolumeparameters "$B/parameters.yaml" --csi.testvolumesize $((300 << 20)) \
        --ginkgo.no-color --ginkgo.json-report "$B/report.json" ${FOCUS:+--ginkgo.focus "$FOCUS"} &>"$B/log"
    local status=$? unexpected
    jq -r '.[].SpecReports[] | select(.LeafNodeType == "It") | [.State, (select(.State == "skipped").Failure.Message // empty)] | join(": ")' \
        "$B/report.json" >"$B/results"
    { echo "$V:"; sort "$B/results" | uniq -c; } >>/run/summary
    [ $status = 0 ] || fail "$(jq -r '.[].SpecReports[] | select(.Failure and .State != "skipped") |
        "\(.ContainerHierarchyTexts[-1]) \(.LeafNodeText): \(.Failure.Message | gsub("\\s+"; " ")[:300])"' "$B/report.json")"
    grep -qx passed "$B/results" || fail "no test ran"
    unexpected=$(sed -n 's/^skipped: //p' "$B/results" | grep -vxFf <(printf '%s\n' "${EXPECTED_SKIPS[@]}"))
    equal "unexpected skips" "" "$unexpected"
    equal leftovers "" "$(left_in_gd2 2>&1; grep -E " ($M|/run/gd2-csi/node)/" /proc/mounts)"
}

test_volumes() { sanity '{}'; }
test_directories() { sanity 'pool: k8s-pool'; }

clean_up() { :; }
at_exit 'status=$?; cat /run/summary; [ $status = 0 ] || tail -n 10 /run/csi.log'
run_cases
