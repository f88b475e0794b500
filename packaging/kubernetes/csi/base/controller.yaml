apiVersion: apps/v1
kind: Deployment
metadata:
  name: gd2-csi-controller
  namespace: gd2-csi
spec:
  # Each sidecar elects its own leader, so two pods could work on the same claim at once. Keep one.
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app.kubernetes.io/name: gd2-csi-controller
  template:
    metadata:
      labels:
        app.kubernetes.io/name: gd2-csi-controller
    spec:
      serviceAccountName: gd2-csi-controller
      priorityClassName: system-cluster-critical
      nodeSelector:
        kubernetes.io/os: linux
      # Kubernetes would set variables that look like gd2's settings.
      enableServiceLinks: false
      # The pause container then reaps the GlusterFS clients, which run as daemons.
      shareProcessNamespace: true
      # Only root may use the driver's socket.
      securityContext:
        runAsUser: 0
      containers:
        - name: gd2-csi
          image: gd2-csi
          imagePullPolicy: IfNotPresent
          args:
            - --set=services=controller
            - --set=token-file=/credentials/token
            - --set=ca-file=/credentials/ca.crt
          envFrom:
            - configMapRef: { name: gd2-csi-controller }
          # The controller mounts volumes with FUSE, to create, copy and delete directories.
          securityContext:
            privileged: true
          resources:
            requests: { cpu: 10m, memory: 128Mi }
          volumeMounts:
            - { name: socket, mountPath: /csi }
            - { name: credentials, mountPath: /credentials, readOnly: true }
        - name: provisioner
          image: registry.k8s.io/sig-storage/csi-provisioner:v6.3.0
          args:
            - --csi-address=/csi/csi.sock
            - --leader-election
            - --timeout=120s
            # The default of 5 requests a second would limit how fast claims are provisioned.
            - --kube-api-qps=100
            - --kube-api-burst=200
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          resources:
            requests: { cpu: 10m, memory: 32Mi }
          volumeMounts:
            - { name: socket, mountPath: /csi }
        - name: resizer
          image: registry.k8s.io/sig-storage/csi-resizer:v2.2.0
          args:
            - --csi-address=/csi/csi.sock
            - --leader-election
            - --timeout=120s
            # Claims grow while they are in use, so the resizer does not need to watch pods.
            - --handle-volume-inuse-error=false
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          resources:
            requests: { cpu: 10m, memory: 32Mi }
          volumeMounts:
            - { name: socket, mountPath: /csi }
      volumes:
        - { name: socket, emptyDir: {} }
        - { name: credentials, secret: { secretName: gd2-csi, defaultMode: 0400 } }
