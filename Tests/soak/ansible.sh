# A playbook that uses Ansible's GlusterFS modules has the same results with gd2 as with glusterd, and is idempotent.
# The modules call the gluster command.
command -v ansible-playbook >/dev/null || { echo "FAILED: needs the package ansible, which make setup-all installs"; exit 1; }
ansible-galaxy collection list gluster.gluster 2>/dev/null | grep -q "^gluster.gluster " ||
    { echo "needs the Ansible collection gluster.gluster, which Debian 13 does not package"; exit 77; }
. Tests/e2e/nodes.sh
. Tests/e2e/beside-glusterd
plays=$(cat <<'PLAYS'
cat >/run/volumes.yml <<'YAML'
- hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: peers
      gluster.gluster.gluster_peer: {state: present, nodes: ["10.9.0.1"]}
    - name: create
      gluster.gluster.gluster_volume:
        state: present
        name: gv0
        bricks: /run/bricks/g1,/run/bricks/g2,/run/bricks/g3
        replicas: 3
        cluster: ["10.9.0.1"]
        force: true
        start_on_create: true
    - name: options
      gluster.gluster.gluster_volume:
        state: present
        name: gv0
        bricks: /run/bricks/g1,/run/bricks/g2,/run/bricks/g3
        replicas: 3
        cluster: ["10.9.0.1"]
        force: true
        options: {performance.cache-size: 256MB, cluster.quorum-type: auto, network.remote-dio: enable}
    - name: heal info
      gluster.gluster.gluster_heal_info: {name: gv0, status_filter: self-heal}
      register: heal
    - debug: {var: heal.glusterfs}
    - name: add brick
      gluster.gluster.gluster_volume:
        state: present
        name: gv1
        bricks: "{{ item }}"
        cluster: ["10.9.0.1"]
        force: true
        rebalance: "{{ ',' in item }}"
        start_on_create: true
      loop: ["/run/bricks/d1", "/run/bricks/d1,/run/bricks/d2"]
    - name: rebalance info
      gluster.gluster.gluster_heal_info: {name: gv1, status_filter: rebalance}
      register: rebalance
    - debug: {var: rebalance.glusterfs}
YAML
cat >/run/end.yml <<'YAML'
- hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - gluster.gluster.gluster_volume: {state: stopped, name: gv0}
    - gluster.gluster.gluster_volume: {state: absent, name: gv0}
    - gluster.gluster.gluster_volume: {state: absent, name: gv1}
YAML
export HOME=/run ANSIBLE_LOCAL_TEMP=/run/local ANSIBLE_REMOTE_TEMP=/run/remote ANSIBLE_LOCALHOST_WARNING=false LC_ALL=C.UTF-8
for play in volumes volumes end; do ansible-playbook -i localhost, /run/$play.yml; done
PLAYS
)
both "$plays"
same() { sed -E -e 's/[0-9]+:[0-9]+:[0-9]+/TIME/' -e 's/ +$//'; }
[ "$(grep -c "failed=0" "$E2E_DISK/theirs")" = 3 ] || { cat "$E2E_DISK/theirs"; fail "a play fails with glusterd"; }
diff <(same <"$E2E_DISK/theirs") <(same <"$E2E_DISK/ours") || fail "Ansible sees a difference"
grep "changed=" "$E2E_DISK/ours"
