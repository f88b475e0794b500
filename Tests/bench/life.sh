# Typical administration of a volume that is in use, for Tests/bench/inside.
life() {
    # shellcheck disable=SC2034 # Tests/bench/samples.sh reads part.
    local part=life files=${BENCH_FILES:-10000} i
    say "$MANAGER: a volume with $files files"
    volume create life replica 2 "$HOST":/run/bricks/life{1,2} force && volume start life || fail "life: create"
    mkdir /run/life && mount -t glusterfs "$HOST:/life" /run/life && mkdir /run/life/{0..9} || fail "life: mount"
    for i in $(seq "$files"); do echo "$i" >"/run/life/$((i % 10))/$i" || fail "life: write"; done
    umount /run/life
    volume profile life start || fail "life: profile"
    for _ in $(seq "$BENCH_SAMPLES"); do
        sample_time heal-summary volume heal life info summary
        sample_time profile-info volume profile life info
    done
    volume profile life stop
    sample_time add-brick volume add-brick life "$HOST":/run/bricks/life{3,4} force
    online life3; online life4
    sample_time rebalance rebalanced
    for i in 5 7; do sample_time add-brick volume add-brick life "$HOST":/run/bricks/life{$i,$((i + 1))} force; done
    volume stop life && volume delete life || fail "life: delete"
}
rebalanced() {
    volume rebalance life start force || return
    until volume rebalance life status | grep completed; do sleep 0.5; done
}
