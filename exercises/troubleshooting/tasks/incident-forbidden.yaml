title: "Incident: the report is forbidden"
type: diagnosis
variables:
  name: [report, audit, summary]
task: The nightly report runs as the ServiceAccount `$(name)` in the namespace `ci`, and fails with `Forbidden` when it lists the Pods in `default`. A colleague says that the Role is correct.
setup:
- kubectl: create namespace ci
- kubectl: create serviceaccount $(name) -n ci
- kubectl: create role pod-reader --verb=get,list --resource=pods
- kubectl: create rolebinding $(name) --role=pod-reader --serviceaccount=default:$(name)
rules:
  allow: [{kind: RoleBinding, namespace: default}]
goals:
- goal: The ServiceAccount can list the Pods in `default`.
  feedback: >-
    A role applies only to the subjects of a binding, which must match in kind, name and namespace. Reproduce it with `kubectl auth can-i` and
    `--as`.
  expect: [{can_i: {user: "system:serviceaccount:ci:$(name)", verb: list, resource: pods, namespace: default, allowed: true}}]
  hints:
  - Read the subject in `kubectl describe rolebinding $(name)`.
  - A ServiceAccount is identified by its name and its namespace. Correct the binding with `kubectl edit`.
- goal: It has no more permissions than the Role grants, and nobody else gains any.
  after: [1]
  feedback: Permissions add up, so a second binding or a wider role grants more, and a group includes all of its members.
  expect:
  - permissions:
      permitted:
      - subject: service account ci/$(name)
        namespaces: [default]
        rules: [{apiGroups: [""], resources: [pods], verbs: [get, list]}]
  hints:
  - "`kubectl get rolebindings -o wide` lists every subject. Bind only the existing Role, and only to this ServiceAccount."
solution: |
  kubectl patch rolebinding $(name) --type=json -p '[{"op": "replace", "path": "/subjects/0/namespace", "value": "ci"}]'
walkthrough:
- symptom: Reproduce the error as the ServiceAccount.
  run: kubectl get pods --as=system:serviceaccount:ci:$(name)
  shows: Forbidden
- diagnose: The binding names a ServiceAccount in `default`. The one in `ci` is another subject.
  run: kubectl describe rolebinding $(name)
  shows: ServiceAccount
- fix: Correct the namespace of the subject. The binding stays where the Pods are.
  run: kubectl edit rolebinding $(name)
  replace:
    "ServiceAccount\n  name: $(name)\n  namespace: default": "ServiceAccount\n  name: $(name)\n  namespace: ci"
- verify: The request is allowed.
  run: kubectl auth can-i list pods --as=system:serviceaccount:ci:$(name)
  shows: "yes"
wrong_answers:
- {answer: "kubectl create rolebinding wide --clusterrole=view --serviceaccount=ci:$(name)", fails: [2], misconception: A broader role is a harmless fix.}
