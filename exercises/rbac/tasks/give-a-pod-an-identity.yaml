title: Give the monitoring its own identity
variables:
  name: [monitor, watcher, observer]
task: >-
  `$(name)` reads Pods and their logs. To make it work, somebody granted `view` to the ServiceAccount `default`, so the public web server
  has that access too. The narrower Role `log-reader` exists, but nothing uses it.
given:
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: quick-fix}
  subjects:
  - {kind: ServiceAccount, name: default, namespace: default}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: {name: log-reader}
  rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list]
  - apiGroups: [""]
    resources: [pods/log]
    verbs: [get]
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec:
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        containers:
        - {name: nginx, image: "nginx:1.27"}
files:
  $(name).yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: $(name)
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: $(name)
      template:
        metadata:
          labels:
            app: $(name)
        spec:
          containers:
            - name: busybox
              image: busybox:1.37
              command:
                - sleep
                - infinity
opening:
- kubectl apply -f $(name).yaml
- kubectl get roles,rolebindings -o wide
wait: 2m
rules:
  allow:
  - {kind: RoleBinding}
goals:
- goal: The `$(name)` Pod runs as a ServiceAccount named `$(name)`.
  feedback: If no new Pod appears, read `kubectl events --types=Warning`.
  expect:
  - count:
      kind: Pod
      selector: app=$(name)
      where: {spec.serviceAccountName: $(name), status.phase: Running}
      equals: 1
  hints:
  - Read `Service Account` in `kubectl describe pods`.
  - Create the ServiceAccount, and add `serviceAccountName` to the Pod template, next to `containers`.
- goal: That ServiceAccount can read Pods and their logs, and nothing else.
  feedback: A suitable Role exists. Test with `--as=system:serviceaccount:default:$(name)`.
  expect:
  - permissions:
      required:
      - subject: service account default/$(name)
        namespaces: [default]
        rules: [{apiGroups: [""], resources: [pods], verbs: [get, list]}, {apiGroups: [""], resources: [pods/log], verbs: [get]}]
      permitted:
      - subject: service account default/$(name)
        namespaces: [default]
        rules: [{apiGroups: [""], resources: [pods, pods/log], verbs: [get, list, watch]}]
  hints:
  - "`kubectl describe roles` shows a Role that fits."
  - Bind `log-reader` with `--serviceaccount=default:$(name)`.
- goal: The ServiceAccount `default` can no longer read Pods.
  expect:
  - can_i:
      user: system:serviceaccount:default:default
      verb: list
      resource: pods
      namespace: default
      allowed: false
  hints:
  - "`kubectl get rolebindings -o wide` lists the subjects of each binding."
  - Delete the binding that names `default`.
solution:
  files:
    $(name).yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: $(name)
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: $(name)
        template:
          metadata:
            labels:
              app: $(name)
          spec:
            serviceAccountName: $(name)
            containers:
              - name: busybox
                image: busybox:1.37
                command:
                  - sleep
                  - infinity
  run: |-
    kubectl create serviceaccount $(name)
    kubectl apply -f $(name).yaml
    kubectl create rolebinding $(name) --role=log-reader --serviceaccount=default:$(name)
    kubectl delete rolebinding quick-fix
walkthrough:
- diagnose: Find the binding for `default`, and a Role that fits.
  run: |
    kubectl get rolebindings -o wide
    kubectl get roles
  shows: ["quick-fix", "log-reader"]
- fix: Give the application its own ServiceAccount and binding. Delete the old binding last.
- verify: Only the new ServiceAccount can list Pods.
  run: |
    kubectl auth can-i list pods --as=system:serviceaccount:default:$(name)
    kubectl auth can-i list pods --as=system:serviceaccount:default:default
  shows: ["yes", "no"]
wrong_answers:
- append: |
    kubectl create role shell --verb=create --resource=pods/exec
    kubectl create rolebinding shell --role=shell --serviceaccount=default:$(name)
  fails: [2]
  misconception: Reading logs needs the permission to run commands.
