title: Three replicas on three nodes
type: exercise
minutes: 15
objectives:
- Read why each node refuses a Pod.
- Tolerate one taint without tolerating another.
variables:
  key: [storage, fastlane, edge]
task: |
  The shop should survive the loss of any node, so an anti-affinity rule in the manifest lets no two Pods of `web` share one. Two replicas
  run, and the third stays `Pending`, although Mira added a toleration for it.

  You may use `n3`, but `n4` is waiting for a new disk. The provider manages the nodes, so change only the manifest.

  Keep its containers as they are. Tolerate no taint other than that of `n3`.
stage: address
cluster:
  nodes:
  - n1
  - n2
  - {name: n3, taints: ["$(key):NoSchedule"]}
  - {name: n4, taints: ["$(key):NoSchedule", "broken:NoSchedule"]}
starter: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    replicas: 3
    selector:
      matchLabels:
        app: web
    template:
      metadata:
        labels:
          app: web
      spec:
        containers:
          - name: photo-shop
            image: photo-shop:1.0
        affinity:
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              - labelSelector:
                  matchLabels:
                    app: web
                topologyKey: kubernetes.io/hostname
        tolerations:
          - key: $(key)
            operator: Equal
            value: "true"
            effect: NoSchedule
opening:
- kubectl apply -f answer.yaml
- sleep 10
- kubectl get pods -o wide
parts:
- type: manifest
  kinds: [Deployment]
rules:
  limits:
  - {says: "change only the manifest", rule: scope}
  - {says: "Keep its containers as they are", rule: [containers, command]}
  - {says: "Tolerate no taint other than that of `n3`", rule: placement}
goals:
- id: three-nodes
  points: 4
  goal: One replica runs on each of `n1`, `n2` and `n3`, and visitors see the gallery.
  field: spec.template.spec.tolerations
  feedback: The events of a `Pending` Pod give the reason for each node.
  causes:
  - when: [{count: {kind: Pod, selector: app=web, where: {spec.nodeName: n4}, equals: 1}}]
    text: A Pod runs on `n4`, because it tolerates both taints of that node.
  expect:
  - count: {kind: Pod, selector: app=web, where: {spec.nodeName: n3, status.phase: Running}, equals: 1}
  - count: {kind: Pod, selector: app=web, where: {spec.nodeName: n1, status.phase: Running}, equals: 1}
  - count: {kind: Pod, selector: app=web, where: {spec.nodeName: n2, status.phase: Running}, equals: 1}
  - gallery: 6
  hints:
  - Compare the taint in `kubectl describe node n3` with the toleration by key, value and effect.
  - "A taint without a value does not equal `\"true\"`. Use `operator: Exists`, and remove `value`."
- id: rollout
  points: 3
  goal: The next rollout finishes too.
  field: spec.strategy
  after: [three-nodes]
  feedback: By default, a rollout of three replicas adds a Pod before it removes one. Which node could take that Pod?
  causes:
  - when: [{field: {kind: Deployment, name: web, path: spec.strategy.rollingUpdate.maxUnavailable, one_of: [0, "0%", "25%"]}}]
    text: The rollout adds a Pod before it removes one. That Pod stays `Pending`, because the anti-affinity rule keeps it off `n1`, `n2` and `n3`, which each have a Pod of `web`.
  test: Restart the Pods
  do: [{shell: kubectl rollout restart deployment web; sleep 90}, {show: "**web** was restarted 90 seconds ago."}]
  expect:
  - field: {kind: Deployment, name: web, path: status.updatedReplicas, equals: 3}
  - count: {kind: Pod, selector: app=web, equals: 3}
  hints: ["Let the rollout remove an old Pod first, with `maxUnavailable: 1` under `strategy.rollingUpdate`."]
- id: placement
  points: 3
  goal: Even with a fourth replica, no two Pods share a node, and none runs on `n4`.
  field: spec.template.spec
  after: [three-nodes]
  feedback: A toleration without a key matches every taint, and a preferred anti-affinity gives way when no other node is available.
  do: [{kubectl: scale deployment web --replicas=4}, {run: 10s}]
  expect:
  - count: {kind: Pod, selector: app=web, where: {spec.nodeName: n4}, equals: 0}
  - count: {kind: Pod, selector: app=web, where: {status.phase: Running}, equals: 3}
  hints: ["Keep the anti-affinity rule, and keep `key: $(key)` in the toleration."]
takeaway: >-
  The shop now stands on three nodes. A required anti-affinity uses up every node that it may use, so a rollout has to free one before it can
  start a new Pod.
solution: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    replicas: 3
    strategy:
      rollingUpdate:
        maxUnavailable: 1
    selector:
      matchLabels:
        app: web
    template:
      metadata:
        labels:
          app: web
      spec:
        containers:
          - name: photo-shop
            image: photo-shop:1.0
        affinity:
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              - labelSelector:
                  matchLabels:
                    app: web
                topologyKey: kubernetes.io/hostname
        tolerations:
          - key: $(key)
            operator: Exists
            effect: NoSchedule
alternatives:
- description: Equal without a value matches a taint without a value.
  replace: ["operator: Exists", "operator: Equal"]
- description: The rollout needs no surge.
  replace: ["maxUnavailable: 1", "maxUnavailable: 1\n      maxSurge: 0"]
wrong_answers:
- replace: ["effect: NoSchedule", "effect: NoExecute"]
  fails: three-nodes
  misconception: The effect does not matter if the key matches.
- replace: ["- key: $(key)\n          operator", "- operator"]
  misconception: Tolerating every taint has no disadvantage.
- replace: ["maxUnavailable: 1", "maxUnavailable: 0"]
  fails: rollout
  misconception: A rollout always finds room for an additional Pod.
equivalent_mutants:
- {mutation: "set spec.template.spec.containers[0].name to *", reason: The container's name does not matter.}
- {mutation: set spec.strategy.rollingUpdate.maxUnavailable to 2, reason: That also frees a node.}
- {mutation: "* spec.template.spec.tolerations[0].operator*", reason: Equal without a value matches too.}
- {mutation: "drop spec.template.spec.tolerations[0].effect", reason: A toleration without an effect matches every effect of its key.}
- {mutation: "drop spec.template.spec.affinity.podAntiAffinity.*.labelSelector.matchLabels*", reason: The namespace has no other Pods.}
