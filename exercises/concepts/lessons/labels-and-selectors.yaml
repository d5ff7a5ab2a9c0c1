stage: front-page
about: The Deployment `web` runs two Pods of the shop. The Pod `test` runs version 2.0, and the Pod `cache` runs a database.
prepare:
- kubectl run test --image=photo-shop:2.0 --labels=app=web,env=test
- kubectl run cache --image=redis:8.0 --labels=app=cache,env=prod
- sleep 20
cluster: {nodes: 2}
panels: [Cluster+labels+plain, Metadata+plain]
