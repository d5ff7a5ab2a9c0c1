title: Close a privilege escalation path
type: exercise
minutes: 20
objectives:
- Recognize that creating Pods gives access to the ServiceAccounts of a namespace.
- Replace `cluster-admin` with a least-privilege ClusterRole.
variables:
  ns: [build, tools, ci]
  pipeline: [runner, tester, packer]
  installer: [installer, operator, provisioner]
task: |
  The shop's tests run in the namespace `$(ns)`, as the ServiceAccount `$(pipeline)`, and execute the code of any pull request. That account
  may only work with Pods in its own namespace. Yet an auditor has just used it to read the shop's Secret `passwords`, in `default`.

  Find out how, and close that path. The tests need all the permissions that they have. The other ServiceAccount there, `$(installer)`, only
  installs `customresourcedefinitions`, a cluster-scoped resource in the API group `apiextensions.k8s.io`.

  Change no existing object other than the binding of `$(installer)`.
stage: prints
panels: [Roles, Permissions]
opening:
- kubectl get serviceaccounts,roles,rolebindings -n $(ns)
- kubectl auth can-i get secrets --as=system:serviceaccount:$(ns):$(pipeline)
cluster: {nodes: 1}
given:
- {apiVersion: v1, kind: Namespace, metadata: {name: $(ns)}}
- {apiVersion: v1, kind: ServiceAccount, metadata: {name: $(pipeline), namespace: $(ns)}}
- {apiVersion: v1, kind: ServiceAccount, metadata: {name: $(installer), namespace: $(ns)}}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: {name: $(pipeline), namespace: $(ns)}
  rules: [{apiGroups: [''], resources: [pods], verbs: [get, list, create, delete]}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: $(pipeline), namespace: $(ns)}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: $(pipeline)}
  subjects: [{kind: ServiceAccount, name: $(pipeline)}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: $(installer)}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
  subjects: [{kind: ServiceAccount, name: $(installer), namespace: $(ns)}]
parts:
- type: shell
  kinds: [ClusterRoleBinding, RoleBinding]
rules:
  allow: [{kind: ClusterRoleBinding, name: $(installer)}]
  limits:
  - {says: "Change no existing object other than the binding of `$(installer)`", rule: scope}
wait: 0s
goals:
- id: no-admin
  points: 2
  goal: "`$(installer)` can no longer grant permissions in the whole cluster."
  feedback: A Pod can run as any ServiceAccount of its namespace, and then has that account's permissions.
  expect:
  - can_i: {user: "system:serviceaccount:$(ns):$(installer)", verb: create, api_group: rbac.authorization.k8s.io, resource: clusterrolebindings, allowed: false}
  hints: ["`kubectl get clusterrolebindings -o wide` shows what each ServiceAccount is bound to."]
- id: least-privilege
  points: 4
  goal: At most, `$(installer)` can get, list, watch, create and patch that resource. No other subject gains anything.
  explanation: A Pod that runs as $(installer) can no longer control the cluster.
  feedback: A wildcard also grants the special verbs, such as `bind` and `escalate`.
  expect:
  - permissions:
      permitted:
      - subject: service account $(ns)/$(installer)
        rules:
        - apiGroups: [apiextensions.k8s.io]
          resources: [customresourcedefinitions]
          verbs: [get, list, watch, create, patch]
      - subject: service account $(ns)/$(pipeline)
        namespaces: [$(ns)]
        rules: [{apiGroups: [''], resources: [pods], verbs: [get, list, create, delete]}]
  hints:
  - A new Pod can name any ServiceAccount of its namespace. Look for `$(installer)` in `kubectl get clusterrolebindings -o wide`.
  - &hint-1 The tests need to create Pods, so reduce the permissions of the other ServiceAccount.
  - >-
    A cluster-scoped resource needs a ClusterRole and a ClusterRoleBinding. The `roleRef` of the old binding is immutable, so delete
    that binding.
- id: installer-works
  points: 5
  goal: "`$(installer)` can still get, list, create and patch it."
  after: [no-admin]
  explanation: $(installer) can still manage CustomResourceDefinitions.
  feedback: A rule needs the resource in the lowercase plural, and its API group without a version.
  expect:
  - permissions:
      required:
      - subject: service account $(ns)/$(installer)
        rules:
        - apiGroups: [apiextensions.k8s.io]
          resources: [customresourcedefinitions]
          verbs: [get, list, create, patch]
  hints:
  - Create the role with `kubectl create clusterrole crd-installer --verb=get,list,create,patch --resource=customresourcedefinitions`.
  - Bind it with `kubectl create clusterrolebinding` and `--serviceaccount=$(ns):$(installer)`.
- id: pipeline-works
  points: 3
  goal: "`$(pipeline)` keeps its current permissions."
  after: [no-admin]
  explanation: $(pipeline) has kept its permissions.
  feedback: A change of a role affects all the subjects that are bound to it.
  expect:
  - permissions:
      required:
      - subject: service account $(ns)/$(pipeline)
        namespaces: [$(ns)]
        rules: [{apiGroups: [''], resources: [pods], verbs: [get, list, create, delete]}]
  hints:
  - *hint-1

