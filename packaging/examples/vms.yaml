# yaml-language-server: $schema=/usr/share/glustercli/cluster.schema.json
# VM storage: three replicas on SSDs, with a separate network between the nodes.
nodes:
  h1:
    devices: &disks
      /dev/nvme1n1: {tags: [ssd]}
  h2: {devices: *disks, ssh: root@h2}
  h3: {devices: *disks, ssh: root@h3}
networks:
  back: {subnets: [10.0.2.0/24]}
volumes:
  images:
    size: 2T
    tags: [ssd]
    clients: [10.0.1.0/24] # the hypervisors
    groups: [virt]
    snapshots:
      nightly: {every: 1d, at: "03:00", time-zone: Europe/Berlin, keep: 7}
notifications:
  email:
    server: smtp://mail.example.net
    from: gluster@example.net
    to: [ops@example.net]
repair: {after: 1h}
