"""A Deployment for an autoscaler to scale."""

from k8scourse import Cluster

DEPLOYMENT = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: app, image: "nginx:1.27", resources: {requests: {cpu: 100m}}}]}
"""


def size(cluster: Cluster) -> int:
    return cluster.get("deployment", "web")["spec"]["replicas"]
