# The rules for the controller's sidecars. gd2-csi itself and the node pods do not use the Kubernetes API.
# They are a subset of deploy/kubernetes/rbac.yaml in external-provisioner 6.3 and external-resizer 2.2: the driver has
# no topology and no attachments, and reads no secrets through the API.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: gd2-csi-controller
  namespace: gd2-csi
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: gd2-csi-controller
rules:
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [get, list, watch, create, patch, delete]
  # The provisioner updates a claim to protect it while it is cloned.
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, watch, update]
  - apiGroups: [""]
    resources: [persistentvolumeclaims/status]
    verbs: [patch]
  - apiGroups: [""]
    resources: [events]
    verbs: [create, patch]
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [get, list, watch]
  # The provisioner watches snapshots whenever their API exists, and protects them while they are restored.
  - apiGroups: [snapshot.storage.k8s.io]
    resources: [volumesnapshots]
    verbs: [get, list, watch, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: gd2-csi-controller
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: gd2-csi-controller }
subjects:
  - { kind: ServiceAccount, name: gd2-csi-controller, namespace: gd2-csi }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: leader-election
  namespace: gd2-csi
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, create, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: leader-election
  namespace: gd2-csi
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: leader-election }
subjects:
  - { kind: ServiceAccount, name: gd2-csi-controller, namespace: gd2-csi }
