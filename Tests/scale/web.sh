# The web page with VOLUMES (5000) volumes, of which ten are started: the time until its first view, and its CPU cost.
. Tests/e2e/node.sh
truncate -s 40G "$E2E_DISK/disk" && mkfs.xfs -q "$E2E_DISK/disk" && mount -o loop "$E2E_DISK/disk" /run/bricks || fail "no disk"
# Chromium does not connect while the machine has only a loopback address.
ip address add 10.9.0.1/24 dev lo
node_start
mkdir /run/browser
HOME=/run/browser TMPDIR=/run/browser /usr/bin/python3 -B Tests/scale/web.py "${VOLUMES:-5000}" "${IDLE_SECONDS:-300}" ||
    fail "see above"
