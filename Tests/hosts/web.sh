# Does each task of the web page in Chromium, by keyboard, and runs the command that each dialog shows as a dry run.
# CASES selects the functions in Tests/hosts/web/cases.py. SCREENSHOTS=directory saves every view in four variants.
. Tests/hosts/library
. Tests/hosts/sandboxed
boot start 3 >/dev/null || fail boot
for i in 1 2 3; do
    HOST=h$i check disks 'for disk in pool1 pool2 disk1; do
            truncate -s 2T /data/$disk.img && mkfs.btrfs -q /data/$disk.img >/dev/null && mkdir -p /srv/$disk &&
                mount -o loop,noatime /data/$disk.img /srv/$disk || exit 1
        done'
done
sandboxed_start 3
cluster_join h2; cluster_join h3; cluster_wait h1 3; settle
for i in 1 2 3; do
    gd2 peer edit h$i --zone rack$i
    gd2 device add h$i /srv/pool1 --tags ssd
done
gd2 volume create photos --size 500G replica 3
gd2 volume start photos

# The case "nodes" adds h4.
if [[ nodes =~ ${CASES:-.} ]]; then boot start 4 >/dev/null || fail boot; fi
# The browser runs in the network of h1.
mkdir -p "$LABDIR/browser"
HOME=$LABDIR/browser TMPDIR=$LABDIR/browser nsenter --net="/run/netns/$LAB-h1" \
    /usr/bin/python3 -B Tests/hosts/web/cases.py || fail "the web page"
no_match task=samples on h1 journalctl -u gd2-brickd || fail "the task samples failed in its sandbox"
say "done"
