# The tutorial works as written, with Linux's NFS client, and prints what the page shows. The README has the same cluster.
# Tests/soak/repository.sh defines prepare_machines, to start from other hosts.
# Needs up to 2400 s.
. Tests/hosts/library
. Tests/hosts/manual
. Tests/hosts/kernel/library
CLIENT=kernel PAGE=docs/operators/tutorial.md

cluster_file() { awk '/^```/ { inside = /yaml/; next } inside' "$1"; }
alike "$(cluster_file $PAGE)" "$(cluster_file README.md)" || fail "the README and the tutorial have different cluster files"

allow_ssh() {
    local host
    check "no SSH key" 'mkdir -p /root/.ssh && mount -t tmpfs -o mode=700 ssh /root/.ssh && ssh-keygen -q -t ed25519 -N "" -f /root/.ssh/id_ed25519'
    for host in h2 h3; do
        on h1 cat /root/.ssh/id_ed25519.pub >"$LABDIR/$host/data/authorized_keys" || fail "cannot copy the key"
        HOST=$host check sshd 'mkdir -p /run/sshd && ssh-keygen -q -t ed25519 -N "" -f /run/sshd/key &&
            systemd-run -q /usr/sbin/sshd -D -f /dev/null -h /run/sshd/key -o AuthorizedKeysFile=/data/authorized_keys -o StrictModes=no -o SetEnv=HOME=/run'
        await "cannot log in to $host" "ssh -n -o BatchMode=yes -o StrictHostKeyChecking=accept-new root@$host true"
    done
}

! declare -F prepare_machines >/dev/null || prepare_machines
empty_machines 20G
allow_ssh
kernel_start
substituted "$(cluster_file $PAGE)" >"$LABDIR/h1/data/cluster.yaml"

mapfile -t headings < <(sed -n 's/^## //p' $PAGE)
for heading in "${headings[@]}"; do
    case $heading in
    'What you need' | 'Next steps') continue ;;
    'Prepare a failure') follow ../../README.md 'A cluster from one file'; hasten_heals; all_ready ;;
    'Pull the plug') equal "the active node" h3 "$(active)"; power_off h3 ;;
    'Bring the node back') power_on h3 ;;
    esac
    follow tutorial.md "$heading"
done

say "h3 has the restored file, and the write that it missed"
HOST=h3 prints hello run 'find /data/disk -name "notes.txt.restored-*" -exec cat {} +'
HOST=h3 prints after run 'find /data/disk -name log.txt -exec cat {} +'
samples_match
