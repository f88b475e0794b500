apiVersion: apps/v1
kind: Deployment
metadata:
  name: gd2-csi-controller
  namespace: gd2-csi
spec:
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: gd2-csi
    spec:
      containers:
        - name: snapshotter
          image: registry.k8s.io/sig-storage/csi-snapshotter:v8.6.0
          args:
            - --csi-address=/csi/csi.sock
            - --leader-election
            - --timeout=120s
            - --feature-gates=CSIVolumeGroupSnapshot=false
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          resources:
            requests: { cpu: 10m, memory: 32Mi }
          volumeMounts:
            - { name: socket, mountPath: /csi }
