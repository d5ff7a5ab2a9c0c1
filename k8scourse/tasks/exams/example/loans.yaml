apiVersion: v1
kind: Secret
metadata: {name: $(loans)-database}
stringData: {reader: overdue-17, writer: bookmark-4, owner: index-card-9}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: $(loans)-data}
spec: {storageClassName: disks, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: $(loans)}
spec:
  selector: {matchLabels: {app: $(loans)}}
  template:
    metadata: {labels: {app: $(loans)}}
    spec:
      containers:
      - name: api
        image: registry.example/loans:2
        env: [{name: PASSWORD, valueFrom: {secretKeyRef: {name: $(loans)-database, key: $(account)}}}]
        volumeMounts: [{name: data, mountPath: /data}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: $(loans)-data}}]
---
apiVersion: v1
kind: Service
metadata: {name: $(loans)}
spec:
  selector: {app: $(loans)}
  ports: [{port: 80, targetPort: $(port)}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: $(loans)}
spec:
  podSelector: {matchLabels: {app: $(loans)}}
  ingress:
  - from: [{podSelector: {matchLabels: {app: $(client)}}}]
    ports: [{protocol: TCP, port: $(port)}]
