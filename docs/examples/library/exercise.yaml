title: Library exam
kind: exam
minutes: 30
task: >-
  You are on call for the systems of a library, in the namespace `default`. To send test requests, use
  `kubectl exec POD -- curl URL` with the Pod `kiosk`, `desk` or `van`.
variables:
  catalog: [catalog, shelves, titles, browse]
  loans: [loans, lending, circulation]
  port: [8080, 8443, 9000]
  # Stated values. The requirements describe them in words that the objects do not contain.
  page:
  - {name: page-a, text: Search the library, purpose: lets readers look for a book}
  - {name: page-b, text: Closed for renovation, purpose: says that builders are at work}
  - {name: page-c, text: Open from nine to five, purpose: tells readers when they can visit}
  - {name: page-d, text: Late returns cost 20 cents, purpose: explains the fines}
  size: [{replicas: 2, needed: one Pod}, {replicas: 3, needed: two Pods}, {replicas: 4, needed: three Pods}]
  client:
  - {app: kiosk, place: the self-service terminal}
  - {app: desk, place: the counter where the staff works}
  - {app: van, place: the mobile library}
  account:
  - {key: reader, power: can only look up records}
  - {key: writer, power: can change records but not the schema}
  - {key: owner, power: can also change the schema}
  pool:
  - {name: batch, node: n2, purpose: jobs that run overnight}
  - {name: gpu, node: n3, purpose: work that needs a graphics card}
  - {name: spot, node: n4, purpose: work that may be interrupted to save money}
  reads:
  - {resource: configmaps, meaning: the objects with settings that are not confidential}
  - {resource: secrets, meaning: the objects with passwords}
  - {resource: persistentvolumeclaims, meaning: the requests for storage}
  - {resource: services, meaning: the objects that give applications a stable address}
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
    `http://$(catalog)` returns the page that $(page.purpose), from the ConfigMap that already has it. The load needs
    $(size.needed), and the Deployment runs exactly one spare Pod in addition.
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
    The Pod of $(client.place) can fetch `http://$(loans)`. The Pods of `$(loans)` accept connections only from Pods with that
    Pod's `app` label, on TCP port $(port). They store their data on a volume of the cluster's StorageClass, and get the password
    of the database account that $(account.power) from the Secret `$(loans)-database`.
  do: [{kubectl: exec $(client.app) -- curl -sSf -m 5 http://$(loans)}]
  expect:
  - output: {exit: 0}
  - connect: {from: 203.0.113.9, to: svc/default/$(loans), port: 80, allowed: false}
- id: reminders
  title: Reminders
  points: 6
  manifest: reminders.yaml
  goal: >-
    The Deployment `reminders` runs in the node pool for $(pool.purpose). It uses the
    ServiceAccount `reminders`, which can get and list $(reads.meaning) in this namespace, and nothing else.
  expect:
  - count: {kind: Pod, selector: app=reminders, where: {spec.nodeName: $(pool.node), spec.serviceAccountName: reminders}, equals: 1}
  - permissions:
      required:
      - subject: service account default/reminders
        namespaces: [default]
        rules: [{apiGroups: [""], resources: [$(reads.resource)], verbs: [get, list]}]
