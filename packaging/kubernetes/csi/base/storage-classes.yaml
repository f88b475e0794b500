# Each claim is a volume by size.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: gd2-volume
provisioner: csi.gd2.gluster.org
allowVolumeExpansion: true
---
# Each claim is a directory with a quota in the volume k8s-pool, which you create.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: gd2-directory
provisioner: csi.gd2.gluster.org
allowVolumeExpansion: true
parameters:
  pool: k8s-pool
