# The features that need a second host or glusterd work under the shipped units: import, geo-replication, roll-out,
# node replacement, GlusterFS's tools and shared storage. h2 is the second site, and h3 joins h1's cluster.
. Tests/hosts/library
. Tests/hosts/sandboxed

feature GlusterdImport
boot start 2 || fail boot
# Geo-replication counts all that is used on the primary's file system, and /data is on this machine's disk.
check disk 'truncate -s 1G /data/disk.img && mkfs.ext4 -q /data/disk.img && mkdir /data/disk && mount -o loop /data/disk.img /data/disk'
check glusterd 'printf "UUID=%s\noperating-version=100000\n" $(cat /proc/sys/kernel/random/uuid) >/var/lib/glusterd/glusterd.info &&
    systemctl start glusterd && gluster --mode=script volume create gv0 h1:/data/disk/gv0 force && systemctl stop glusterd'
sandboxed_start 3
await "glusterd's volume is not ready" 'glustercli import check | grep "^gv0 .* yes"'
gd2 import volumes
gd2 volume start gv0
check write 'mount -t glusterfs h1:/gv0 /mnt && echo copied >/mnt/file && umount /mnt'

feature GeoReplication
HOST=h2
check sshd 'ln -sf /usr/lib/gd2/gluster /usr/sbin/gluster && mkdir -p /run/sshd && rm -rf /root/.ssh && ssh-keygen -q -t ed25519 -N "" -f /run/sshd/key &&
    systemd-run -q /usr/sbin/sshd -D -f /dev/null -h /run/sshd/key -o PermitRootLogin=prohibit-password'
gd2 volume create copy h2:/data/copy force
gd2 volume start copy
key=$(on h1 glustercli geo-replication key gv0 -o name) || fail "cannot create a key"
gd2 geo-replication accept copy "$key"
HOST=h1
gd2 geo-replication create gv0 h2::copy
gd2 geo-replication start gv0 h2::copy
HOST=h2 await "the file is not copied" 'grep copied /data/copy/file'
await "no worker is active" 'glustercli geo-replication status gv0 | grep Active'
gd2 geo-replication stop gv0 h2::copy

feature Rollout
gd2 volume stop gv0
check "a program without execute permission" 'printf "#!/bin/sh\r\n" >/etc/gd2/upgrade-glusterfs &&
    glustercli rollout start --check-only 2>&1 | grep "not an executable"'
check "a program with CRLF" 'chmod +x /etc/gd2/upgrade-glusterfs && glustercli rollout start --check-only 2>&1 | grep CRLF'
check program 'printf "#!/bin/sh\ntouch /usr/upgraded\n" >/etc/gd2/upgrade-glusterfs && chmod +x /etc/gd2/upgrade-glusterfs'
gd2 rollout start
gd2 rollout status --wait
check "the upgrade program cannot write to /usr" 'test -e /usr/upgraded'

feature NodeReplacement
cluster_join h3
settle h1 h3
gd2 volume create kept h3:/data/kept force
gd2 volume start kept
check write 'mount -t glusterfs h1:/kept /mnt && echo kept >/mnt/file && umount /mnt'
nothing_denied
boot kill h3
rm -r "${LABDIR:?}/h3/keep/var/lib/gd2"
await "h3 seems to run" 'glustercli peer show h3 -o json | jq -e "(.online or .reachable) | not"'
boot start 3 >/dev/null && wait_for 60 rest_answers h3 || fail "gd2 does not start on h3"
settle h3
code=$(on h3 glustercli peer pair -o json | jq -re .code) || fail "no pairing code"
gd2 peer replace h3 h3 --code "$code"
settle h1 h3
gd2 wait volume kept --for online
check "the brick was not kept" 'mount -t glusterfs h1:/kept /mnt && grep kept /mnt/file && umount /mnt'

feature GlusterTools
keys=/geo-replication/common_secret.pem.pub
check gsec_create '/usr/lib/gd2/gluster system:: execute gsec_create'
check "copy file" "/usr/lib/gd2/gluster system:: copy file $keys"
HOST=h3 check "h3 does not have two keys for each node" "[ \$(grep -c ^command= /var/lib/glusterd$keys) = 4 ]"

feature SharedStorage
shared=/run/gluster/shared_storage
gd2 volume set all cluster.enable-shared-storage enable
check write "echo shared >$shared/file"
HOST=h3 await "h3 does not see the file" "grep shared $shared/file"
gd2 volume set all cluster.enable-shared-storage disable
for host in h1 h3; do HOST=$host await "the volume is still mounted on $host" "! grep ' $shared ' /proc/self/mounts"; done

nothing_denied
say "done"
