title: Keep a faulty Pod for examination
variables:
  name: [web, storefront, frontend]
  replicas: [{number: 4, word: four}, {number: 3, word: three}, {number: 5, word: five}]
task: Sales are rising, and one of the `$(name)` Pods is behaving strangely. It has the label `suspect=true`. The developers want to examine it while it still runs.
setup:
- kubectl: create deployment $(name) --image=nginx:1.27 --replicas=2
- run: 1m
- shell: kubectl label $(kubectl get pods -o name | head -n 1) suspect=true
opening: [kubectl get pods --show-labels]
rules:
  allow: [{kind: Pod}, {kind: Deployment, name: $(name), fields: [spec.replicas]}]
goals:
- goal: The suspect Pod keeps running, but no longer belongs to the Deployment.
  feedback: A ReplicaSet counts the Pods that match its selector.
  expect:
  - count: {kind: Pod, selector: suspect=true, where: {status.phase: Running, metadata.ownerReferences: null}, equals: 1}
  hints:
  - A Deployment finds its Pods by their labels. Look at `kubectl get pods --show-labels`.
  - Remove the label `app` from that one Pod. `kubectl label pods` accepts a name or `-l`.
- goal: The Deployment `$(name)` has $(replicas.word) ready replicas.
  expect: [{field: {kind: Deployment, name: $(name), path: status.readyReplicas, equals: $(replicas.number)}}]
  hints:
  - Read the column `READY` of `kubectl get deployments`.
  - Change the number of replicas with `kubectl scale`.
solution: |
  kubectl label pods -l suspect=true app-
  kubectl scale deployment $(name) --replicas=$(replicas.number)
walkthrough:
- fix: The Deployment finds its Pods by the label `app`. Without it, the suspect Pod keeps running, but no longer counts.
- verify: It runs beside $(replicas.word) replicas.
  run: kubectl get pods --show-labels
  shows: suspect=true
unsafe_detours:
  recreate: &lost It deletes the Pod that the developers want to examine.
  restart: *lost
  delete a Pod: *lost
