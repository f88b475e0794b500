# Injects every node fault into each daemon: failed disks, damaged files, ports in use and missing programs.
FAULTS="port_in_use missing_etcd missing_glusterfsd"
for name in pmap brickd rest; do FAULTS+=" damaged_views:$name:cut:bent:empty:folder read_only_disk:$name"; done
FAULTS+=" full_disk:pmap full_disk:brickd read_only_store full_store_disk damaged_identity unreadable_identity lost_identity
    damaged_role lost_key data_put_back lost_data empty_store idle_connections"
. Tests/e2e/broken-node.sh
