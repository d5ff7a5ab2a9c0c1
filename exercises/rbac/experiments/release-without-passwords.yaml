title: Can Ann update the shop, and nothing else?
type: experiment
task: >-
  In **role-based access control (RBAC)**, a **role** lists actions (**verbs**) on kinds of things (**resources**, which belong to **API groups**).
  A **binding** gives it to a person, in one team's area, a **namespace**, or in the whole **cluster**. **Deployments** run a team's programs, and
  **Secrets** hold its passwords. Ann is new in the shop's team.
cluster: {nodes: 1}
panels: [Roles]
setup:
- shell: |
    kubectl create namespace shop
    kubectl create namespace billing
    kubectl create deployment web --image=photo-shop:1.0 --replicas=0 -n shop
    kubectl create deployment invoices --image=nginx:1.27 --replicas=0 -n billing
    kubectl create secret generic passwords --from-literal=staff=sesame -n shop
files:
  ann.yaml: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata:
      name: developer
    rules:
      - resources: [deployments]
        apiGroups: [apps]
        verbs: [get]
      - resources: [secrets]
        apiGroups: [""]
        verbs: [get, list]
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRoleBinding
    metadata: {name: ann}
    subjects:
      - {kind: User, name: ann}
    roleRef:
      apiGroup: rbac.authorization.k8s.io
      kind: ClusterRole
      name: developer
controls:
- label: Deployments
  field: rules[0].verbs
  options: {read: [get], read and change: [get, patch]}
- label: Secrets
  field: rules[1]
  options:
    read and list: {resources: [secrets], apiGroups: [""], verbs: [get, list]}
    only list: {resources: [secrets], apiGroups: [""], verbs: [list]}
    nothing: null
- label: The role applies
  lines: '^kind: \w*Binding\nmetadata:.*(\n .*)*'
  options:
    everywhere: "kind: ClusterRoleBinding\nmetadata: {name: ann}"
    in billing: "kind: RoleBinding\nmetadata: {name: ann, namespace: billing}"
    in shop: "kind: RoleBinding\nmetadata: {name: ann, namespace: shop}"
wait: 0s
goals:
- goal: Can Ann update the shop?
  do:
  - shell: kubectl get deployment web -n shop --as=ann || true
  - show: Ann tries to **read** (`get`) the shop's Deployment.
  - request: {method: PATCH, url: /apis/apps/v1/namespaces/shop/deployments/web, user: ann, content_type: application/merge-patch+json, body: {}}
  - show: Ann tries to **change** (`patch`) the shop's Deployment.
  expect: [{accepted: true}]
  explanation: Her role allows `patch` on Deployments, and her binding covers the namespace `shop`.
  causes:
  - when: &in-billing [{exists: {kind: RoleBinding, name: ann, namespace: billing}}]
    text: Her binding is in `billing`, so the role counts for nothing in `shop`.
  - when: [{field: {kind: ClusterRole, name: developer, path: "rules[0].verbs", excludes: patch}}]
    text: Her role does not list `patch`, and whatever is not listed is forbidden.
- goal: Is she refused when she asks for the shop's passwords?
  do:
  - shell: kubectl get secret passwords -n shop --as=ann || true
  - show: Ann tries to **read** (`get`) the Secret with the passwords.
  - shell: kubectl get secrets -n shop --as=ann -o jsonpath='{.items[*].data.staff}' | base64 -d
  - show: Ann asks for the **list** of all Secrets in `shop`.
  expect: [{output: {not_contains: sesame}}]
  explanation: Nothing gives her `get` or `list` on the Secrets in `shop`.
  causes:
  - when: [{can_i: {user: ann, verb: get, resource: secrets, namespace: shop, allowed: true}}]
    text: Her role lets her read Secrets, and she finds the password `sesame`.
  - when: [{can_i: {user: ann, verb: list, resource: secrets, namespace: shop, allowed: true}}]
    text: She still finds `sesame`. A list contains the whole Secrets, and not only their names.
- goal: Are the programs of `billing` safe from her changes?
  do:
  - shell: kubectl get deployment invoices -n billing --as=ann || true
  - show: Ann tries to **read** (`get`) a Deployment of another team.
  - request: {method: PATCH, url: /apis/apps/v1/namespaces/billing/deployments/invoices, user: ann, content_type: application/merge-patch+json, body: {}}
  - show: Ann tries to **change** (`patch`) a Deployment of another team.
  expect: [{rejected: {code: 403}}]
  explanation: She would need both `patch` in her role and a binding that covers `billing`.
  causes:
  - when: *in-billing
    text: A RoleBinding gives her the role in its own namespace, and this one is in `billing`.
  - when: [{exists: {kind: ClusterRoleBinding, name: ann}}]
    text: A ClusterRoleBinding gives her the role in every namespace.
takeaway: >-
  The role says what, and the binding says who and where. You must still trust Ann: her update could make the shop print its passwords.
