title: Take cluster-admin from a status page
type: exercise
minutes: 25
objectives:
- Derive the permissions of a program from the requests that it makes.
- Choose the binding that reaches a resource, and nothing more.
variables:
  account: [status-page, reporter, dashboard]
  other: [staging, print-lab, accounting]
  workload: [deployments, replicasets, statefulsets]
  core: [pods, services]
  global: [nodes, persistentvolumes, namespaces]
task: |
  The Deployment `status` in the namespace `tools` shows the staff what is running. Its installation guide said to grant `cluster-admin`, and
  Theo did. A security review has now found that the `wiki` beside it controls the whole cluster too.

  The status page runs the kubectl commands in its ConfigMap `checks`, and makes no other requests. Give it only the permissions that it
  needs. You can use commands or `access.yaml`. To run a command as the page does, put `kubectl exec -n tools deployment/status --` before it.

  Change only roles, bindings and the ServiceAccount of `status`, and keep its image and its command.
stage: front-page
cluster: {nodes: 1}
panels: [Roles, Permissions]
setup:
- shell: |
    for name in tools staging print-lab accounting; do kubectl create namespace $name; done
    kubectl create clusterrolebinding status-install --clusterrole=cluster-admin --serviceaccount=tools:default
    kubectl create deployment wiki -n tools --image=nginx:1.27-alpine
- create:
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: checks, namespace: tools}
    data:
      checks.sh: |
        kubectl get $(workload) -n default
        kubectl get $(workload) -n $(other)
        kubectl get $(core) -n default
        kubectl get $(global)
- create:
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: status, namespace: tools}
    spec:
      selector: {matchLabels: {app: status}}
      template:
        metadata: {labels: {app: status}}
        spec:
          containers:
          - name: kubectl
            image: alpine/kubectl:1.35.4
            command: [sleep, infinity]
            volumeMounts: [{name: checks, mountPath: /checks}]
          volumes: [{name: checks, configMap: {name: checks}}]
- run: 10s
files:
  access.yaml: ""
opening: ["kubectl get deployments,serviceaccounts,configmaps -n tools"]
rules:
  allow:
  - {kind: Role}
  - {kind: RoleBinding}
  - {kind: ClusterRole}
  - {kind: ClusterRoleBinding}
  - {kind: Deployment, name: status, namespace: tools}
  - {rule: security, name: status}
  limits:
  - {says: "Change only roles, bindings and the ServiceAccount of `status`", rule: scope}
  - {says: "keep its image and its command", rule: [containers, command]}
goals:
- id: own-account
  points: 2
  goal: The Pod of `status` runs as a ServiceAccount of its own, named `$(account)`.
  feedback: A Pod can use only a ServiceAccount of its own namespace, and names it in `serviceAccountName`.
  expect:
  - effects: {kind: Deployment, name: status, namespace: tools, has: {account: $(account)}}
  - exists: {kind: ServiceAccount, name: $(account), namespace: tools}
  - all_ready: {kind: Deployment, name: status, namespace: tools}
  hints:
  - Create the account in `tools`, and name it in the Pod template. `kubectl edit deployment status -n tools` opens the template.
- id: checks-work
  points: 4
  goal: Every command in `checks` works in that Pod.
  after: [own-account]
  feedback: A RoleBinding applies only in its own namespace, whichever namespace its subject is in. A `Forbidden` error names the missing rule.
  do:
  - kubectl: exec -n tools deployment/status -- kubectl get $(workload) -n default
  - kubectl: exec -n tools deployment/status -- kubectl get $(workload) -n $(other)
  - kubectl: exec -n tools deployment/status -- kubectl get $(core) -n default
  - kubectl: exec -n tools deployment/status -- kubectl get $(global)
  expect: [{output: {exit: 0}}]
  hints:
  - Read `kubectl describe configmap checks -n tools`. For each command, note the resource and the namespace.
  - A RoleBinding belongs in the namespace that is read. One of the resources is in no namespace, so no RoleBinding can reach it.
