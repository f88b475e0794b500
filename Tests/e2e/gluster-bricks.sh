# The brick and rebalance commands of gluster have glusterd's output and exit statuses.
. Tests/e2e/node.sh
. Tests/e2e/cases
export REST_FLAGS="--set convergence-seconds=40"
node_start

test_removal() {
    create "$H"/{a,b}; start; write d
    refused "^volume remove-brick commit: failed: .* is not decommissioned" gluster volume remove-brick "$V" "$H/b" commit
    prints "<opErrstr>Remove Brick start successful" gluster --xml volume remove-brick "$V" "$H/b" start
    prints "<aggregate>" gluster --xml volume remove-brick "$V" "$H/b" stop
    refused "^volume remove-brick status: failed: remove-brick not started" gluster volume remove-brick "$V" "$H/b" status
    refused "<cliOp>volRebalance" gluster --xml volume rebalance "$V" status
    intact "$M/d"
}

test_reset_of_only_copy() {
    create "$H"/{a,b}; start; write d
    refused "it has no replicas" gluster volume reset-brick "$V" "$H/b" start
    prints "start force operation successful" gluster volume reset-brick "$V" "$H/b" start force
    prints "commit operation successful" gluster --wignore-partition volume reset-brick "$V" "$H/b" "$H/b" commit
    remount; eventually 30 intact "$M/d"
    gluster volume reset-brick "$V" "$H/b" start force || fail "cannot stop the brick"
    rm -rf "${B:?}/b"
    refused "no other brick has a copy" gluster volume reset-brick "$V" "$H/b" "$H/b" commit force
}

test_brick_change_resets_rebalance() {
    create replica 2 "$H"/{a,b}; start
    gluster --wignore volume add-brick "$V" "$H"/{c,d} || fail "--wignore does not imply force"
    eventually 30 gluster volume rebalance "$V" start
    eventually 60 has_state rebalance completed
    gluster volume replace-brick "$V" "$H/a" "$H/e" commit force || fail "cannot replace a brick"
    prints "reset due to replace-brick" gluster volume status "$V" tasks
    gluster volume reset-brick "$V" "$H/c" start || fail "cannot stop the brick"
    gluster volume reset-brick "$V" "$H/c" "$H/c" commit force || fail "cannot reset the brick"
    prints "reset due to reset-brick" gluster volume status "$V" tasks
}

run_cases
