"""Importing this loads the modules and schemas that nearly every lesson needs, once for all forked kernels."""

from k8scourse import Cluster

_COMMANDS = """
kubectl create deployment web --image=nginx --dry-run=client -o yaml | kubectl apply -f -
kubectl expose deployment web --port=80
kubectl rollout status deployment/web
kubectl describe pods
kubectl get all
"""

Cluster.from_config({"nodes": 1}).terminal().transcript(_COMMANDS)
