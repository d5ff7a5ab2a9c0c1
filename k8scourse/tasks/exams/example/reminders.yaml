apiVersion: v1
kind: ServiceAccount
metadata: {name: reminders}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: read-settings}
rules: [{apiGroups: [""], resources: [$(resource)], verbs: [get, list]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: reminders}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: read-settings}
subjects: [{kind: ServiceAccount, name: reminders, namespace: default}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: reminders}
spec:
  selector: {matchLabels: {app: reminders}}
  template:
    metadata: {labels: {app: reminders}}
    spec:
      serviceAccountName: reminders
      nodeSelector: {pool: $(pool.name)}
      tolerations: [{key: workload, value: $(pool.name), effect: NoSchedule}]
      containers: [{name: main, image: "registry.example/reminders:1"}]
