"""Manifests that are shown in widgets, with and without a browser."""

ROLE = """apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: support}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: annabel}]
"""
HPA = """apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web}
spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, maxReplicas: 3}
"""
MANIFEST = """apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: album}
spec: {accessModes: [ReadWriteOnce], storageClassName: gold, resources: {requests: {storage: 4Gi}}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: plain}
spec: {capacity: {storage: 9Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /srv/plain}}
"""
