# yaml-language-server: $schema=/usr/share/glustercli/cluster.schema.json
# Container hosts: a pool for small claims, and a user for the Docker plugin.
# Afterwards, create the plugin's token: glustercli user token create docker
nodes:
  h1: {devices: [/dev/sdb]}
  h2: {devices: [/dev/sdb], ssh: root@h2}
  h3: {devices: [/dev/sdb], ssh: root@h3}
volumes:
  pool:
    size: 200G
    clients: [10.0.1.0/24] # the container hosts
    snapshots:
      daily: {every: 1d, keep: 7}
users:
  docker: {role: provisioner, volumes: [pool, docker-*]}
repair: {after: 30m}
