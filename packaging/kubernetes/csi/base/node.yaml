apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: gd2-csi-node
  namespace: gd2-csi
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: gd2-csi-node
  template:
    metadata:
      labels:
        app.kubernetes.io/name: gd2-csi-node
    spec:
      priorityClassName: system-node-critical
      nodeSelector:
        kubernetes.io/os: linux
      tolerations:
        - operator: Exists
      # GlusterFS clients outlive this pod, so they must not be in its PID or network namespace.
      hostPID: true
      hostNetwork: true
      dnsPolicy: ClusterFirstWithHostNet
      automountServiceAccountToken: false
      # Kubernetes would set variables that look like gd2's settings.
      enableServiceLinks: false
      # Only root may use the driver's socket.
      securityContext:
        runAsUser: 0
      containers:
        - name: gd2-csi
          image: gd2-csi
          imagePullPolicy: IfNotPresent
          args:
            - --set=services=node
          env:
            - name: GD2_NODE_ID
              valueFrom:
                fieldRef: { fieldPath: spec.nodeName }
          envFrom:
            - configMapRef: { name: gd2-csi-node }
          securityContext:
            privileged: true
          resources:
            requests: { cpu: 10m, memory: 64Mi }
          volumeMounts:
            - { name: socket, mountPath: /csi }
            # These two must have the same path as on the host.
            - { name: pods, mountPath: /var/lib/kubelet/pods, mountPropagation: Bidirectional }
            - { name: state, mountPath: /var/lib/gd2-csi, mountPropagation: Bidirectional }
        - name: gd2-links
          image: gd2-csi
          imagePullPolicy: IfNotPresent
          command: [/usr/lib/gd2-csi/gd2-links]
          securityContext:
            # AppArmor and SELinux deny other containers access to the clients, which are privileged.
            privileged: true
            readOnlyRootFilesystem: true
          resources:
            requests: { cpu: 10m, memory: 16Mi }
        - name: registrar
          image: registry.k8s.io/sig-storage/csi-node-driver-registrar:v2.17.0
          args:
            - --csi-address=/csi/csi.sock
            - --kubelet-registration-path=/var/lib/kubelet/plugins/csi.gd2.gluster.org/csi.sock
            - --timeout=30s
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          resources:
            requests: { cpu: 10m, memory: 16Mi }
          volumeMounts:
            - { name: socket, mountPath: /csi }
            - { name: registration, mountPath: /registration }
      volumes:
        - { name: socket, hostPath: { path: /var/lib/kubelet/plugins/csi.gd2.gluster.org, type: DirectoryOrCreate } }
        - { name: registration, hostPath: { path: /var/lib/kubelet/plugins_registry, type: Directory } }
        - { name: pods, hostPath: { path: /var/lib/kubelet/pods, type: Directory } }
        - { name: state, hostPath: { path: /var/lib/gd2-csi, type: DirectoryOrCreate } }
