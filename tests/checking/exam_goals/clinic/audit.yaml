apiVersion: v1
kind: ServiceAccount
metadata: {name: auditor}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: auditor}
rules: [{apiGroups: [""], resources: [pods], verbs: [list]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: auditor}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: auditor}
subjects: [{kind: ServiceAccount, name: auditor, namespace: default}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: auditor}
spec:
  selector: {matchLabels: {app: auditor}}
  template:
    metadata: {labels: {app: auditor}}
    spec:
      serviceAccountName: auditor
      nodeSelector: {zone: vault}
      tolerations: [{key: dedicated, value: vault, effect: NoExecute}]
      containers: [{name: main, image: "registry.example/auditor:1"}]
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: report}
spec:
  schedule: 0 3 * * *
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers: [{name: main, image: "busybox:1.37", command: [echo, report]}]
---
apiVersion: batch/v1
kind: Job
metadata: {name: first-report}
spec:
  template:
    spec:
      restartPolicy: Never
      containers: [{name: main, image: "busybox:1.37", command: [echo, report]}]
---
apiVersion: v1
kind: Pod
metadata: {name: console}
spec:
  containers: [{name: main, image: "busybox:1.37", command: [sleep, infinity]}]
