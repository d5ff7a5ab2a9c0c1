stage: front-page
about: The Deployment `web` has had three revisions. The second one broke the gallery, and the third changed the title.
prepare:
- kubectl rollout status deployment/web
- kubectl set image deployment/web photo-shop=photo-shop:2.1
- kubectl rollout status deployment/web
- kubectl set env deployment/web SHOP_TITLE=Prints
- kubectl rollout status deployment/web
- sleep 10
cluster: {nodes: 2}
panels: [Metadata+revisions, Cluster]
