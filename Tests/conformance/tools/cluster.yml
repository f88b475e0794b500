# Forms the cluster and creates gv0, which the other tools read. A second run must change nothing.
- hosts: localhost
  gather_facts: false
  tasks:
    - gluster.gluster.gluster_peer:
        nodes: [h1, h2, h3]
    - gluster.gluster.gluster_volume:
        name: gv0
        state: present
        cluster: [h1, h2, h3]
        bricks: /run/bricks/gv0
        replicas: 3
        force: true
        options: {performance.cache-size: 64MB, network.remote-dio: enable}
        directory: /
        quota: 20.0MB
    - gluster.gluster.gluster_heal_info:
        name: gv0
      register: heal
      until: heal.glusterfs.heal_info | map(attribute='no_of_entries') | list == ['0', '0', '0']
      retries: 10
      delay: 2
