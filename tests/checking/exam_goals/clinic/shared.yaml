apiVersion: v1
kind: Pod
metadata: {name: desk, labels: {app: desk, role: staff}}
spec:
  containers: [{name: main, image: "curlimages/curl:8.11.1", command: [sleep, infinity]}]
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: guest}
