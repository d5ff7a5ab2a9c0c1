stage: no-address
about: The Deployment `web` runs two Pods of the shop, and the Pod `client` can send requests. There is no Service.
prepare:
- kubectl run client --image=curlimages/curl:8.11.1 -- sleep infinity
- kubectl rollout status deployment/web
cluster: {nodes: 2}
panels: [Cluster+labels+ports+basics]
