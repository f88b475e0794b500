# The volfiles of bricks, clients and self-heal daemons, and the names of the options, match those of the installed glusterd.
. Tests/e2e/nodes.sh
. Tests/e2e/beside-glusterd
export OP_VERSION; OP_VERSION=$(op_version)

describe() {
    local name id
    g() { gluster --mode=script volume "$@" >/run/said 2>&1 || { echo "gluster volume $*: $(cat /run/said)"; exit; }; }
    g create one "$H:$B/one1" force
    g create spread "$H:$B"/spread{1,2} force
    g create copies replica 3 "$H:$B"/copies{1..6} force
    g create arb replica 3 arbiter 1 "$H:$B"/arb{1..3} force
    g create ec disperse 3 redundancy 1 "$H:$B"/ec{1..3} force
    g set copies features.shard on features.worm on server.manage-gids on
    [ "$OP_VERSION" -lt 110000 ] ||
        g set spread feature.simple-quota-pass-through off feature.simple-quota.use-backend on cluster.rmdir-optimize off
    for name in one spread copies arb ec; do
        g start $name
        for id in $name "$name.$H.run-bricks-${name}1" shd/$name; do
            [[ $id != shd/one && $id != shd/spread ]] || continue
            # The order of the options has no meaning. glusterd 11 omits the default of send-gids.
            python3 Tests/e2e/getspec.py "$id" "$OP_VERSION" | sed -E 's/[0-9a-f]{8}-[0-9a-f-]{27}/UUID/g' |
                awk -v id="$id" '$1 == "volume" { xlator = $2 } NF > 1 && !/send-gids true|shared-brick-count/ { $1 = $1; print id, xlator, $0 }' | sort
        done
    done
    gluster volume get one all | awk '/simple-quota|rmdir-optimize|readdir-failover|compression\.(min-size|compression-level)/ { print $1, $2 }' | sort
    # Only gd2 lists the excluded options, except that glusterd 10 also sets nfs.disable.
    gluster volume get one all | awk '$1 !~ /\/|auth.networks|auth.default-allow|server-quorum-action|localtime-logging|nfs.disable/ { print $1 }' | sort -u
    gluster --version | head -n 1
}

with_defaults
both "$(declare -f describe); describe"
# gd2 differs on purpose in this option.
equal "volfiles without an optimistic changelog" 2 "$(grep -c 'ec-disperse-0 option optimistic-change-log off$' "$E2E_DISK/ours")"
sed -i '/option optimistic-change-log off$/d' "$E2E_DISK/ours"
[ "$(grep -c 'type storage/posix' "$E2E_DISK/theirs")" = 5 ] || fail "glusterd: $(tail "$E2E_DISK/theirs")"
diff "$E2E_DISK/theirs" "$E2E_DISK/ours" || fail "gd2 (>) differs from glusterd (<)"
say "$(wc -l <"$E2E_DISK/ours") lines match $(tail -n 1 "$E2E_DISK/theirs")"
