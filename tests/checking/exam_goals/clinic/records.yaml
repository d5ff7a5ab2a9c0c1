apiVersion: v1
kind: Secret
metadata: {name: login}
stringData: {POSTGRES_PASSWORD: stethoscope}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: records}
spec:
  serviceName: records
  selector: {matchLabels: {app: records}}
  template:
    metadata: {labels: {app: records}}
    spec:
      containers:
      - name: postgres
        image: postgres:17
        env: [{name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: login, key: POSTGRES_PASSWORD}}}]
        readinessProbe: {tcpSocket: {port: 5432}}
        volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Service
metadata: {name: records}
spec:
  selector: {app: records}
  ports: [{port: 5432}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: records}
spec:
  podSelector: {matchLabels: {app: records}}
  ingress: [{from: [{podSelector: {matchLabels: {app: desk}}}], ports: [{port: 5432}]}]
