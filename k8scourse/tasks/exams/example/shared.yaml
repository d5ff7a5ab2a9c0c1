apiVersion: v1
kind: Pod
metadata: {name: kiosk, labels: {app: kiosk}}
spec:
  containers: [{name: main, image: "curlimages/curl:8.11.1", command: [sleep, infinity]}]
---
apiVersion: v1
kind: Pod
metadata: {name: desk, labels: {app: desk}}
spec:
  containers: [{name: main, image: "curlimages/curl:8.11.1", command: [sleep, infinity]}]
---
apiVersion: v1
kind: Pod
metadata: {name: van, labels: {app: van}}
spec:
  containers: [{name: main, image: "curlimages/curl:8.11.1", command: [sleep, infinity]}]
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: disks}
provisioner: disks.example.com
---
# Decoys: a wrong reference to one of these looks as valid as the correct one.
apiVersion: v1
kind: ConfigMap
metadata: {name: page-a}
data: {index.html: Search the library}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: page-b}
data: {index.html: Closed for renovation}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: page-c}
data: {index.html: Open from nine to five}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: page-d}
data: {index.html: Late returns cost 20 cents}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: mailer}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: read-status}
rules: [{apiGroups: [""], resources: [pods], verbs: [get, list]}]
