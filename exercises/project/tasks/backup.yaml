title: Back up the shop
minutes: 10
task: Your files can recreate most of the shop, but not its Secrets. Velero runs in the namespace `velero`. Add a Schedule named `shop` there, with the API version `velero.io/v1`.
files:
  shop/backup.yaml: ""
goals:
- goal: The Schedule `shop` creates a backup at least once an hour.
  feedback: "`kubectl get schedules,backups -n velero` shows what Velero has accepted and made."
  do: [{run: 61m}, {kubectl: get backups -n velero}]
  expect: [{output: {contains: shop-}}]
  hints: &hints
  - "`spec.schedule` is a cron expression, as in a CronJob."
  - List the namespace under `spec.template.includedNamespaces`.
- goal: A restore brings back the deleted Secret `orders`, and the backups cover no other namespace.
  after: [1]
  feedback: The `template` of a Schedule is the `spec` of each Backup.
  do:
  - run: 61m
  - shell: |
      kubectl delete secret -n shop orders
      kubectl create -f - <<EOF
      apiVersion: velero.io/v1
      kind: Restore
      metadata: {name: trial, namespace: velero}
      spec: {backupName: `kubectl get backups -n velero -o jsonpath='{.items[-1].metadata.name}'`}
      EOF
  - run: 10s
  expect:
  - exists: {kind: Secret, namespace: shop, name: orders}
  - field: {kind: Schedule, namespace: velero, name: shop, path: spec.template.includedNamespaces, equals: [shop]}
  hints: *hints
takeaway: The shop's objects are backed up. The data in the volume is not, and needs a volume snapshot or a database dump in addition.
solution:
  files:
    shop/backup.yaml: |
      apiVersion: velero.io/v1
      kind: Schedule
      metadata:
        name: shop
        namespace: velero
      spec:
        schedule: "0 * * * *"
        template:
          includedNamespaces: [shop]
  run: kubectl apply -f shop/
