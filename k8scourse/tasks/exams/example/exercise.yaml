title: Library exam
type: exam
minutes: 30
task: >-
  You are on call for the systems of a library, in the namespace `default`. To send test requests, use
  `kubectl exec POD -- curl URL` with the Pod `kiosk`, `desk` or `van`.
variables:
  catalog: [catalog, shelves, titles, browse]
  loans: [loans, lending, circulation]
  port: [8080, 8443, 9000]
  # Stated values. A learner's objects have a wrong one, and the requirement names the right one.
  page:
  - {name: page-a, text: Search the library}
  - {name: page-b, text: Closed for renovation}
  - {name: page-c, text: Open from nine to five}
  - {name: page-d, text: Late returns cost 20 cents}
  replicas: [2, 3, 4]
  client: [kiosk, desk, van]
  account: [reader, writer, owner]
  pool: [{name: batch, node: n2}, {name: gpu, node: n3}, {name: spot, node: n4}]
  resource: [configmaps, secrets, persistentvolumeclaims, services]
cluster:
  nodes:
  - n1
  - {name: n2, labels: {pool: batch}, taints: ["workload=batch:NoSchedule"]}
  - {name: n3, labels: {pool: gpu}, taints: ["workload=gpu:NoSchedule"]}
  - {name: n4, labels: {pool: spot}, taints: ["workload=spot:NoSchedule"]}
  provisioners: [disks.example.com]
  images:
    registry.example/loans:2: {listens: [$(port)]}
manifest: shared.yaml
goals:
- id: catalog
  title: Catalog
  points: 4
  manifest: catalog.yaml
  goal: >-
    `http://$(catalog)` returns the page in the ConfigMap `$(page.name)`. The Deployment `$(catalog)` has $(replicas) replicas.
  do: [{kubectl: exec kiosk -- curl -sS -m 5 http://$(catalog)}]
  expect: [{output: {stdout_contains: $(page.text)}}]
  faults:
  - id: mount-path
    object: Deployment/$(catalog)
    set: {"spec.template.spec.containers[0].volumeMounts[0].mountPath": /var/www/html}
  - id: no-service
    object: Service/$(catalog)
    delete: true
- id: loans
  title: Loans
  points: 6
  manifest: loans.yaml
  goal: >-
    The Pod `$(client)` can fetch `http://$(loans)`. The Pods of `$(loans)` accept connections only from Pods with the label
    `app=$(client)`, on TCP port $(port). They store their data on a volume of the StorageClass `disks`, and get the variable
    `PASSWORD` from the key `$(account)` of the Secret `$(loans)-database`.
  do: [{kubectl: exec $(client) -- curl -sSf -m 5 http://$(loans)}]
  expect:
  - output: {exit: 0}
  - connect: {from: 203.0.113.9, to: svc/default/$(loans), port: 80, allowed: false}
- id: reminders
  title: Reminders
  points: 6
  manifest: reminders.yaml
  goal: >-
    The Deployment `reminders` runs on the node with the label `pool=$(pool.name)`, and tolerates only its taint. It uses the
    ServiceAccount `reminders`, which can get and list `$(resource)` in this namespace, and nothing else.
  expect:
  - count: {kind: Pod, selector: app=reminders, where: {spec.nodeName: $(pool.node), spec.serviceAccountName: reminders}, equals: 1}
  - permissions:
      required:
      - subject: service account default/reminders
        namespaces: [default]
        rules: [{apiGroups: [""], resources: [$(resource)], verbs: [get, list]}]
