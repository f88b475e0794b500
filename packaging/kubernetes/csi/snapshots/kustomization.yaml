# Adds snapshots. The cluster needs the CRDs and the snapshot controller of kubernetes-csi/external-snapshotter.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - snapshots.yaml
patches:
  - path: snapshotter.yaml
