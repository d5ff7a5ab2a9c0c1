# Previews have little room. A Job that nobody collects counts against it for ever.
apiVersion: v1
kind: Namespace
metadata: {name: preview}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: small, namespace: preview}
spec: {hard: {pods: "4", count/jobs.batch: "4"}}
