title: Keep the payments on their own nodes
type: practice
variables:
  name: [payments, billing, cards]
task: >-
  An auditor requires that `$(name)` runs only on the two hardened nodes. They are tainted, and `$(name)` tolerates the taint, but
  the audit has failed.
cluster:
  nodes:
  - general-1
  - general-2
  - name: secure-1
    taints: ["hardened=true:NoSchedule"]
  - name: secure-2
    taints: ["hardened=true:NoSchedule"]
files:
  $(name).yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: $(name)
    spec:
      replicas: 4
      selector:
        matchLabels:
          app: $(name)
      template:
        metadata:
          labels:
            app: $(name)
        spec:
          tolerations:
            - key: hardened
              operator: Equal
              value: "true"
              effect: NoSchedule
          containers:
            - name: nginx
              image: nginx:1.27
opening:
- kubectl apply -f $(name).yaml
- sleep 10
- kubectl get pods -o wide
rules:
  allow:
  - kind: Node
    fields: [metadata.labels]
  - {kind: Pod}
goals:
- goal: All four `$(name)` Pods run on the secure nodes.
  feedback: >-
    A toleration allows a node, but does not keep the Pod off the others. A node selector matches the labels of nodes, and not their taints. See
    `kubectl get nodes --show-labels`.
  expect:
  - field: {kind: Deployment, name: $(name), path: status.readyReplicas, equals: 4}
  - count:
      kind: Pod
      selector: app=$(name)
      where: {spec.nodeName: general-1}
      equals: 0
  - count:
      kind: Pod
      selector: app=$(name)
      where: {spec.nodeName: general-2}
      equals: 0
  hints:
  - A node selector matches labels, not taints. The secure nodes have no label in common that the others lack.
  - &hint-1 Give both nodes a label of your choice with `kubectl label nodes`, and add a `nodeSelector` with that label to the Pod template.
- goal: If `secure-1` is closed for new Pods, replacements run on `secure-2`, and the other way around.
  after: [1]
  feedback: A selector limits the Pods to the nodes that have its label, and a host name belongs to only one.
  do:
  - kubectl: cordon secure-1
  - kubectl: delete pods -l app=$(name)
  - run: 30s
  - check:
    - count:
        kind: Pod
        selector: app=$(name)
        where: {spec.nodeName: secure-2}
        equals: 4
  - kubectl: uncordon secure-1
  - kubectl: cordon secure-2
  - kubectl: delete pods -l app=$(name)
  - run: 30s
  expect:
  - count:
      kind: Pod
      selector: app=$(name)
      where: {spec.nodeName: secure-1}
      equals: 4
  hints:
  - Does your selector match both secure nodes? Try it with `kubectl get nodes -l`.
  - *hint-1
- goal: If both are closed, replacements wait.
  after: [2]
  feedback: A preferred affinity lets the scheduler use other nodes when the preferred ones are closed.
  do:
  - kubectl: cordon secure-1 secure-2
  - kubectl: delete pods -l app=$(name)
  - run: 30s
  expect:
  - count: {kind: Pod, selector: app=$(name), where: {status.phase: Running}, equals: 0}
  hints:
  - A toleration or a preference still allows other nodes.
  - *hint-1
solution:
  files:
    $(name).yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: $(name)
      spec:
        replicas: 4
        selector:
          matchLabels:
            app: $(name)
        template:
          metadata:
            labels:
              app: $(name)
          spec:
            nodeSelector:
              pool: secure
            tolerations:
              - key: hardened
                operator: Equal
                value: "true"
                effect: NoSchedule
            containers:
              - name: nginx
                image: nginx:1.27
  run: |-
    kubectl label nodes secure-1 secure-2 pool=secure
    kubectl apply -f $(name).yaml
walkthrough:
- diagnose: A toleration allows the secure nodes, but does not keep the Pods there.
  run: kubectl get pods -o wide
  shows: general-
- fix: Give both nodes a label, and require it.
- verify: All Pods run on the secure nodes.
  run: kubectl get pods -o wide
  shows: secure-
wrong_answers:
- replace: ["nodeSelector:\n        pool: secure", "affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, preference: {matchExpressions: [{key: pool, operator: Exists}]}}]}}"]
  fails: [3]
  misconception: A preference with the highest weight is a requirement.
