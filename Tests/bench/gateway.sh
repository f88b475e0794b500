# A gateway is within 10 % of the throughput of a Ganesha that is set up by hand, and idles at 1 % of a core.
# A power failure stalls Linux's NFS and SMB clients for at most 10 s.
# Run it on an idle machine, with Tests/hosts/run; `make bench` does. ROUNDS and MIB set the number and size of the transfers.
. Tests/hosts/library
. Tests/hosts/gateways
. Tests/hosts/kernel/library
gateway_cluster
gd2 gateway create office --address "$VIP/24" --nodes h1,h2,h3
gd2 export create gv0 --gateway office --nfs --clients "$NET.0/24"
gd2 export create gv0/projects --gateway office --smb
gd2 smb-user create ann <<<secret
all_ready

# The same node serves a second volume, which has GlusterFS's default options.
HOST=$(active)
own=$NET.${HOST#h}
gd2 volume create plain replica 3 h{1,2,3}:/data/disk/plain force
gd2 volume start plain
cat >"$LABDIR/$HOST/data/ganesha.conf" <<CONF
NFS_CORE_PARAM { Bind_Addr = $own; Protocols = 4; Enable_NLM = false; Enable_RQUOTA = false;
    Plugins_Dir = /usr/lib/gd2/ganesha; Allow_Set_Io_Flusher_Fail = true; }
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

# HOST UNIT...: prints the percentage of a core that the units use. The bricks' work for them is not included.
idle_load() {
    local files before
    mapfile -t files < <(on "$1" systemctl show -P ControlGroup "${@:2}" | sed -n "s|^/.*|$CGROUPS/$1&/cpu.stat|p")
    used() { awk '$1 == "usage_usec" { sum += $2 } END { printf "%.0f", sum; exit !sum }' "${files[@]}" </dev/null || fail "cannot read the CPU time"; }
    before=$(used)
    sleep 30
    awk -v used=$(($(used) - before)) 'BEGIN { printf "%.2f", 100 * used / 30e6 }'
}
missed=0
hand=$(idle_load "$HOST" by-hand)
for host in $NODES; do
    awk -v state="$(state "$host")" -v gateway="$(idle_load "$host" 'gluster-gateway*@office.service')" -v hand="$hand" 'BEGIN {
        printf "idle, %s: gateway %s %% of a core (goal 1 %%), Ganesha by hand %s %%\n", state, gateway, hand
        exit gateway > 1 }' || missed=1
done

measure() { client throughput "$2" "$3" file "${MIB:-128}" >>"$LABDIR/$1" || fail "cannot measure $1"; }
for round in $(seq "${ROUNDS:-15}"); do
    [ $((round % 2)) = 0 ] || measure gateway "$VIP" gv0
    measure by-hand "$own" plain
    [ $((round % 2)) = 1 ] || measure gateway "$VIP" gv0
done
on "$HOST" systemctl kill -s KILL by-hand
median() { cut -d ' ' -f "$2" "$LABDIR/$1" | sort -n | awk '{ all[NR] = $1 } END { print all[int((NR + 1) / 2)] }'; }
for column in 1:write 2:read; do
    awk -v kind="${column#*:}" -v gateway="$(median gateway "${column%:*}")" -v hand="$(median by-hand "${column%:*}")" 'BEGIN {
        printf "%s: gateway %s MiB/s, by hand %s MiB/s (%.0f %%)\n", kind, gateway, hand, 100 * gateway / hand
        exit gateway < 0.9 * hand }' || missed=1
done

HOST=h1
kernel_start; mount_nfs nfs gv0; mount_smb smb projects
for units in '' gd2-etcd; do
    all_ready; old=$(active)
    [ -z "$units" ] || for host in $NODES; do on "$host" systemctl stop "$units"; done
    for name in nfs smb; do locker_start $name append "/run/$name/load$units" 0.05; done
    power_off "$old"
    lockers_progress nfs smb; lockers_stop nfs smb
    for name in nfs smb; do
        longest_write $name | awk -v title="power failure${units:+ without $units}: the ${name^^} writer" '
            { printf "%s stalls for %s s (goal 10 s)\n", title, $1; late = $1 > 10 } END { exit late || NR != 1 }' || missed=1
    done
    [ -n "$units" ] || { power_on "$old"; healed; }
done
[ $missed = 0 ] || { echo "FAILED: a goal was missed"; exit 1; }
