title: Keep the Pod that has the pictures
type: exercise
minutes: 15
objectives:
- Influence which Pods a ReplicaSet removes.
variables:
  upload: [{before: 2}, {before: 3}]
task: |
  Theo scaled `albums` to three replicas, and since then two of three visitors see an empty gallery. This `albums` has no volume, so only
  the Pod that received the upload has the seven pictures, and the photographer has no copy of the newest one. Go back to one replica
  without losing them.

  Each Pod lists its pictures at `http://localhost:8080/pictures`, and has `wget`. If you lose the pictures, select **Undo**.

  Change nothing but annotations of Pods and the number of replicas.
stage: gallery
cluster: {nodes: 1}
prepare:
- kubectl wait --for=condition=Ready pod -l 'app in (web,albums)' --timeout=2m
- sleep 120
- kubectl scale deployment albums --replicas=$(upload.before)
- sleep 20
- pod=$(kubectl get pods -l app=albums --sort-by=.metadata.creationTimestamp -o name | tail -n 1)
- kubectl exec $pod -- wget -qO- --post-data=all http://localhost:8080/samples
- address=$(kubectl get $pod -o jsonpath='{.status.podIP}')
- >-
  kubectl exec photographer -- curl -fsS -X PUT http://$address:8080/pictures/moon.svg --data
  '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 160 100"><rect width="160" height="100" fill="#1b2447"/><circle cx="105" cy="40" r="20" fill="#f4efd3"/></svg>'
- kubectl scale deployment albums --replicas=3
- sleep 20
opening: [kubectl get pods -l app=albums]
rules:
  forbid: [{verbs: [delete], resources: [pods]}]
  allow:
  - {kind: Deployment, name: albums, fields: [spec.replicas]}
  - {kind: Pod, fields: [metadata.annotations]}
  limits:
  - {says: "Change nothing but annotations of Pods and the number of replicas", rule: scope}
goals:
- id: scaled
  points: 3
  goal: The Deployment `albums` has one replica, and one Pod.
  feedback: Scale the Deployment, because it overwrites the number of replicas in its ReplicaSet.
  expect:
  - replicas: {kind: Deployment, name: albums, equals: 1}
  - count: {kind: Pod, selector: app=albums, equals: 1}
  hints: ["Run `kubectl scale deployment albums --replicas=1`, but only when you have told the ReplicaSet which Pod to keep."]
- id: kept
  points: 7
  goal: Every visitor sees the seven pictures.
  after: [scaled]
  feedback: A ReplicaSet prefers to remove the Pods with the lowest deletion cost, and reads that cost at the moment at which it scales down.
  expect: [{gallery: 7}]
  hints:
  - Find the Pod with `kubectl exec POD -- wget -qO- http://localhost:8080/pictures`.
  - The annotation `controller.kubernetes.io/pod-deletion-cost` is 0 by default, and Pods with a lower cost are removed first.
takeaway: >-
  The pictures are safe for today. The deletion cost is only a preference of the ReplicaSet, and means nothing to a drain, a rollout or a
  failing node. Data that matters needs a volume.
solution: |
  for pod in $(kubectl get pods -l app=albums -o name); do
    if kubectl exec $pod -- wget -qO- http://localhost:8080/pictures | grep -q alps; then
      kubectl annotate $pod controller.kubernetes.io/pod-deletion-cost=100
    fi
  done
  kubectl scale deployment albums --replicas=1
alternatives:
- description: Lowering the cost of the other Pods has the same effect.
  replace: ["then\n    kubectl annotate $pod controller.kubernetes.io/pod-deletion-cost=100", "then\n    continue\n  else\n    kubectl annotate $pod controller.kubernetes.io/pod-deletion-cost=-5"]
- description: Any positive cost is enough.
  replace: ["=100", "=1"]
wrong_answers:
- answer: kubectl scale deployment albums --replicas=1
  fails: kept
  misconception: A ReplicaSet keeps the Pod that is in use.
  lasting_harm: &harm The pictures are lost with their Pod.
- replace: ["=100", "=-100"]
  fails: kept
  misconception: The Pod with the lowest cost is kept.
  lasting_harm: *harm
- replace: ["kubectl annotate $pod", "kubectl annotate --overwrite deployment/albums"]
  fails: kept
  misconception: The annotation belongs on the Deployment.
  lasting_harm: *harm
- answer: |
    kubectl scale deployment albums --replicas=1
    sleep 40
    kubectl exec photographer -- curl -sS -X POST http://albums/samples
  fails: kept
  misconception: Whatever a Pod has stored can be uploaded again.
  lasting_harm: *harm
unsafe_detours:
  restart: &lost The pictures are lost with their Pod.
  recreate: *lost
  scale: *lost
