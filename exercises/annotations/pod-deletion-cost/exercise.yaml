title: Keep a busy Pod when scaling down
type: exercise
panels: [Metadata, Cluster]
minutes: 15
objectives:
- Influence which Pod a ReplicaSet removes.
- Put an annotation on the object from which its controller reads it.
variables:
  app: [worker, render, encode]
  pod: [red, green]
task: |
  The ReplicaSet `$(app)` has three Pods, and there is work for only one. The Pod `$(app)-$(pod)` is in the middle of a long
  calculation.
starter: |
  # kubectl annotate ...
  # kubectl scale ...
opening:
- kubectl get replicasets,pods
cluster: {nodes: 1, start_delays: false}
given:
- apiVersion: v1
  kind: Pod
  metadata: {name: $(app)-red, labels: {app: $(app)}}
  spec: {containers: [{name: main, image: "nginx:1.27"}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: $(app)-green, labels: {app: $(app)}}
  spec: {containers: [{name: main, image: "nginx:1.27"}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: $(app)-blue, labels: {app: $(app)}}
  spec: {containers: [{name: main, image: "nginx:1.27"}]}
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata: {name: $(app)}
  spec:
    replicas: 3
    selector: {matchLabels: {app: $(app)}}
    template: {metadata: {labels: {app: $(app)}}, spec: {containers: [{name: main, image: "nginx:1.27"}]}}
setup:
- run: 1m
rules:
  forbid: [{verbs: [delete], resources: [pods]}]
  allow:
  - {kind: ReplicaSet, name: $(app), fields: [spec.replicas, metadata.annotations]}
  - {kind: Pod, fields: [metadata.annotations]}
wait: 2m
goals:
- id: scaled
  points: 4
  goal: The ReplicaSet is scaled to one replica.
  explanation: The ReplicaSet has one replica.
  expect:
  - replicas: {kind: ReplicaSet, name: $(app), equals: 1}
  - count: {kind: Pod, selector: app=$(app), equals: 1}
  hints: &hints
  - The ReplicaSet controller reads an annotation on each Pod when it chooses which Pods to remove.
  - The key is `controller.kubernetes.io/pod-deletion-cost`. The default cost is 0, and Pods with a lower cost are removed first.
  - Run `kubectl annotate pod $(app)-$(pod) controller.kubernetes.io/pod-deletion-cost=100` before `kubectl scale replicaset`.
- id: kept
  points: 6
  goal: The remaining Pod is `$(app)-$(pod)`, and it has kept running.
  after: [scaled]
  explanation: The busy Pod is still running.
  feedback: A ReplicaSet removes the Pods with the lowest deletion cost first, and reads the cost at the moment at which it scales down.
  expect:
  - count:
      kind: Pod
      selector: app=$(app)
      where: {metadata.name: $(app)-$(pod), status.phase: Running, metadata.creationTimestamp: "2026-01-01T00:00:00Z"}
      equals: 1
  hints: *hints

solution: |
  kubectl annotate pod $(app)-$(pod) controller.kubernetes.io/pod-deletion-cost=100
  kubectl scale replicaset $(app) --replicas=1
walkthrough:
- fix: Pods with a lower cost are removed first, and the default is 0. Raise the cost of the busy Pod before you scale down.
- verify: It is the one that remains.
  run: kubectl get pods
  shows: $(app)-$(pod)
alternatives:
- description: Lowering the cost of the other Pods has the same effect.
  answer: |
    kubectl annotate pods -l app=$(app) controller.kubernetes.io/pod-deletion-cost=-1
    kubectl annotate pod $(app)-$(pod) controller.kubernetes.io/pod-deletion-cost=0 --overwrite
    kubectl scale rs/$(app) --replicas=1
- description: Both changes can be patches.
  answer: |
    kubectl patch pod $(app)-$(pod) -p '{"metadata":{"annotations":{"controller.kubernetes.io/pod-deletion-cost":"2"}}}'
    kubectl patch rs $(app) -p '{"spec":{"replicas":1}}'
wrong_answers:
- answer: |
    kubectl annotate pod $(app)-$(pod) controller.kubernetes.io/pod-deletion-cost=-100
    kubectl scale replicaset $(app) --replicas=1
  fails: kept
  misconception: The Pod with the lowest cost is kept.
- answer: |
    kubectl annotate replicaset $(app) controller.kubernetes.io/pod-deletion-cost=100
    kubectl scale replicaset $(app) --replicas=1
  fails: kept
  misconception: The annotation belongs on the ReplicaSet.
- answer: |
    kubectl annotate pod $(app)-$(pod) controller.kubernetes.io/pod-deletion-cost=100
  fails: scaled
  misconception: The annotation itself scales the ReplicaSet down.
- answer: |
    kubectl label pod $(app)-$(pod) controller.kubernetes.io/pod-deletion-cost=100
    kubectl scale replicaset $(app) --replicas=1
  fails: kept
  misconception: A label with the same key has the same effect.
- answer: |
    kubectl scale replicaset $(app) --replicas=1
    kubectl annotate pod $(app)-$(pod) controller.kubernetes.io/pod-deletion-cost=100
  fails: kept
  misconception: The cost can be set after scaling down.
- answer: |
    kubectl scale replicaset $(app) --replicas=0
    sleep 60
    kubectl run $(app)-$(pod) --image=nginx:1.27 --annotations=controller.kubernetes.io/pod-deletion-cost=100
    kubectl scale replicaset $(app) --replicas=1
    kubectl label pod $(app)-$(pod) app=$(app)
  fails: kept
  misconception: A new Pod with the same name continues the calculation.
unsafe_detours:
  wrong answer 1: &lost The busy Pod is deleted, and its calculation is lost.
  wrong answer 2: *lost
  wrong answer 4: *lost
  wrong answer 5: *lost
  wrong answer 6: *lost
