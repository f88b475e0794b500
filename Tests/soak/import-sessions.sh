# A geo-replication session between two glusterd sites continues when gd2 takes over the primary site.
. Tests/e2e/nodes.sh
. Tests/e2e/sites
nodes_start 2
# On Debian 13, glusterd's gsyncd needs gd2's workarounds (docs/operators/geo-replication.md, "A site with glusterd").
scripts=/var/lib/glusterd/gd2-gsyncd
for i in 1 2; do
    on $i cp -r Sources/Features/GeoReplication/Model/Gsyncd $scripts
    site $i glusterd
    on $i node_hold gd2-pmap
    on $i bash -c "rm /run/glusterd.socket; PYTHONPATH=$scripts glusterd -p /run/glusterd.pid && gluster volume create v$i h$i:/run/bricks/b force &&
        gluster volume start v$i && mount -t glusterfs h$i:/v$i /run/mnt" || fail "glusterd on h$i"
done
# glusterd checks the other site as root.
on 1 bash -c 'ssh-keygen -q -N "" -f /root/.ssh/id_rsa && gluster system:: execute gsec_create' || fail keys
on 1 cat /root/.ssh/id_rsa.pub /var/lib/glusterd/geo-replication/common_secret.pem.pub | on 2 sh -c 'mkdir -p /root/.ssh; cat >/root/.ssh/authorized_keys'
[ "$(op_version)" -lt 110000 ] ||
    on 2 sed -i -E "s|^command=\"([^\"]*gsyncd)\"|command=\"exec /usr/bin/python3 -I $scripts/login.py \1\"|" /root/.ssh/authorized_keys
for words in "create force" "config access-mount true" "config secondary-access-mount true" "config sync-jobs 2" start; do
    g volume geo-replication v1 h2::v2 $words || fail "$words"
done
same() { diff <(tree 1) <(tree 2); }
on 1 sh -c 'echo a >/run/mnt/a; echo b >/run/mnt/b'
wait_for 60 copy same || fail "glusterd does not copy: $(g volume geo-replication status)"
must import start
on 1 rm -f /run/glusterd.socket
on 1 node_release gd2-pmap
on 1 sh -c 'mv /run/mnt/a /run/mnt/c; rm /run/mnt/b; echo d >/run/mnt/d' || fail write
wait_for 120 copy same || fail "gd2 does not copy: $(cli_on 1 geo-replication status; on 1 tail /var/log/glusterfs/geo-replication/v1_h2_v2/gsyncd.log)"
on 1 pgrep -f "gsyncd.py.*monito[r]" && fail "glusterd's monitor still runs"
cli_on 1 geo-replication config v1 h2::v2 | grep "sync-jobs: 2" || fail "an option is lost"
must geo-replication status
