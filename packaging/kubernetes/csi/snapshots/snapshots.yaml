apiVersion: snapshot.storage.k8s.io/v1
kind: VolumeSnapshotClass
metadata:
  name: gd2
driver: csi.gd2.gluster.org
deletionPolicy: Delete
---
# A subset of rbac-csi-snapshotter.yaml in external-snapshotter 8.6, without group snapshots.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: gd2-csi-snapshots
rules:
  - apiGroups: [snapshot.storage.k8s.io]
    resources: [volumesnapshotclasses]
    verbs: [get, list, watch]
  - apiGroups: [snapshot.storage.k8s.io]
    resources: [volumesnapshotcontents]
    verbs: [get, list, watch, update, patch]
  - apiGroups: [snapshot.storage.k8s.io]
    resources: [volumesnapshotcontents/status]
    verbs: [update, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: gd2-csi-snapshots
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: gd2-csi-snapshots }
subjects:
  - { kind: ServiceAccount, name: gd2-csi-controller, namespace: gd2-csi }
