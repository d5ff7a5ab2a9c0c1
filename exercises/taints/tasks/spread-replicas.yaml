title: Survive the loss of a zone
variables:
  name: [checkout, cashier, till]
task: >-
  The nodes are in two data centers, which the node label `topology.kubernetes.io/zone` names. The two `$(name)` replicas avoid each
  other, and yet one power failure took down both.
cluster:
  nodes:
  - name: a-1
    labels: {topology.kubernetes.io/zone: zone-a}
  - name: a-2
    labels: {topology.kubernetes.io/zone: zone-a}
  - name: b-1
    labels: {topology.kubernetes.io/zone: zone-b}
    unschedulable: true
files:
  $(name).yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: $(name)
    spec:
      replicas: 2
      strategy:
        type: Recreate
      selector:
        matchLabels:
          app: $(name)
      template:
        metadata:
          labels:
            app: $(name)
        spec:
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - labelSelector:
                    matchLabels:
                      app: $(name)
                  topologyKey: kubernetes.io/hostname
          containers:
            - name: nginx
              image: nginx:1.27
opening:
- kubectl apply -f $(name).yaml
- kubectl uncordon b-1
- sleep 10
- kubectl get nodes -L topology.kubernetes.io/zone
- kubectl get pods -o wide
rules:
  allow:
  - {kind: Pod}
  - kind: Node
    name: b-1
    fields: [spec.unschedulable]
goals:
- goal: One ready replica runs in each zone.
  feedback: What counts as "the same place" for the rule in the file?
  expect:
  - field: {kind: Deployment, name: $(name), path: status.readyReplicas, equals: 2}
  - count:
      kind: Pod
      selector: app=$(name)
      where: {spec.nodeName: b-1}
      equals: 1
  hints:
  - Nodes with the same value of the label in `topologyKey` count as one place.
  - Use the `topologyKey` `topology.kubernetes.io/zone`.
- goal: Two replicas can never share a zone, even if the other zone is unavailable.
  after: [1]
  feedback: The placement must follow from a rule, not from luck.
  do:
  - kubectl: cordon b-1
  - kubectl: delete pods -l app=$(name)
  - run: 30s
  expect:
  - count:
      kind: Pod
      selector: app=$(name)
      where: {status.phase: Running}
      equals: 1
  hints:
  - The scheduler ignores a preferred rule if it cannot be met.
  - Put the rule under `requiredDuringSchedulingIgnoredDuringExecution`.
solution:
  files:
    $(name).yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: $(name)
      spec:
        replicas: 2
        strategy:
          type: Recreate
        selector:
          matchLabels:
            app: $(name)
        template:
          metadata:
            labels:
              app: $(name)
          spec:
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  - labelSelector:
                      matchLabels:
                        app: $(name)
                    topologyKey: topology.kubernetes.io/zone
            containers:
              - name: nginx
                image: nginx:1.27
  run: kubectl apply -f $(name).yaml
walkthrough:
- diagnose: The replicas are on different nodes, but these are in the same zone.
  run: |
    kubectl get pods -o wide
    kubectl get nodes -L topology.kubernetes.io/zone
  shows: Running
- fix: Nodes with the same value of the `topologyKey` count as one place.
- verify: Now their nodes are in different zones.
  run: kubectl get pods -o wide
  shows: Running
