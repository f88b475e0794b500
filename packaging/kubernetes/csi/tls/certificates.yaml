# The image's GlusterFS reads its certificates from /usr/lib/ssl, and secure-access from /var/lib/glusterd.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gd2-csi-controller
  namespace: gd2-csi
spec:
  template:
    spec:
      containers:
        - name: gd2-csi
          volumeMounts:
            - { name: tls, mountPath: /usr/lib/ssl, readOnly: true }
            - { name: tls, mountPath: /var/lib/glusterd, readOnly: true }
      volumes:
        - { name: tls, secret: { secretName: gd2-csi-tls, defaultMode: 0400 } }
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: gd2-csi-node
  namespace: gd2-csi
spec:
  template:
    spec:
      # Clients outlive this pod and its secret volume, and read the certificates again when they reconnect. They
      # therefore use a copy on the host, which the next pod renews.
      initContainers:
        - name: certificates
          image: gd2-csi
          imagePullPolicy: IfNotPresent
          command:
            - sh
            - -ec
            - mkdir -p /host/new; cp -f /secret/glusterfs.* /host/new/; mv -f /host/new/* /host/
          securityContext:
            # SELinux denies other containers access to the host's directories.
            privileged: true
          volumeMounts:
            - { name: tls, mountPath: /secret, readOnly: true }
            - { name: host-tls, mountPath: /host }
      containers:
        - name: gd2-csi
          volumeMounts:
            - { name: host-tls, mountPath: /usr/lib/ssl, readOnly: true }
            - { name: tls, mountPath: /var/lib/glusterd, readOnly: true }
      volumes:
        - { name: tls, secret: { secretName: gd2-csi-tls, defaultMode: 0400 } }
        - { name: host-tls, hostPath: { path: /var/lib/gd2-csi/tls, type: DirectoryOrCreate } }
