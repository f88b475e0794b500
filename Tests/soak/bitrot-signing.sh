# After each change of a volume's options, new files are signed on both bricks, and a scrub status blocks no thread of a brick.
. Tests/e2e/node.sh
node_start
mkdir -p /run/bricks/a /run/bricks/b /run/mnt
cli volume create gv0 replica 2 localhost:/run/bricks/{a,b} force >/dev/null || fail create
cli volume start gv0 || fail start
mount -t glusterfs localhost:/gv0 /run/mnt || fail mount
signed() { getfattr -n trusted.bit-rot.signature "/run/bricks/$1/f$2"; }
has_status() { cli volume bitrot gv0 scrub status -o json | jq -e '."missing-nodes" // [] | length == 0'; }
for round in 1 2 3 4 5 6; do
    cli volume bitrot gv0 enable || fail enable
    cli volume bitrot gv0 signing-time 2 || fail signing-time
    [ $((round % 2)) = 0 ] || cli volume set gv0 auth.allow "127.0.0.$round,*" || fail auth.allow
    wait_for 30 "a scrub status" has_status || fail "$(cli volume bitrot gv0 scrub status)"
    echo "round $round" >"/run/mnt/f$round"
    for brick in a b; do
        wait_for 400 "a signature on $brick in round $round" signed $brick $round || fail "no signature in round $round"
        say "round $round: $brick signed after $SECONDS s"
    done
    cli volume bitrot gv0 disable || fail disable
done
umount /run/mnt
say "done"
