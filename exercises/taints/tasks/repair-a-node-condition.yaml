title: Find out why a node gets no Pods
diagnosis: true
variables:
  key: [load-test, benchmark, drill]
task: >-
  All `web` Pods crowd on one of three nodes. One other node has a real problem, and the third has a taint that somebody forgot after
  a test.
cluster:
  nodes:
  - n1
  - name: n2
    conditions: {DiskPressure: "True"}
  - name: n3
    taints: ["$(key)=running:NoSchedule"]
setup:
- kubectl: create deployment web --image=nginx:1.27 --replicas=4
- run: 1m
opening:
- kubectl get nodes
- kubectl get pods -o wide
rules:
  allow:
  - kind: Node
    fields: [spec.taints]
  - {kind: Pod}
  - kind: Deployment
    name: web
    fields: [spec.template.metadata.annotations]
goals:
- goal: The healthy node accepts Pods again.
  feedback: Kubernetes adds a taint for a node's condition, and adds it again while that condition lasts. List the taints of all nodes.
  do:
  - shell: |
      [ -z "$(kubectl get node n3 -o jsonpath='{.spec.taints[*].key}')" ] && echo no taint || echo still tainted
  expect:
  - output: {stdout: no taint}
  hints:
  - Read the taints in `kubectl describe nodes`. Built-in ones begin with `node.kubernetes.io/`.
  - "`kubectl taint nodes NODE KEY-` removes the other one."
- goal: The file `problem.txt` names the condition that is wrong with the other node, and no other condition.
  feedback: "`kubectl describe node` has a table of conditions."
  do:
  - shell: |
      grep -qiE 'disk.?pressure' problem.txt 2>/dev/null && ! grep -qiE 'memory|pid|network|ready' problem.txt && echo the right condition || echo another condition or none
  expect:
  - output: {stdout: the right condition}
  hints:
  - Read `Conditions` in `kubectl describe node` for the node with the built-in taint.
  - Write the type of the condition with `echo TYPE > problem.txt`.
solution: |-
  kubectl taint nodes n3 $(key)-
  echo DiskPressure > problem.txt
walkthrough:
- symptom: All Pods run on `n1`.
  run: kubectl get pods -o wide
  shows: n1
- diagnose: Kubernetes set the taint that begins with `node.kubernetes.io/`. A person set the other one.
  run: |
    kubectl describe nodes | grep -e ^Name: -e Taints
  shows: NoSchedule
- diagnose: The built-in taint follows this condition, and would return if you removed it.
  run: kubectl describe node n2
  shows: DiskPressure True
- fix: Remove the forgotten taint, and write down the real problem.
- verify: "`n3` accepts Pods again."
  run: kubectl describe node n3
  shows: "Taints: <none>"
wrong_answers:
- replace: ["echo DiskPressure", "echo DiskPressure PIDPressure Ready"]
  fails: [2]
  misconception: Every condition that a node lists is a problem.
