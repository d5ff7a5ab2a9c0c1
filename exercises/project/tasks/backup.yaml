title: Back up and restore
minutes: 15
task: |
  Your files can recreate most of the shop, but not its Secrets. Velero runs in the namespace `velero`. Write a Schedule, and a Restore for emergencies, in which `scheduleName` selects the latest backup. Then rehearse: apply the Schedule, run `sleep 3600`, close the shop with `kubectl delete secret/passwords deployment/web`, and restore it.
files:
  shop/backup.yaml: ""
  recovery/restore.yaml: ""
goals:
- goal: The Schedule `shop` backs up the namespace `shop`, and no other, at least once an hour.
  feedback: "`kubectl get schedules,backups -n velero` shows what Velero has accepted and made."
  do: [{run: 61m}, {kubectl: get backups -n velero}]
  expect:
  - field: {kind: Schedule, namespace: velero, name: shop, path: spec.template.includedNamespaces, equals: [shop]}
  - output: {contains: shop-}
  hints: ["The API version is `velero.io/v1`. `spec.schedule` is a cron expression, and `spec.template` is the `spec` of each Backup."]
- goal: After that deletion, `kubectl create -f recovery/restore.yaml` brings back a shop that takes orders.
  after: [1]
  feedback: "`kubectl describe restores -n velero` shows the result of a restore."
  do:
  - run: 61m
  - kubectl: delete -n shop secret/passwords deployment/web
  - run: 40s
  - kubectl: create -f /recovery/restore.yaml
  - run: 1m
  - {kubectl: {command: "exec -n default visitor -- curl -sS -m 3 -d picture=alps http://web.shop/orders", may_fail: true}}
  expect: [{output: {contains: Thank you}}]
  hints: ["The Restore also belongs in the namespace `velero`. Its `spec` needs only `scheduleName`."]
takeaway: You have a backup, and you know that it can be restored. It has the objects from etcd, but not the files in the volumes.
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
    recovery/restore.yaml: |
      apiVersion: velero.io/v1
      kind: Restore
      metadata:
        name: shop
        namespace: velero
      spec:
        scheduleName: shop
  run: kubectl apply -f shop/
walkthrough:
- fix: A Restore that names a Schedule uses its latest backup. It stays outside `shop/`, so that it is not applied with every release.
- verify: The Schedule exists. Check deletes the shop and restores it.
  run: kubectl get schedules -n velero
  shows: shop
