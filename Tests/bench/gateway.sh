# A gateway is within 10 % of the throughput of a Ganesha that is set up by hand, and responds within 10 s of a power failure.
# Run it on an idle machine, with Tests/hosts/run; `make bench` does. ROUNDS and MIB set the number and size of the transfers.
. Tests/hosts/library
. Tests/hosts/gateways
gateway_cluster
gd2 gateway create office --address "$VIP/24" --nodes h1,h2,h3
gd2 export create gv0 --gateway office --nfs --clients "$NET.4"
gd2 export create gv0/projects --gateway office --smb
echo "$PASSWORD" | gd2 smb-user create ann || exit 1
all_ready

# The same node serves a second volume, which has GlusterFS's default options.
HOST=$(active)
own=$NET.${HOST#h}
gd2 volume create plain replica 3 h{1,2,3}:/data/disk/plain force
gd2 volume start plain
cat >"$LABDIR/$HOST/data/ganesha.conf" <<CONF
NFS_CORE_PARAM { Bind_Addr = $own; Protocols = 4; Enable_NLM = false; Enable_RQUOTA = false; }
NFSv4 { Graceless = true; }
EXPORT {
    Export_Id = 1; Path = /plain; Pseudo = /plain; Access_Type = RW; Squash = No_Root_Squash; SecType = sys;
    FSAL { Name = GLUSTER; Hostname = localhost; Volume = plain; }
}
CONF
check ganesha 'systemd-run -q --unit by-hand ganesha.nfsd -F -f /data/ganesha.conf -L /data/ganesha.log -p /run/by-hand.pid'
for place in "$own/plain" "$VIP/gv0"; do
    wait_for 30 on h4 nfs-cp /etc/hostname "nfs://$place/file?version=4" || fail "cannot write to $place"
done
measure() { client throughput "$2" "$3" file "${MIB:-128}" >>"$LABDIR/$1" || fail "cannot measure $1"; }
for round in $(seq "${ROUNDS:-15}"); do
    [ $((round % 2)) = 0 ] || measure gateway "$VIP" gv0
    measure by-hand "$own" plain
    [ $((round % 2)) = 1 ] || measure gateway "$VIP" gv0
done
on "$HOST" systemctl kill -s KILL by-hand
missed=0
median() { cut -d ' ' -f "$2" "$LABDIR/$1" | sort -n | awk '{ all[NR] = $1 } END { print all[int((NR + 1) / 2)] }'; }
for column in 1:write 2:read; do
    awk -v kind="${column#*:}" -v gateway="$(median gateway "${column%:*}")" -v hand="$(median by-hand "${column%:*}")" 'BEGIN {
        printf "%s: gateway %s MiB/s, by hand %s MiB/s (%.0f %%)\n", kind, gateway, hand, 100 * gateway / hand
        exit gateway < 0.9 * hand }' || missed=1
done

HOST=h1
for units in '' gd2-etcd; do
    all_ready; old=$(active)
    [ -z "$units" ] || for host in $NODES; do on "$host" systemctl stop "$units"; done
    client_start load.nfs write-nfs "$VIP" gv0 "load$units"; client_start load.smb write-smb "$VIP" projects load
    wait_for 60 test -s "$DATA/load.nfs" -a -s "$DATA/load.smb" || fail "no writes"
    since=$(date +%s.%N)
    power_off "$old"
    client answers "$VIP" gv0 projects "$since" | awk -v without="${units:+ without $units}" '
        { printf "failover%s: %s responds after %s s\n", without, $1, $2; late += $2 > 10 } END { exit late || NR != 2 }' || missed=1
    on h4 systemctl stop 'client-*'
    [ -n "$units" ] || { power_on "$old"; healed; }
done
[ $missed = 0 ] || { echo "FAILED: a goal was missed"; exit 1; }
