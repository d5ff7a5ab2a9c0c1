about: The Deployment `preview` runs two Pods of the shop, and has a Service.
prepare:
- kubectl create deployment preview --image=photo-shop:1.0 --replicas=2
- kubectl rollout status deployment/preview
- kubectl expose deployment preview --port=80 --target-port=8080
- sleep 20
url: http://preview
panels: [Owners, Cluster]
cluster: {nodes: 2}
