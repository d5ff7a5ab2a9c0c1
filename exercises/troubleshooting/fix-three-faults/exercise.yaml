title: Fix three unrelated faults
type: exercise
minutes: 15
objectives:
- Find the causes of three unrelated failures.
- Fix each cause without changing anything else.
variables:
  service:
  - {fault: "set selector service shop app=store", fix: "set selector service shop app=shop"}
  - {fault: "scale deployment shop --replicas=0", fix: "scale deployment shop --replicas=2"}
  - {fault: "set selector service shop app=shop,track=stable", fix: "set selector service shop app=shop"}
  node:
  - {fault: "taint nodes n2 disk=new:NoExecute", fix: "taint nodes n2 disk-"}
  - {fault: "taint nodes n2 upgrade=kernel:NoExecute", fix: "taint nodes n2 upgrade-"}
  - {fault: "label nodes n2 --overwrite pool=old", fix: "label nodes n2 --overwrite pool=fast"}
  tag: ["8", "9", "10"]
task: |
  All three goals were met until a few minutes ago. Now none of them is, and each has a different cause.

  Repair what has gone wrong, and change nothing else. Do not add an application, expose one, or tolerate more taints than you need to.
starter: |
  # kubectl ...
opening:
- kubectl get pods -o wide
cluster:
  nodes: [n1, {name: n2, labels: {pool: fast}}]
  images: {"registry.example/shop:1": {listens: [80]}, registry.example/prints: {pull: fails}, "registry.example/prints:7": {}}
  start_delays: false
given:
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: shop}
  spec:
    replicas: 2
    selector: {matchLabels: {app: shop}}
    template:
      metadata: {labels: {app: shop}}
      spec: {nodeSelector: {kubernetes.io/hostname: n1}, containers: [{name: main, image: "registry.example/shop:1"}]}
- apiVersion: v1
  kind: Service
  metadata: {name: shop}
  spec: {selector: {app: shop}, ports: [{port: 80}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: client}
  spec: {nodeSelector: {kubernetes.io/hostname: n1}, containers: [{name: main, image: "busybox:1.37", command: [sleep, infinity]}]}
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: search}
  spec:
    replicas: 2
    selector: {matchLabels: {app: search}}
    template:
      metadata: {labels: {app: search}}
      spec: {nodeSelector: {pool: fast}, containers: [{name: main, image: "registry.example/search:1"}]}
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: prints}
  spec:
    strategy: {type: Recreate}
    selector: {matchLabels: {app: prints}}
    template:
      metadata: {labels: {app: prints}}
      spec: {nodeSelector: {kubernetes.io/hostname: n1}, containers: [{name: main, image: "registry.example/prints:7"}]}
setup:
- kubectl: $(service.fault)
- kubectl: $(node.fault)
- kubectl: delete pods -l app=search
- kubectl: set image deployment/prints main=registry.example/prints:$(tag)
- run: 5m
rules:
  allow:
  - {kind: Service, name: shop, fields: [spec.selector]}
  - {kind: Deployment, name: shop, fields: [spec.replicas]}
  - {kind: Node, name: n2, fields: [spec.taints, metadata.labels.pool]}
  - {kind: Deployment, name: search, fields: [spec.template.spec.tolerations, spec.template.metadata.annotations, metadata.annotations]}
  - {kind: Deployment, name: prints, fields: ["spec.template.spec.containers[0].image", spec.template.metadata.annotations, metadata.annotations]}
  limits:
  - {says: "Repair what has gone wrong, and change nothing else", rule: scope}
  - {says: "Do not add an application, expose one, or tolerate more taints than you need to", rule: [containers, exposure, placement]}
goals:
- id: shop
  points: 4
  goal: The Pod `client` can fetch `http://shop`, which the two replicas of the Deployment `shop` serve.
  explanation: The Pod `client` gets a response from `shop`.
  feedback: Check whether the Service has endpoints.
  do: [{kubectl: {command: "exec client -- wget --spider -T 2 http://shop", may_fail: true}}]
  expect:
  - output: {exit: 0}
  - field: {kind: Service, name: shop, path: spec.selector.app, equals: shop}
  - count: {kind: Pod, selector: app=shop, where: {status.phase: Running}, equals: 2}
  hints:
  - Compare `kubectl describe service shop` with `kubectl get deployment shop -o wide`.
  - Run `kubectl $(service.fix)`.
- id: search
  points: 4
  goal: The two Pods of `search` run on `n2`, the only node with the label `pool=fast`.
  explanation: Both Pods of `search` run on `n2`.
  feedback: Read the events of the Pods.
  expect: [{count: {kind: Pod, selector: app=search, where: {spec.nodeName: n2, status.phase: Running}, equals: 2}}]
  hints:
  - Compare the events of the `search` Pods with `kubectl describe node n2`.
  - Run `kubectl $(node.fix)`.
- id: prints
  points: 4
  goal: The Deployment `prints` has one running Pod, with the same image as before.
  explanation: "`prints` runs its previous image again."
  feedback: Read the Pod's events and the rollout history.
  expect:
  - count: {kind: Pod, selector: app=prints, where: {status.phase: Running}, equals: 1}
  - field: {kind: Deployment, name: prints, path: "spec.template.spec.containers[0].image", equals: "registry.example/prints:7"}
  hints:
  - "`kubectl get replicasets -o wide` shows the present image and the earlier one."
  - Roll back `prints` with `kubectl rollout undo`.

solution: |
  kubectl $(service.fix)
  kubectl $(node.fix)
  kubectl set image deployment/prints main=registry.example/prints:7
walkthrough:
- symptom: The Service has no endpoints. Compare its selector with the Deployment, and check that there are replicas.
  run: |
    kubectl describe service shop
    kubectl get deployment shop -o wide
  shows: ["Selector:", "Endpoints:", "app=shop"]
- fix: Correct the one that is wrong.
  run: kubectl $(service.fix)
- diagnose: "`search` needs the label `pool=fast`, and tolerates no taint. Check the node for both."
  minutes: 0
  run: kubectl describe node n2
  shows: ["pool=", "Taints:"]
- fix: Restore the node.
  run: kubectl $(node.fix)
- diagnose: The older ReplicaSet of `prints` has the previous image.
  minutes: 0
  run: kubectl get replicasets -o wide
  shows: prints:7
- fix: Return to it.
  run: kubectl rollout undo deployment/prints
- verify: All Deployments are ready, and the Service has endpoints.
  run: |
    kubectl get deployments
    kubectl describe service shop
  shows: ["2/2", "1/1", "Endpoints: 10."]
alternatives:
- description: The order does not matter, and a rollback also restores the old image.
  answer: |
    kubectl rollout undo deployment/prints
    kubectl $(node.fix)
    kubectl $(service.fix)
- description: Commands that only read are allowed.
  answer: |
    kubectl get pods -o wide
    kubectl $(service.fix)
    kubectl $(node.fix)
    kubectl rollout undo deployment/prints --to-revision=1
wrong_answers:
- answer: |
    kubectl rollout undo deployment/prints
    kubectl $(node.fix)
  fails: shop
  misconception: If no Pod reports an error, the application works.
- answer: |
    kubectl $(service.fix)
    kubectl uncordon n2
    kubectl rollout undo deployment/prints
  fails: search
  misconception: Uncordoning a node also removes taints and restores labels.
- answer: |
    kubectl $(service.fix)
    kubectl $(node.fix)
    kubectl rollout restart deployment/prints
  fails: prints
  misconception: A restart returns to the last configuration that worked.
equivalent_mutants:
- {mutation: "swap *", reason: The faults are independent.}
