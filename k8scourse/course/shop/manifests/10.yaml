# A distroless image: its user is a number, and its probe needs no shell.
apiVersion: apps/v1
kind: Deployment
metadata: {name: prints}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector: {matchLabels: {app: prints}}
  template:
    metadata: {labels: {app: prints}}
    spec:
      securityContext: {runAsNonRoot: true}
      containers:
      - name: prints
        image: registry.example/prints:4
        ports: [{containerPort: 8080}]
        readinessProbe: {httpGet: {port: 8080}}
---
apiVersion: v1
kind: Service
metadata: {name: prints}
spec: {selector: {app: prints}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: prints}
spec:
  rules:
  - host: photos.example
    http:
      paths:
      - {path: /prints, pathType: Prefix, backend: {service: {name: prints, port: {number: 80}}}}
