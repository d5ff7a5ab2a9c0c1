stage: address
about: The shop runs as one Pod, `web`, which has no Deployment. The Service `web` sends the visitors to it.
prepare:
- kubectl run web --image=photo-shop:1.0 --labels=app=web
- kubectl wait --for=condition=Ready pod/web --timeout=2m
cluster: {nodes: 3}
panels: [Cluster+labels+basics, Owners+basics]
