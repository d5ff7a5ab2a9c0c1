title: Bring back a deleted namespace
type: practice
variables:
  name: [gallery, showroom, portfolio]
task: The namespace `$(name)` was deleted a few minutes ago. Velero has two backups, and only one of them contains it.
addons: [velero]
setup:
- kubectl: create namespace $(name)
- kubectl: create namespace staff
- kubectl: create deployment albums --image=httpd:2.4 -n $(name)
- kubectl: create configmap covers --from-literal=summer=beach.jpg -n $(name)
- run: 1m
- create: {apiVersion: velero.io/v1, kind: Backup, metadata: {name: amber, namespace: velero}, spec: {includedNamespaces: [staff]}}
- create: {apiVersion: velero.io/v1, kind: Backup, metadata: {name: birch, namespace: velero}, spec: {includedNamespaces: [$(name)]}}
- kubectl: delete namespace $(name)
- run: 3m
files: {restore.yaml: ""}
opening: [kubectl get backups -n velero]
goals:
- goal: The ConfigMap `covers` is back in `$(name)`, with its data.
  feedback: >-
    A Restore brings back only what its Backup includes. It must be in the namespace `velero`, and runs only once. Read `spec` of each Backup,
    and `status` of your Restore.
  expect: [{field: {kind: ConfigMap, namespace: $(name), name: covers, path: data.summer, equals: beach.jpg}}]
  hints: &hints
  - "`kubectl get backups -n velero -o yaml` shows `includedNamespaces` for each."
  - Write a Restore like the one in the lesson, with the right `backupName`, and apply it.
- goal: The Deployment `albums` has a ready Pod.
  expect: [{field: {kind: Deployment, namespace: $(name), name: albums, path: status.readyReplicas, equals: 1}}]
  hints: *hints
solution:
  files:
    restore.yaml: |
      apiVersion: velero.io/v1
      kind: Restore
      metadata:
        name: $(name)
        namespace: velero
      spec:
        backupName: birch
  run: kubectl apply -f restore.yaml
walkthrough:
- diagnose: Compare what the backups include.
  run: kubectl get backups -n velero -o custom-columns=NAME:.metadata.name,NAMESPACES:.spec.includedNamespaces
  shows: birch
- fix: A Restore names the backup, and belongs in Velero's namespace.
- verify: The objects are back.
  run: kubectl get configmaps,deployments -n $(name)
  shows: ["covers", "albums 1/1"]