- id: least-privilege
  points: 4
  goal: The account can read only those resources, and only where the commands read them. It can change nothing, and nobody else gains a permission.
  after: [checks-work]
  feedback: A ClusterRoleBinding grants every rule of its role in every namespace, and `view` covers many more resources than the page reads.
  expect:
  - permissions:
      permitted:
      - subject: service account tools/$(account)
        namespaces: [default, $(other)]
        rules: [{apiGroups: [apps], resources: [$(workload)], verbs: [get, list, watch]}]
      - subject: service account tools/$(account)
        namespaces: [default]
        rules: [{apiGroups: [""], resources: [$(core)], verbs: [get, list, watch]}]
      - subject: service account tools/$(account)
        rules: [{apiGroups: [""], resources: [$(global)], verbs: [get, list, watch]}]
      - {subject: service account tools/default, cluster_role: cluster-admin}
  hints:
  - The two namespaces need different rules. Give the cluster-scoped resource a ClusterRole that has nothing else.
- id: wiki
  points: 2
  goal: The wiki has no more permissions than a Pod in a new namespace.
  feedback: All Pods that name no account share the ServiceAccount `default` of their namespace.
  causes:
  - when: [{can_i: {user: "system:serviceaccount:tools:default", verb: delete, resource: nodes, allowed: true}}]
    text: The wiki runs as the ServiceAccount `default` of `tools`, which still has `cluster-admin`. A new binding takes nothing away from an old one.
  expect:
  - can_i: {user: "system:serviceaccount:tools:default", verb: delete, resource: nodes, allowed: false}
  - permissions:
      permitted: [{subject: service account tools/$(account), cluster_role: cluster-admin}]
  hints: ["`kubectl get clusterrolebindings -o wide | grep tools` finds the binding from the installation guide."]
takeaway: >-
  The status page still works, and a stolen token now shows only a few lists. The wiki had `cluster-admin` because it shared an account with
  the page, so give every program that calls the API an account of its own.
solution: |
  kubectl create serviceaccount $(account) -n tools
  kubectl create role status --verb=list --resource=$(workload),$(core)
  kubectl create rolebinding status --role=status --serviceaccount=tools:$(account)
  kubectl create role status -n $(other) --verb=list --resource=$(workload)
  kubectl create rolebinding status -n $(other) --role=status --serviceaccount=tools:$(account)
  kubectl create clusterrole status --verb=list --resource=$(global)
  kubectl create clusterrolebinding status --clusterrole=status --serviceaccount=tools:$(account)
  kubectl patch deployment status -n tools -p '{"spec":{"template":{"spec":{"serviceAccountName":"$(account)"}}}}'
  kubectl delete clusterrolebinding status-install
alternatives:
- description: The roles can have all three verbs that read.
  replace: [--verb=list, "--verb=get,list,watch"]
- description: RoleBindings can grant one ClusterRole in both namespaces.
  answer: |
    kubectl delete clusterrolebinding status-install
    kubectl create serviceaccount $(account) -n tools
    kubectl set serviceaccount deployment status $(account) -n tools
    for resource in $(workload) $(core) $(global); do
      kubectl create clusterrole list-$resource --verb=list --resource=$resource
    done
    kubectl create rolebinding workloads --clusterrole=list-$(workload) --serviceaccount=tools:$(account)
    kubectl create rolebinding workloads -n $(other) --clusterrole=list-$(workload) --serviceaccount=tools:$(account)
    kubectl create rolebinding $(core) --clusterrole=list-$(core) --serviceaccount=tools:$(account)
    kubectl create clusterrolebinding $(global) --clusterrole=list-$(global) --serviceaccount=tools:$(account)
wrong_answers:
- replace: ["create clusterrolebinding status ", "create rolebinding status-global "]
  fails: checks-work
  misconception: A ClusterRole always applies to the whole cluster.
- replace: ["--resource=$(global)", "--resource=$(global),$(workload),$(core)"]
  fails: least-privilege
  misconception: A ClusterRoleBinding affects only cluster-scoped resources.
- replace: ["kubectl delete clusterrolebinding status-install\n", ""]
  fails: wiki
  misconception: A narrower binding replaces a wider one.
- replace: ["status -n $(other)", "status -n tools"]
  fails: checks-work
  misconception: A RoleBinding belongs in the namespace of its ServiceAccount.
equivalent_mutants:
- {mutation: "swap `kubectl *` and `kubectl *`", reason: A binding may exist before its role and its subjects.}
- {mutation: "`kubectl create *rolebinding status *`: status becomes statusx", reason: The name of a binding does not matter.}
