apiVersion: v1
kind: Namespace
metadata:
  name: gd2-csi
  labels:
    pod-security.kubernetes.io/enforce: privileged
---
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata:
  name: csi.gd2.gluster.org
spec:
  attachRequired: false
  # The default policy ignores fsGroup for ReadWriteMany claims.
  fsGroupPolicy: File
