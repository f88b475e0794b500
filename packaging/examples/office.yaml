# yaml-language-server: $schema=/usr/share/glustercli/cluster.schema.json
# An office file server: NFS and SMB on one floating address, with snapshots and backups.
nodes:
  h1: {devices: [/dev/sdb]}
  h2: {devices: [/dev/sdb], ssh: root@h2}
  h3: {devices: [/dev/sdb], ssh: root@h3}
backup-targets:
  offsite:
    url: s3:https://s3.example.net/office
    credentials-file: offsite.credentials
volumes:
  office:
    size: 500G
    snapshots:
      hourly: {every: 1h, keep: 24}
    backups:
      offsite: {every: 1d, at: "02:00", keep: {daily: 7, monthly: 12}}
gateways:
  files: {address: 192.168.7.50/24}
smb-users:
  ann: {password-file: ann.password}
exports:
  office:
    volume: office
    gateway: files
    nfs: true
    smb: true
    clients: [192.168.7.0/24]
repair: {after: 30m}
