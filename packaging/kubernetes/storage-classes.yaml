# For the CSI drivers of GlusterD2 (docs/operators/kubernetes.md).
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: gluster
provisioner: org.gluster.glusterfs
parameters:
  replicas: "3"
  # lvm takes disks; loop takes folders, and has no snapshots.
  brickType: lvm
---
# XFS for one node at a time.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: gluster-block
provisioner: org.gluster.glustervirtblock
parameters:
  replicas: "3"
