stage: gallery-on-volume
about: The shop has been installed on a new cluster. `albums` needs the claim `pictures`.
changes:
  standard.yaml: {ebs.csi.aws.com: pd.csi.storage.gke.io}
prepare: [kubectl rollout status deployment/web, sleep 60]
cluster: {nodes: 1}
panels: [Storage, Cluster]
