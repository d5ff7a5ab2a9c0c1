title: Repair a role that allows nothing
diagnosis: true
variables:
  user: [dana, ines, yuki]
task: >-
  `$(user)` should be able to list Deployments and CronJobs, and to run commands in Pods. The API server accepted this Role without a warning,
  but every rule has an error.
setup:
- kubectl: run web --image=nginx:1.27
- kubectl: create rolebinding $(user) --role=operator --user=$(user)
- run: 20s
files:
  role.yaml: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata:
      name: operator
    rules:
      - apiGroups: ["apps/v1"]
        resources: ["deployments"]
        verbs: ["list"]
      - apiGroups: ["apps"]
        resources: ["CronJob"]
        verbs: ["list"]
      - apiGroups: [""]
        resources: ["pods"]
        verbs: ["get", "exec"]
opening:
- kubectl apply -f role.yaml
goals:
- goal: "`kubectl get deployments,cronjobs --as=$(user)` works."
  feedback: A rule needs the resource in the lowercase plural, and its API group without a version. Each error message has the exact words.
  expect:
  - can_i:
      user: $(user)
      verb: list
      api_group: apps
      resource: deployments
      namespace: default
      allowed: true
  - can_i: {user: $(user), verb: list, api_group: batch, resource: cronjobs, namespace: default, allowed: true}
  hints:
  - "`kubectl api-resources | grep -i cronjob` shows the resource name and the API group."
  - An API group has no version, and a resource is written in the lowercase plural.
- goal: "`kubectl exec web --as=$(user) -- ls` works."
  feedback: A subresource needs its own entry in a rule, and its own verb. The error message has both.
  expect:
  - can_i: {user: $(user), verb: get, resource: pods, namespace: default, allowed: true}
  - can_i: {user: $(user), verb: create, resource: pods, subresource: exec, namespace: default, allowed: true}
  hints:
  - Run the command. The error names the verb and the resource.
  - Running a command needs a rule of its own, for a subresource.
- goal: "`$(user)` can do nothing else, except read Deployments, CronJobs, Pods and logs."
  after: [1, 2]
  feedback: A rule allows every combination of its resources and verbs.
  expect:
  - permissions:
      permitted:
      - subject: user $(user)
        namespaces: [default]
        rules:
        - {apiGroups: ["", apps, batch], resources: [deployments, cronjobs, pods, pods/log], verbs: [get, list, watch]}
        - {apiGroups: [""], resources: [pods/exec], verbs: [get, create]}
  hints:
  - A rule allows every combination of its resources and verbs. Grant `create` only on `pods/exec`.
solution:
  files:
    role.yaml: |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: operator
      rules:
        - apiGroups: ["apps"]
          resources: ["deployments"]
          verbs: ["list"]
        - apiGroups: ["batch"]
          resources: ["cronjobs"]
          verbs: ["list"]
        - apiGroups: [""]
          resources: ["pods"]
          verbs: ["get"]
        - apiGroups: [""]
          resources: ["pods/exec"]
          verbs: ["create"]
  run: kubectl apply -f role.yaml
walkthrough:
- symptom: Each error names the verb, the resource and the API group that a rule must have.
  run: kubectl get deployments,cronjobs --as=$(user)
  shows: Forbidden
- diagnose: "`exec` is not a verb. The request is for a subresource."
  run: kubectl exec web --as=$(user) -- ls
  shows: pods/exec
- fix: "Copy the names from the errors: groups without a version, and resources in the lowercase plural. The subresource gets its own rule."
- verify: The requests are allowed.
  run: |
    kubectl get deployments,cronjobs --as=$(user)
    kubectl exec web --as=$(user) -- echo hello
  shows: ["No resources", "hello"]
