# Runs gd2 on each node with the label gd2.gluster.org/storage=true (docs/operators/kubernetes.md).
apiVersion: v1
kind: Namespace
metadata:
  name: gd2
  labels:
    pod-security.kubernetes.io/enforce: privileged
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: gd2
  namespace: gd2
data:
  gd2-store.toml: |
    # For an external etcd, with its certificates in the secret gd2-etcd:
    # etcd-endpoints = ["https://10.0.0.5:2379", "https://10.0.0.6:2379", "https://10.0.0.7:2379"]
    # etcd-ca = "/etc/gd2/ca.crt"
    # etcd-certificate = "/etc/gd2/tls.crt"
    # etcd-key = "/etc/gd2/tls.key"
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: gd2
  namespace: gd2
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: gd2
  # Deleting a pod stops its bricks. Replace pods one at a time, and wait for the heal to finish after each.
  updateStrategy:
    type: OnDelete
  template:
    metadata:
      labels:
        app.kubernetes.io/name: gd2
    spec:
      nodeSelector:
        gd2.gluster.org/storage: "true"
      # The kubelets are the clients, and must reach bricks regardless of the state of the pod network.
      hostNetwork: true
      dnsPolicy: ClusterFirstWithHostNet
      automountServiceAccountToken: false
      # Kubernetes would set variables such as GD2_PORT, which look like gd2's settings.
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      containers:
        - name: gd2
          # Build this image from packaging/container and push it to your registry.
          image: gd2
          imagePullPolicy: IfNotPresent
          securityContext:
            privileged: true
          env:
            - name: NODE_ADDRESS
              valueFrom:
                fieldRef:
                  fieldPath: status.hostIP
          ports:
            - { name: gluster, containerPort: 24007 }
            - { name: nodes, containerPort: 24008 }
          # /ready still succeeds without quorum, so clients can mount through the Service.
          # There is no liveness probe, because restarting the pod would stop its bricks.
          readinessProbe:
            httpGet: { path: /ready, port: gluster }
            timeoutSeconds: 5
          resources:
            requests: { cpu: 100m, memory: 512Mi }
          volumeMounts:
            - { name: settings, mountPath: /etc/gd2, readOnly: true }
            - { name: state, mountPath: /var/lib/gd2 }
            - { name: glusterd, mountPath: /var/lib/glusterd }
            - { name: logs, mountPath: /var/log/glusterfs }
            - { name: folders, mountPath: /srv/gd2, mountPropagation: HostToContainer }
            - { name: dev, mountPath: /dev }
            - { name: modules, mountPath: /lib/modules, readOnly: true }
      volumes:
        - name: settings
          projected:
            defaultMode: 0400
            sources:
              - configMap: { name: gd2 }
              - secret: { name: gd2-etcd, optional: true }
              # The HTTPS certificate for gd2.gd2.svc, which gd2-csi verifies.
              - secret:
                  name: gd2-https
                  optional: true
                  items:
                    - { key: tls.crt, path: https.crt }
                    - { key: tls.key, path: https.key }
        - { name: state, hostPath: { path: /var/lib/gd2, type: DirectoryOrCreate } }
        - { name: glusterd, hostPath: { path: /var/lib/glusterd, type: DirectoryOrCreate } }
        - { name: logs, hostPath: { path: /var/log/glusterfs, type: DirectoryOrCreate } }
        - { name: folders, hostPath: { path: /srv/gd2, type: DirectoryOrCreate } }
        - { name: dev, hostPath: { path: /dev } }
        - { name: modules, hostPath: { path: /lib/modules } }
---
# The REST API, for the CSI driver.
apiVersion: v1
kind: Service
metadata:
  name: gd2
  namespace: gd2
spec:
  selector:
    app.kubernetes.io/name: gd2
  ports:
    - { name: gluster, port: 24007, targetPort: gluster }
