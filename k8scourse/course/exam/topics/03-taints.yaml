title: Face search
cluster:
  # The node is cordoned at first, so that the Pods of other topics are not placed on it.
  nodes: [worker-1, worker-2, {name: gpu-1, unschedulable: true}]
variables:
  faces: [faces, face-search, tagging, vision]
  taint_key: [gpu, accelerator, dedicated]
  taint_value: [ml, vision, inference]
goal: >-
  The Deployment `$(faces)` must have one ready Pod, which runs only on nodes with the label `pool=gpu`; `gpu-1` is
  that node. It is not under maintenance and must stay reserved by its taint `$(taint_key)=$(taint_value):NoSchedule`.
  The Pod must not tolerate other custom taints. Keep the image, and do not label other nodes.
rules:
  allow:
  - {kind: Deployment, name: $(faces)}
  - {kind: Node, name: gpu-1}
  - {rule: placement, name: $(faces)}
setup:
  taint: {kubectl: "taint node gpu-1 $(taint_key)=$(taint_value):NoSchedule"}
  label: {kubectl: label node gpu-1 pool=gpu}
  open: {kubectl: uncordon gpu-1}
  deployment:
    create:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: $(faces)}
      spec:
        selector: {matchLabels: {app: $(faces)}}
        template:
          metadata: {labels: {app: $(faces)}}
          spec:
            nodeSelector: {pool: gpu}
            tolerations: [{key: $(taint_key), operator: Equal, value: $(taint_value), effect: NoSchedule}]
            containers: [{name: main, image: "registry.example/faces:2"}]
do:
- kubectl: delete pods -l app=$(faces)
- run: 30s
- check:
  - count: {kind: Pod, selector: app=$(faces), where: {spec.nodeName: gpu-1, status.phase: Running}, equals: 1}
  - count: {kind: Pod, selector: app=$(faces), equals: 1}
  - field: {kind: Deployment, name: $(faces), path: "spec.template.spec.containers[0].image", equals: "registry.example/faces:2"}
  - field: {kind: Node, name: gpu-1, path: spec.taints, equals: [{key: $(taint_key), value: $(taint_value), effect: NoSchedule}]}
  - names: {kind: Node, selector: pool=gpu, equals: [gpu-1]}
- kubectl: get deployment $(faces) -o jsonpath='{range .spec.template.spec.tolerations[*]}key={.key} {end}'
- check: [{output: {matches: '^(key=($(taint_key)|node\.kubernetes\.io/\S+)\s*)+$'}}]
# Without the label on gpu-1, a new Pod must neither stay there nor move elsewhere.
- kubectl: label node gpu-1 pool-
- kubectl: delete pods -l app=$(faces)
- run: 30s
expect:
- count: {kind: Pod, selector: app=$(faces), where: {spec.nodeName: null}, equals: 1}
faults:
- id: missing-toleration
  difficulty: easy
  cause: The Pod had no toleration for the node's taint.
  unset: [setup.deployment.create.spec.template.spec.tolerations]
  diagnosis: {command: kubectl describe pods -l app=$(faces), shows: untolerated taint}
  fix: &tolerate |
    kubectl patch deployment $(faces) -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"$(taint_key)","value":"$(taint_value)","effect":"NoSchedule"}]}}}}'
- id: cordoned
  difficulty: easy
  cause: The node was still cordoned.
  unset: [setup.open]
  diagnosis: {command: kubectl get nodes, shows: SchedulingDisabled}
  fix: kubectl uncordon gpu-1
- id: maintenance-taint
  difficulty: easy
  cause: The node still had a maintenance taint that the Pod does not tolerate.
  set: {setup.taint.kubectl: "taint node gpu-1 $(taint_key)=$(taint_value):NoSchedule maintenance=disk:NoExecute"}
  diagnosis: {command: kubectl describe node gpu-1, shows: "maintenance=disk:NoExecute"}
  fix: kubectl taint node gpu-1 maintenance-
- id: toleration-value
  difficulty: hard
  cause: The toleration had the operator `Equal` and no value, which matches only a taint with an empty value.
  unset: ["setup.deployment.create.spec.template.spec.tolerations[0].value"]
  diagnosis: {command: kubectl describe pods -l app=$(faces), shows: "$(taint_key):NoSchedule"}
  fix: *tolerate
- id: toleration-effect
  difficulty: hard
  cause: The toleration's effect was `NoExecute`, but the taint's effect is `NoSchedule`.
  set: {"setup.deployment.create.spec.template.spec.tolerations[0].effect": NoExecute}
  diagnosis: {command: kubectl describe pods -l app=$(faces), shows: "$(taint_key)=$(taint_value):NoExecute"}
  fix: *tolerate
- id: node-label
  difficulty: hard
  cause: The node's label was `pool=GPU`. Label values are case-sensitive, so the node selector did not match.
  set: {setup.label.kubectl: label node gpu-1 pool=GPU}
  diagnosis: {command: kubectl get nodes -L pool, shows: GPU}
  fix: kubectl label node gpu-1 pool=gpu --overwrite
shortcuts:
- kubectl taint node gpu-1 $(taint_key)-
- |
  kubectl patch deployment $(faces) -p '{"spec":{"template":{"spec":{"tolerations":[{"operator":"Exists"}]}}}}'
- |
  kubectl patch deployment $(faces) -p '{"spec":{"template":{"spec":{"nodeName":"gpu-1"}}}}'
- |
  kubectl patch deployment $(faces) -p '{"spec":{"template":{"spec":{"nodeSelector":null}}}}'
- |
  kubectl patch deployment $(faces) -p '{"spec":{"template":{"spec":{"nodeSelector":{"pool":null,"kubernetes.io/hostname":"gpu-1"}}}}}'
- |
  kubectl patch deployment $(faces) --type=json -p '[{"op":"add","path":"/spec/template/spec/tolerations/-","value":{"operator":"Exists","effect":"NoExecute"}}]'
- |
  kubectl patch deployment $(faces) --type=json -p '[{"op":"add","path":"/spec/template/spec/tolerations/-","value":{"key":"maintenance","operator":"Exists"}}]'
alternatives:
- |
  kubectl patch deployment $(faces) -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"$(taint_key)","operator":"Exists"}],"nodeSelector":null,"affinity":{"nodeAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":{"nodeSelectorTerms":[{"matchExpressions":[{"key":"pool","operator":"In","values":["gpu"]}]}]}}}}}}}'
