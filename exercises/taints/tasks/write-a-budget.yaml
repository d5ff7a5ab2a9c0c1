title: Protect a quorum
type: practice
variables:
  name: [ledger, journal, registry]
task: >-
  The five `$(name)` Pods vote on every change, so at least three must be ready at all times. The operators want to work on as many nodes
  at once as they safely can.
cluster: {nodes: 3}
setup:
- kubectl: create deployment $(name) --image=nginx:1.27 --replicas=5
- run: 1m
files: {budget.yaml: ""}
opening:
- kubectl get pods --show-labels
goals:
- goal: A PodDisruptionBudget named `$(name)` covers the five Pods.
  feedback: A budget covers the Pods whose labels its selector matches. Compare it with `kubectl get pods --show-labels`.
  expect:
  - field: {kind: PodDisruptionBudget, name: $(name), path: status.expectedPods, equals: 5}
  hints:
  - Adapt `budget.yaml` from the lesson, or read `kubectl create pdb --help`.
  - Its selector must match the labels in `kubectl get pods --show-labels`.
- goal: It allows as many disruptions as are safe, and no more.
  after: [1]
  feedback: >-
    `minAvailable` counts the Pods that must stay, and `maxUnavailable` those that may go. `kubectl get pdb` shows the result under `ALLOWED
    DISRUPTIONS`.
  expect:
  - field: {kind: PodDisruptionBudget, name: $(name), path: status.disruptionsAllowed, equals: 2}
  hints:
  - Read `ALLOWED DISRUPTIONS` in `kubectl get pdb`.
  - Set `minAvailable` to the number of Pods that the task says must keep running.
solution:
  files:
    budget.yaml: |
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata:
        name: $(name)
      spec:
        minAvailable: 3
        selector:
          matchLabels:
            app: $(name)
  run: kubectl apply -f budget.yaml
walkthrough:
- fix: The budget states how many Pods must stay available, and selects them by their label.
- verify: Two of the five may be disrupted at a time.
  run: kubectl get pdb
  shows: 3 N/A 2
