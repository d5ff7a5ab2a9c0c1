title: The forbidden release
type: diagnosis
variables:
  fault:
  - name: subject
    account: pipeline
    plant: kubectl patch rolebinding release -p '{"subjects":[{"kind":"User","name":"pipeline"}]}'
    fix: kubectl patch rolebinding release -p '{"subjects":[{"kind":"ServiceAccount","name":"pipeline","namespace":"default"}]}'
    why: The binding names a user `pipeline`, who has nothing to do with the ServiceAccount.
  - name: group
    account: pipeline
    plant: kubectl patch role release -p '{"rules":[{"apiGroups":["apps/v1"],"resources":["deployments"],"verbs":["get","patch"]}]}'
    fix: kubectl patch role release -p '{"rules":[{"apiGroups":["apps"],"resources":["deployments"],"verbs":["get","patch"]}]}'
    why: The rule has the version in its API group, so it matches no request.
  - name: account
    account: releaser
    plant: kubectl set serviceaccount deployment/pipeline default
    fix: kubectl set serviceaccount deployment/pipeline releaser
    why: The Pod does not use the ServiceAccount that has the permission.
task: >-
  Version 2.0 should have gone out by now, but the visitors still see the old design. Theo has narrowed the pipeline's permissions with a Role and a binding, both named
  `release`. You can change any object with `kubectl edit`. The terminal shows the pipeline's rehearsal: with `--dry-run=server`,
  the API server checks a change without making it.
stage: safe-front-page
cluster: {nodes: 1}
panels: [Roles, Permissions, Cluster]
changes:
  pipeline.yaml: |
    apiVersion: v1
    kind: ServiceAccount
    metadata:
      name: $(fault.account)
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata:
      name: release
    rules:
      - apiGroups: [apps]
        resources: [deployments]
        verbs: [get, patch]
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata:
      name: release
    subjects:
      - kind: ServiceAccount
        namespace: default
        name: $(fault.account)
    roleRef:
      kind: Role
      name: release
      apiGroup: rbac.authorization.k8s.io
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: pipeline
    spec:
      selector:
        matchLabels:
          app: pipeline
      template:
        metadata:
          labels:
            app: pipeline
        spec:
          serviceAccountName: $(fault.account)
          containers:
            - name: kubectl
              image: alpine/kubectl:1.35.4
              command: [sleep, infinity]
prepare: [kubectl rollout status deployment/web, kubectl rollout status deployment/pipeline]
setup: [{shell: $(fault.plant)}, {run: 45s}]
opening: ["kubectl exec deployment/pipeline -- kubectl set image deployment/web photo-shop=photo-shop:2.0 --dry-run=server"]
rules:
  allow:
  - {kind: RoleBinding}
  - {kind: Role}
  - {kind: Deployment, name: pipeline}
  - {kind: Deployment, name: web, fields: [spec.template]}
  - {rule: containers, name: web}
  - {kind: Pod}
goals:
- goal: The pipeline can release version 2.0, and visitors see it.
  feedback: A Pod's request is allowed only if a binding names its ServiceAccount, and the bound role has a matching rule. Read the error, and follow that chain.
  test: Run the pipeline
  do:
  - shell: kubectl set image deployment/web photo-shop=photo-shop:1.0; sleep 40
  - show: Visitors see version 1.0.
  - kubectl: {command: "exec deployment/pipeline -- kubectl set image deployment/web photo-shop=photo-shop:2.0 --dry-run=server", may_fail: true}
  - check: [{output: {contains: image updated}}]
  # A container cannot change objects here, so the release follows its rehearsal from outside.
  - shell: |
      kubectl exec deployment/pipeline -- kubectl set image deployment/web photo-shop=photo-shop:2.0 --dry-run=server &&
        kubectl set image deployment/web photo-shop=photo-shop:2.0 || true
  - run: 1m
  - show: The **pipeline** tries to release version 2.0.
  expect: [{page: {contains: v2}}]
  hints:
  - The error names who asked, and for what. Is that the subject of the binding, and does the rule have exactly these words?
  - {when: subject, hint: "The subject needs `kind: ServiceAccount`, and its `namespace`."}
  - {when: group, hint: An API group has no version.}
  - {when: account, hint: "Look at `serviceAccountName`."}
- goal: The pipeline can only read and patch Deployments, and no other Pod or user gains a permission.
  after: [1]
  feedback: >-
    Every subject of a binding gets the whole role, and a group includes all of its members. Read `kubectl auth can-i --list
    --as=system:serviceaccount:default:$(fault.account)`, and do the same for the account `default`.
  expect:
  - permissions:
      permitted:
      - subject: service account default/$(fault.account)
        namespaces: [default]
        rules: [{apiGroups: [apps], resources: [deployments], verbs: [get, list, watch, patch]}]
  hints: ["Repair the link that is broken, and add no new one."]
takeaway: >-
  The release is out. One link between the Pod and the rule was broken, and nothing had reported it, because the API server accepts any name in a
  Role or a binding.
solution: $(fault.fix)
walkthrough:
- symptom: The error names who asked, and for what.
  run: kubectl exec deployment/pipeline -- kubectl set image deployment/web photo-shop=photo-shop:2.0 --dry-run=server
  shows: Forbidden
- diagnose: $(fault.why)
  run: |
    kubectl describe role,rolebinding release
    kubectl describe deployment pipeline
  shows: [deployments, "Service Account:"]
- fix: Repair that link with `kubectl edit`, or in one line with `kubectl patch` or `kubectl set serviceaccount`.
- verify: The pipeline can release.
  run: kubectl exec deployment/pipeline -- kubectl set image deployment/web photo-shop=photo-shop:2.0 --dry-run=server
  shows: image updated
wrong_answers:
- answer: kubectl create rolebinding everyone --clusterrole=edit --group=system:serviceaccounts
  fails: [2]
  misconception: A broad role is a harmless way to end a `Forbidden` error.
  outcome: The release works. But every ServiceAccount in the cluster can now change the shop and read its Secrets.
