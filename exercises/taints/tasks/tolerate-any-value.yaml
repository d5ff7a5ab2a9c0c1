title: One toleration for every team
variables:
  name: [backup, archiver, snapshots]
task: >-
  Each team has a node with the taint `team=NAME:NoSchedule`, and new teams arrive every month. The Pod template of `$(name)` must work
  for all of them. The node `vault` is off limits.
cluster:
  nodes:
  - name: n1
    taints: ["team=search:NoSchedule"]
  - name: n2
    taints: ["team=print:NoSchedule"]
  - name: vault
    taints: ["restricted=true:NoSchedule"]
files:
  $(name).yaml: |
    apiVersion: apps/v1
    kind: DaemonSet
    metadata:
      name: $(name)
    spec:
      selector:
        matchLabels:
          app: $(name)
      template:
        metadata:
          labels:
            app: $(name)
        spec:
          tolerations:
            - key: team
              operator: Equal
              value: search
              effect: NoSchedule
          containers:
            - name: busybox
              image: busybox:1.37
              command:
                - sleep
                - infinity
opening:
- kubectl apply -f $(name).yaml
- sleep 10
- kubectl get pods -o wide
wait: 2m
goals:
- goal: A `$(name)` Pod runs on `n1` and on `n2`, but not on `vault`.
  feedback: "`Equal`, the default operator, matches one exact value and knows no wildcard. A toleration without a key matches every taint."
  expect:
  - count:
      kind: Pod
      selector: app=$(name)
      where: {spec.nodeName: n2, status.phase: Running}
      equals: 1
  - count:
      kind: Pod
      selector: app=$(name)
      where: {spec.nodeName: n1, status.phase: Running}
      equals: 1
  - count:
      kind: Pod
      selector: app=$(name)
      where: {spec.nodeName: vault}
      equals: 0
  hints: &hints
  - One operator matches a key with any value.
  - With `Exists`, the toleration must not have a `value`. Keep the `key`.
- goal: A node of a team that does not exist yet would also get one.
  after: [1]
  feedback: A list of today's values does not match a new one.
  do:
  - kubectl: taint nodes n2 team=video:NoSchedule --overwrite
  - kubectl: delete pods -l app=$(name)
  - run: 30s
  - show: The node **n2** passes to a new team, `video`.
  expect:
  - count:
      kind: Pod
      selector: app=$(name)
      where: {spec.nodeName: n2}
      equals: 1
  hints: *hints
solution:
  files:
    $(name).yaml: |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata:
        name: $(name)
      spec:
        selector:
          matchLabels:
            app: $(name)
        template:
          metadata:
            labels:
              app: $(name)
          spec:
            tolerations:
              - key: team
                operator: Exists
                effect: NoSchedule
            containers:
              - name: busybox
                image: busybox:1.37
                command:
                  - sleep
                  - infinity
  run: kubectl apply -f $(name).yaml
walkthrough:
- fix: "`Exists` matches every value of the key. Keeping the key leaves other taints in effect."
- verify: Both teams' nodes have a Pod, and `vault` has none.
  run: kubectl get pods -o wide
  shows: Running
