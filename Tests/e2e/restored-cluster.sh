# Every node loses its state, and a copied store snapshot brings the cluster back with its bricks.
. Tests/e2e/nodes.sh
export REST_FLAGS="--set convergence-seconds=40"
cluster_start 3
B=/run/bricks copy=$E2E_DISK/store.db
shows() { holds() { cli_on 1 "${@:2}" -o json | jq -e "$1"; }; wait_for 90 "$1" holds "$@" || fail "expected $1 in $(cli_on 1 "${@:2}")"; } # FILTER ARGS...
mounted() { # VOLUME COMMAND
    must wait volume "$1" --for online
    on 1 sh -c "mount -t glusterfs h1:/$1 /run/mnt && $2 && umount /run/mnt" || fail "$1: $2"
}
ids() { { cli_on 1 peer list -o json; cli_on 1 volume list -o json; } | jq -c 'map([.name, .id]) | sort'; }
save() { on "$1" cp "$(cli_on "$1" cluster snapshot save -o json | jq -r .path)" "$2" || fail "cannot save the store of h$1"; }

must device add h1 "$(on 1 mktemp -d $B/pool.XXX)"
must volume create sized --size 300M
must volume create gv0 replica 3 h{1,2,3}:$B/gv0 force
must volume set all cluster.enable-shared-storage enable
# The snapshot then names CAs whose keys are lost.
short || { must cluster ca rotate; shows '.exchange.phase == "done"' cluster ca show; settle; }
for volume in sized gv0; do must volume start $volume; done
save 1 "$copy"
for volume in sized gv0; do mounted $volume 'echo kept >/run/mnt/file'; done
before=$(ids)

say "every node loses its state"
for i in 1 2 3; do on $i umount -l /run/gluster/shared_storage; off $i; done
for i in 1 2 3; do
    on $i bash -c 'findmnt -rno TARGET | grep -E "/brick-[0-9]+$" | xargs -r umount -l; rm -rf /var/lib/gd2/* /var/lib/glusterd/ss_brick'
    boots $i
done
settle 1 2 3
save 3 "$E2E_DISK/foreign.db"
head -c 8192 "$copy" >"$E2E_DISK/short.db"
must_not "short.db is damaged" cluster snapshot restore "$E2E_DISK/short.db" --yes
must_not "former host name" cluster snapshot restore "$E2E_DISK/foreign.db" --yes
exits 3 "becomes node h1" cli_on 1 cluster snapshot restore "$copy" --dry-run

say "the first node restores the store"
must cluster snapshot restore "$copy" --yes
shows 'any(.object == "peer/h1" and .state == "done")' job list
prints "already restored" cli_on 1 cluster snapshot restore "$copy" --yes
refused "peer replace h2 h2" cli_on 2 cluster snapshot restore "$copy" --yes
must_not "belongs to cluster" cluster snapshot restore "$E2E_DISK/foreign.db" --yes
no_output on 1 find /var/lib/gd2/store -name 'import-*' || fail "a copy of the snapshot is left"

say "the other nodes return"
for i in 2 3; do must peer replace h$i h$i --code "$(cli_on $i peer pair -o json | jq -r .code)" --yes; done
settle
shows '.exchange == null' cluster ca show
equal "the nodes and volumes" "$before" "$(ids)"
for volume in sized gv0; do mounted $volume 'grep kept /run/mnt/file'; done
mounted gluster_shared_storage 'echo new >/run/mnt/file'
