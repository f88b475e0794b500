# A node comes back with old images of its bricks. A replica is rebuilt, and an only copy stays in use. A power loss or
# a restored snapshot is not mistaken for that.
. Tests/e2e/nodes.sh
. Tests/e2e/pools
export REST_FLAGS="--set convergence-seconds=40"
cluster_start 2

B=/run/pool
in_volume() { on 2 bash -c "mkdir -p /run/mnt && mount -t glusterfs h2:/$1 /run/mnt && (cd /run/mnt && $2) && umount /run/mnt" || fail "$1: $2"; }
counter() { on "$1" getfattr --absolute-names --only-values -n trusted.gd2.counter "$B/$2/.glusterfs" 2>/dev/null | awk '{ print $2 }'; }
reaches() { [ "$(counter "$1" "$2")" -ge "$3" ]; }
# A run starts only after the previous one has published its counters.
advance() { wait_for 30 counter after_task brick-counters reaches "$1" "$2" $(($(counter "$1" "$2") + 2)) || fail "h$1:$B/$2 is not counted"; }
findings() { cli_on 1 doctor -o json | jq -r '[.findings[] | select(.code == "BRICK_REVERTED") | "\(.name):\(.severity)"] | sort | join(" ")'; }
has_findings() { [ "$(findings)" = "$1" ]; }
reports() { wait_for 60 findings after_task reverted-bricks has_findings "$1" || fail "expected $1 in: $(cli_on 1 doctor)"; }

for i in 1 2; do btrfs_pool $i $B; done
must volume create pair replica 2 h{1,2}:$B/pair force --yes
for volume in only restored; do must volume create $volume h2:$B/$volume force; done
for volume in pair only restored; do must volume start $volume; in_volume $volume 'echo old >f; touch gone'; done
advance 1 pair; advance 2 pair

say "images and a snapshot"
must snapshot create s1 restored
for volume in pair only; do on 2 cp -a $B/$volume $B/$volume.image || fail image; done
in_volume pair 'echo new >f; rm gone; mkdir d; echo new >d/added'
advance 2 pair
must volume stop restored --yes; must snapshot restore s1 --yes; must volume start restored
advance 2 restored
must wait volume pair --for healed

say "the node is reverted"
off 2
for volume in pair only; do on 2 sh -c "rm -r $B/$volume && mv $B/$volume.image $B/$volume" || fail revert; done
boots 2; settle
reports "only:warning pair:warning"
must wait volume pair --for online; must wait volume pair --for healed
on 2 sh -c "cd $B/pair && grep new f && grep new d/added && ! test -e gone" || fail "the brick is not rebuilt"
on 2 sh -c "grep old $B/pair/.glusterfs/gd2-reverted/*/f" || fail "the old files are gone"
in_volume pair 'grep new f && ! test -e gone'
in_volume only 'grep old f'

say "the finding's command"
on 2 sh -c "$(cli_on 1 doctor -o json | jq -r '.findings[] | select(.code == "BRICK_REVERTED" and .name == "pair").command')"
reports only:warning
advance 2 pair
say "done"
