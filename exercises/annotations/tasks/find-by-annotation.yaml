title: Find the Pods of a bad build
variables:
  label: [suspect, faulty, recalled]
task: >-
  Build 1188 corrupts photos. Each Pod has its build number in the annotation `example.com/build`, so no selector can find them.
given:
- apiVersion: v1
  kind: Pod
  metadata:
    name: resize-a
    annotations: {example.com/build: "1187"}
  spec:
    containers:
    - {name: nginx, image: "nginx:1.27"}
- apiVersion: v1
  kind: Pod
  metadata:
    name: resize-b
    annotations: {example.com/build: "1188"}
  spec:
    containers:
    - {name: nginx, image: "nginx:1.27"}
- apiVersion: v1
  kind: Pod
  metadata:
    name: resize-c
    annotations: {example.com/build: "1189", example.com/replaces: "1188"}
  spec:
    containers:
    - {name: nginx, image: "nginx:1.27"}
- apiVersion: v1
  kind: Pod
  metadata:
    name: resize-d
    annotations: {example.com/build: "1187"}
  spec:
    containers:
    - {name: nginx, image: "nginx:1.27"}
- apiVersion: v1
  kind: Pod
  metadata:
    name: resize-e
    annotations: {example.com/build: "1188"}
  spec:
    containers:
    - {name: nginx, image: "nginx:1.27"}
setup:
- run: 1m
opening:
- kubectl get pods
rules:
  allow:
  - kind: Pod
    fields: [metadata.labels]
panels: [Cluster] # The picture of the metadata would show the answer.
goals:
- goal: "`kubectl get pods -l $(label)=true` lists exactly the Pods of build 1188."
  feedback: Show the annotation as a column, and then label the Pods.
  do:
  - shell: |
      [ "$(kubectl get pods -l $(label)=true -o jsonpath='{.items[*].metadata.name}')" = "resize-b resize-e" ] && echo the right Pods || echo other Pods or none
  expect:
  - output: {stdout: the right Pods}
  hints:
  - Adapt the `custom-columns` command of the lesson. Remember the backslash before the dot in the key.
  - A selector cannot match an annotation, so pass the names of those Pods to `kubectl label pods`.
solution: |-
  kubectl get pods -o custom-columns='POD:.metadata.name,BUILD:.metadata.annotations.example\.com/build'
  kubectl label pods resize-b resize-e $(label)=true
walkthrough:
- diagnose: Print the annotation as a column. The backslash keeps the dot from being read as a separator.
  run: kubectl get pods -o custom-columns='POD:.metadata.name,BUILD:.metadata.annotations.example\.com/build'
  shows: "1188"
- fix: Label these Pods by name.
  run: kubectl label pods resize-b resize-e $(label)=true
- verify: Now a selector finds them.
  run: kubectl get pods -l $(label)=true
  shows: resize-
