# gd2-csi without its settings and credentials. Apply ../inside or ../outside (docs/operators/kubernetes.md).
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - driver.yaml
  - rbac.yaml
  - controller.yaml
  - node.yaml
  - storage-classes.yaml