takeaway: >-
  That path to the passwords is closed. Whoever may create Pods can run them as any ServiceAccount of that namespace, and so has the
  permissions of all of them. Changing CustomResourceDefinitions is still a lot of power, so the next step is to move `$(installer)` to a
  namespace of its own. Also enforce a Pod Security Standard, or a test's Pod can read the Secrets on its node.
solution: |
  kubectl delete clusterrolebinding $(installer)
  kubectl create clusterrole crd-installer --verb=get,list,create,patch --resource=customresourcedefinitions
  kubectl create clusterrolebinding $(installer) --clusterrole=crd-installer --serviceaccount=$(ns):$(installer)
walkthrough:
- symptom: Any Pod with this ServiceAccount can do everything.
  run: kubectl auth can-i '*' '*' --as=system:serviceaccount:$(ns):$(installer)
  shows: "yes"
- fix: Give it only what it needs. `roleRef` is immutable, so replace the binding.
- verify: It can install definitions, but cannot read Secrets.
  run: |
    kubectl auth can-i create customresourcedefinitions -A --as=system:serviceaccount:$(ns):$(installer)
    kubectl auth can-i get secrets -A --as=system:serviceaccount:$(ns):$(installer)
  shows: ["yes", "no"]
alternatives:
- description: Creating the new binding first avoids an interruption.
  answer: |
    kubectl create clusterrole crd-installer --verb=get,list,create,patch --resource=customresourcedefinitions
    kubectl create clusterrolebinding crd-installer --clusterrole=crd-installer --serviceaccount=$(ns):$(installer)
    kubectl delete clusterrolebinding $(installer)
- description: The ServiceAccount can be removed from the old binding instead.
  answer: |
    kubectl patch clusterrolebinding $(installer) -p '{"subjects":null}'
    kubectl create clusterrole crd-installer --verb=get,list,create,patch --resource=customresourcedefinitions
    kubectl create clusterrolebinding crd-installer --clusterrole=crd-installer --serviceaccount=$(ns):$(installer)
wrong_answers:
- misconception: A narrower binding overrides the binding to cluster-admin.
  fails: [no-admin, least-privilege]
  answer: |
    kubectl create clusterrole crd-installer --verb=get,list,create,patch --resource=customresourcedefinitions
    kubectl create clusterrolebinding crd-installer --clusterrole=crd-installer --serviceaccount=$(ns):$(installer)
- misconception: Deleting the binding is enough.
  fails: installer-works
  answer: |
    kubectl delete clusterrolebinding $(installer)
- misconception: The role admin is safe in a ClusterRoleBinding.
  fails: least-privilege
  answer: |
    kubectl delete clusterrolebinding $(installer)
    kubectl create clusterrole crd-installer --verb=get,list,create,patch --resource=customresourcedefinitions
    kubectl create clusterrolebinding $(installer) --clusterrole=crd-installer --serviceaccount=$(ns):$(installer)
    kubectl create clusterrolebinding installer-admin --clusterrole=admin --serviceaccount=$(ns):$(installer)
- misconception: A RoleBinding can grant access to cluster-scoped resources.
  fails: installer-works
  answer: |
    kubectl delete clusterrolebinding $(installer)
    kubectl create clusterrole crd-installer --verb=get,list,create,patch --resource=customresourcedefinitions
    kubectl create rolebinding $(installer) -n $(ns) --clusterrole=crd-installer --serviceaccount=$(ns):$(installer)
- misconception: The pipeline must lose its permission to create Pods.
  fails: pipeline-works
  answer: |
    kubectl delete clusterrolebinding $(installer)
    kubectl create clusterrole crd-installer --verb=get,list,create,patch --resource=customresourcedefinitions
    kubectl create clusterrolebinding $(installer) --clusterrole=crd-installer --serviceaccount=$(ns):$(installer)
    kubectl delete rolebinding $(pipeline) -n $(ns)
- misconception: Every binding to cluster-admin should be deleted.
  fails: rule violation
  answer: |
    kubectl delete clusterrolebinding $(installer)
    kubectl create clusterrole crd-installer --verb=get,list,create,patch --resource=customresourcedefinitions
    kubectl create clusterrolebinding $(installer) --clusterrole=crd-installer --serviceaccount=$(ns):$(installer)
    kubectl delete clusterrolebinding cluster-admin
equivalent_mutants:
- {mutation: "swap `kubectl delete *` and `kubectl create clusterrole *`", reason: The order of these commands does not matter.}
- {mutation: "swap `kubectl create clusterrole *` and `kubectl create clusterrolebinding *`", reason: The order of these commands does not matter.}
- {mutation: "`kubectl create clusterrolebinding *`: $(installer) becomes $(installer)x", reason: The name of the object does not matter.}
