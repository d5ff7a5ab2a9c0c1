title: Clinic
type: exam
minutes: 30
task: Repair the systems of a clinic.
variables:
  memory: [64Mi, 128Mi]
addons: [minikube]
cluster:
  nodes:
  - n1
  - {name: n2, labels: {zone: vault}, taints: ["dedicated=vault:NoExecute"]}
  - {name: n3, labels: {zone: lab}, taints: ["dedicated=lab:NoExecute"]}
manifest: shared.yaml
goals:
- id: portal
  title: Portal
  points: 4
  manifest: portal.yaml
  goal: "`http://portal` shows the opening hours. Its memory limit is $(memory)."
  do: [{kubectl: exec desk -- curl -sSf -m 5 http://portal}]
  expect: [{output: {stdout_contains: Open}}]
- id: records
  title: Records
  points: 4
  manifest: records.yaml
  goal: The desk reaches the records, which get their password from the Secret `login`.
  expect: [{connect: {from: default/desk, to: svc/default/records, port: 5432, allowed: true}}]
- id: audit
  title: Audit
  points: 4
  manifest: audit.yaml
  goal: The auditor runs in the vault, and can list Pods.
  expect: [{can_i: {user: "system:serviceaccount:default:auditor", verb: list, resource: pods, namespace: default, allowed: true}}]
