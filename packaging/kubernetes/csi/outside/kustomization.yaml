# gd2-csi for a gd2 outside this cluster (docs/operators/kubernetes.md).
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
      # Your gd2 nodes, by the names in their certificates.
      - GD2_ENDPOINTS=https://h1:24007,https://h2:24007,https://h3:24007
  - name: gd2-csi-node
    literals:
      # The servers for existing volumes that name none.
      - GD2_SERVERS=h1,h2,h3
secretGenerator:
  - name: gd2-csi
    files: [token, ca.crt]
