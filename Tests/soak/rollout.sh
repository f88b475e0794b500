# GlusterFS is upgraded on three hosts with systemd, while a client on each writes and verifies. The upgrade program fails on
# one node, and gd2-rest and gd2-brickd are restarted while it runs on another.
. Tests/hosts/library
LIMIT_ON=600
cluster_start 3
for i in 2 3; do cluster_join h$i; done
settle
cli() { on h1 glustercli --yes "$@"; }
phases() { [ "$(cli rollout status -o json | jq -r '[.state, .nodes[].phase] | join(" ")')" = "$*" ]; }
bricks() { cli volume status gv0 -o json | jq -r '.. | .pid? // empty'; }

cli volume create gv0 replica 3 h{1,2,3}:/data/gv0 force && cli volume start gv0 || fail gv0
cli volume create lone h2:/data/lone force && cli volume start lone || fail lone
refused "only copy" cli rollout start --check-only
cli volume stop lone || fail stop
for i in 1 2 3; do
    cp Tests/e2e/writer.py "$LABDIR/h$i/data/"
    on h$i sh -c 'mkdir /mnt/gv0 && mount -t glusterfs localhost:/gv0 /mnt/gv0 && printf "%s\n" "#!/bin/sh" \
        "pgrep -x glusterfsd && exit 9" "[ ! -e /data/broken ] || { echo no mirror; exit 100; }" \
        "echo run >>/data/runs" "while [ -e /data/slow ]; do sleep 1; done" "[ ! -e /data/install ] || exec /data/install" \
        >/etc/gd2/upgrade-glusterfs && chmod +x /etc/gd2/upgrade-glusterfs' || fail "h$i"
    # PACKAGES is a directory with GlusterFS packages and an `install` program that installs them.
    [ -z "${PACKAGES:-}" ] || cp -a "$PACKAGES"/* "$LABDIR/h$i/data/"
done
touch "$LABDIR/h2/data/broken" "$LABDIR/h3/data/slow"
before=$(bricks)
cli rollout start || fail start
for i in 1 2 3; do boot exec h$i python3 /data/writer.py /mnt/gv0/h$i /data/enough & writers+=($!); done

refused "no mirror" cli rollout status --wait
phases 'failed done upgrading waiting' || fail "$(cli rollout status)"
rm "$LABDIR/h2/data/broken"
cli rollout resume && cli rollout pause || fail resume
wait_for 120 phases 'paused done done waiting' || fail "$(cli rollout status)"
cli rollout resume || fail resume
wait_for 120 test -e "$LABDIR/h3/data/runs" || fail "$(cli rollout status)"
on h3 systemctl restart gd2-rest gd2-brickd
settle
rm "$LABDIR/h3/data/slow"
cli rollout status --wait || fail "it does not end"
cli job wait "$(cli job list -o json | jq -r '.[] | select(.operation == "roll-out").id')" || fail "$(cli job list)"

for i in 1 2 3; do touch "$LABDIR/h$i/data/enough"; done
for writer in "${writers[@]}"; do wait "$writer" || fail "a client saw an error"; done
[ "$(cat "$LABDIR"/h?/data/runs | wc -l)" = 3 ] || fail "the program ran twice on a node"
[ "$(bricks | grep -cvxF "$before")" -ge 3 ] || fail "a brick was not restarted"
cli wait volume gv0 --for healed --timeout 300 || fail heal
for i in 1 2 3; do on h$i umount /mnt/gv0; done
say "done"
