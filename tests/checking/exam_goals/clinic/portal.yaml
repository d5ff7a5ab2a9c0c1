apiVersion: v1
kind: ConfigMap
metadata: {name: pages}
data: {index.html: Open daily}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: portal}
spec:
  selector: {matchLabels: {app: portal}}
  template:
    metadata: {labels: {app: portal, tier: front}}
    spec:
      initContainers: [{name: prepare, image: "busybox:1.37", command: [sh, -c, "test -d /etc && echo ready"]}]
      containers:
      - name: nginx
        image: nginx:1.27
        ports: [{name: http, containerPort: 80}]
        env:
        - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: RECORDS, value: records}
        resources: {limits: {memory: $(memory)}}
        livenessProbe: {httpGet: {path: /, port: 80}}
        volumeMounts: [{name: pages, mountPath: /usr/share/nginx/html}]
      volumes: [{name: pages, configMap: {name: pages}}]
---
apiVersion: v1
kind: Service
metadata: {name: portal}
spec:
  selector: {app: portal}
  ports: [{name: web, port: 80, targetPort: 80}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: portal}
spec:
  rules:
  - host: clinic.example
    http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: portal, port: {number: 80}}}}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: portal}
spec: {minAvailable: 1, selector: {matchLabels: {app: portal}}}
