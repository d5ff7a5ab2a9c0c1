title: Release without losing a change
type: practice
variables:
  replicas: [4, 5, 3]
task: >-
  Mira saved the Deployment in `mira.yaml`, and changed its image to version 2.0. Meanwhile, Theo prepared the shop for a sale, and now her
  request is rejected. She has read online that deleting the line with `resourceVersion` helps. Get her change into the cluster.
stage: front-page
cluster: {nodes: 2}
opening:
- kubectl get deployment web -o yaml | sed 's/photo-shop:1.0/photo-shop:2.0/' > mira.yaml
- "kubectl scale deployment web --replicas=$(replicas)  # Theo"
- "kubectl replace -f mira.yaml  # fails"
rules:
  allow: [{kind: Deployment, name: web}, {rule: containers}]
goals:
- goal: Visitors get version 2.0.
  feedback: An update is accepted only if it is based on the latest version of the object. A patch needs no version.
  expect: [{page: {contains: v2}}]
  hints: ["`kubectl set image` sends a patch with only the image."]
- goal: Theo's change is kept.
  after: [1]
  feedback: Without its `resourceVersion`, an old copy overwrites everything that has happened since. **Undo** takes that back.
  expect: [{replicas: {kind: Deployment, name: web, equals: $(replicas)}}]
  hints: [Theo has scaled the shop to $(replicas) replicas.]
takeaway: Both changes are in. The conflict was a protection, and the advice from the internet would have switched it off just before the sale.
solution: kubectl set image deployment/web photo-shop=photo-shop:2.0
wrong_answers:
- answer: sed '/resourceVersion/d' mira.yaml | kubectl replace -f -
  fails: [2]
  misconception: Removing the resourceVersion resolves a conflict.
