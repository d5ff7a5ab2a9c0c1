apiVersion: apps/v1
kind: Deployment
metadata: {name: $(catalog)}
spec:
  replicas: $(replicas)
  selector: {matchLabels: {app: $(catalog)}}
  template:
    metadata: {labels: {app: $(catalog)}}
    spec:
      containers:
      - name: nginx
        image: nginx:1.27
        readinessProbe: {httpGet: {path: /, port: 80}}
        volumeMounts: [{name: page, mountPath: /usr/share/nginx/html}]
      volumes: [{name: page, configMap: {name: $(page.name)}}]
---
apiVersion: v1
kind: Service
metadata: {name: $(catalog)}
spec:
  selector: {app: $(catalog)}
  ports: [{port: 80, targetPort: 80}]
