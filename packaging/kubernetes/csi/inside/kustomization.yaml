# gd2-csi for the gd2 that ../../gd2.yaml runs in this cluster (docs/operators/kubernetes.md).
# Put the files token and ca.crt into this directory before you apply it.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: gd2-csi
resources:
  - ../base
components:
  # Remove this line if the cluster has no snapshot controller.
  - ../snapshots
  # Uncomment this line if the network or the volumes use TLS.
  # - ../tls
images:
  # Build this image from packaging/container and push it to your registry.
  - { name: gd2-csi, newName: gd2-csi, newTag: latest }
configMapGenerator:
  - name: gd2-csi-controller
    literals:
      # The certificate in the secret gd2-https must have this name.
      - GD2_ENDPOINTS=https://gd2.gd2.svc:24007
  - name: gd2-csi-node
    literals:
      # The servers for existing volumes that name none.
      - GD2_SERVERS=gd2.gd2.svc
secretGenerator:
  - name: gd2-csi
    files: [token, ca.crt]
