# Albums are private: only the front page's pods may fetch them.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: albums}
spec:
  podSelector: {matchLabels: {app: albums}}
  policyTypes: [Ingress]
  ingress:
  - from: [{podSelector: {matchLabels: {app: web}}}]
    ports: [{port: 8080}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: albums}
spec:
  replicas: 2
  selector: {matchLabels: {app: albums}}
  template:
    metadata: {labels: {app: albums}}
    spec: {containers: [{name: albums, image: "registry.example/albums:3", ports: [{containerPort: 8080}]}]}
---
apiVersion: v1
kind: Service
metadata: {name: albums}
spec: {selector: {app: albums}, ports: [{port: 80, targetPort: 8080}]}
