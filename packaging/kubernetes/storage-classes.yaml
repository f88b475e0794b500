# Storage classes for gluster-csi-driver (docs/operators/kubernetes.md). The classes for gd2-csi are in csi/base.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: gluster
provisioner: org.gluster.glusterfs
parameters:
  replicas: "3"
  # lvm uses disks. loop uses directories and does not support snapshots.
  brickType: lvm
---
# An XFS file system that one node at a time can mount.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: gluster-block
provisioner: org.gluster.glustervirtblock
parameters:
  replicas: "3"
