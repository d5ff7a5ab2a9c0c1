# The node gpu-1 has the taint gpu=true:NoSchedule. The toleration lets the pod in, the selector brings it there.
apiVersion: apps/v1
kind: Deployment
metadata: {name: faces}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector: {matchLabels: {app: faces}}
  template:
    metadata: {labels: {app: faces}}
    spec:
      nodeSelector: {pool: gpu}
      tolerations: [{key: gpu, operator: Equal, value: "true", effect: NoSchedule}]
      containers:
      - name: faces
        image: registry.example/faces:2
        ports: [{containerPort: 8080}]
        resources: {limits: {example.com/gpu: 1}}
---
apiVersion: v1
kind: Service
metadata: {name: faces}
spec: {selector: {app: faces}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: faces}
spec:
  rules:
  - host: photos.example
    http:
      paths:
      - {path: /faces, pathType: Prefix, backend: {service: {name: faces, port: {number: 80}}}}
