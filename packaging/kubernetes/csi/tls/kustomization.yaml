# Gives the GlusterFS clients a certificate (docs/operators/kubernetes.md).
# Put the files from glustercli certificate create into this directory.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
secretGenerator:
  - name: gd2-csi-tls
    namespace: gd2-csi
    files: [glusterfs.pem, glusterfs.key, glusterfs.ca]
    # Remove this line if only volumes use TLS (client.ssl), and port 24007 does not.
    literals: [secure-access=]
patches:
  - path: certificates.yaml
