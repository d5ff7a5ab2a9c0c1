title: Order a database
type: discovery
variables:
  name: [sessions, locks, leases]
task: Someone has installed an operator for etcd, a database. Find its kind and fields, and let it do the work.
cluster: {nodes: 3}
addons: [etcd-operator]
files: {$(name).yaml: ""}
opening: [kubectl get crds]
panels: [Owners, Cluster]
wait: 3m
goals:
- goal: A custom resource named `$(name)` asks for three members of version `v3.6.5`.
  feedback: The operator acts only on objects of its own kind. `kubectl api-resources` lists it, and `kubectl explain` marks the required fields.
  expect:
  - field: {kind: EtcdCluster, name: $(name), path: spec.size, equals: 3}
  - field: {kind: EtcdCluster, name: $(name), path: spec.version, equals: v3.6.5}
  hints:
  - "`kubectl api-resources --api-group=operator.etcd.io` shows the `apiVersion` and the `kind`."
  - "`kubectl explain etcdcluster.spec` lists the fields. You need `size` and `version`."
- goal: The operator has started three Pods for it.
  after: [1]
  expect: [{field: {kind: StatefulSet, name: $(name), path: status.readyReplicas, equals: 3}}]
  hints:
  - The operator adds one member at a time. Follow it with `kubectl get pods -w`.
solution:
  files:
    $(name).yaml: |
      apiVersion: operator.etcd.io/v1alpha1
      kind: EtcdCluster
      metadata:
        name: $(name)
      spec:
        size: 3
        version: v3.6.5
  run: kubectl apply -f $(name).yaml
walkthrough:
- diagnose: Find the kind, and then its fields.
  run: |
    kubectl api-resources | grep etcd
    kubectl explain etcdcluster.spec
  shows: ["operator.etcd.io/", "size <", "version <"]
- fix: Describe what you want. The operator does the rest.
- verify: It has started three members.
  minutes: 3
  run: kubectl get pods
  shows: $(name)*Running
takeaway: Seven lines gave you a StatefulSet, a Service and a ConfigMap. The **Owners** view shows who made what.
