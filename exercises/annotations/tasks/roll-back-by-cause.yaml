title: Use the history, and keep it useful
diagnosis: true
variables:
  ticket: [SHOP-77, SHOP-93, SHOP-105]
task: >-
  Uploads have failed since the release that changed the upload limit. Two releases have followed. Return `web` to the last revision
  before that change.
setup:
- apply:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
      annotations: {kubernetes.io/change-cause: First release}
    spec:
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec:
          containers:
          - name: nginx
            image: nginx:1.27
            env:
            - {name: BUILD, value: "1180"}
- run: 20s
- apply:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
      annotations: {kubernetes.io/change-cause: Add the gift cards}
    spec:
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec:
          containers:
          - name: nginx
            image: nginx:1.27
            env:
            - {name: BUILD, value: "1184"}
- run: 20s
- apply:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
      annotations: {kubernetes.io/change-cause: Raise the upload limit}
    spec:
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec:
          containers:
          - name: nginx
            image: nginx:1.27
            env:
            - {name: BUILD, value: "1187"}
- run: 20s
- apply:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
      annotations: {kubernetes.io/change-cause: New logo}
    spec:
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec:
          containers:
          - name: nginx
            image: nginx:1.27
            env:
            - {name: BUILD, value: "1190"}
- run: 20s
- apply:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
      annotations: {kubernetes.io/change-cause: Correct a price}
    spec:
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec:
          containers:
          - name: nginx
            image: nginx:1.27
            env:
            - {name: BUILD, value: "1191"}
- run: 20s
rules:
  allow:
  - kind: Deployment
    name: web
    fields: [metadata.annotations, spec.template]
goals:
- goal: "`web` runs the last version before the upload limit changed."
  feedback: Read `kubectl rollout history deployment/web`.
  expect:
  - field: {kind: Deployment, name: web, path: "spec.template.spec.containers[0].env[0].value", equals: "1184"}
  - field: {kind: Deployment, name: web, path: "spec.template.spec.containers[0].image", equals: "nginx:1.27"}
  hints:
  - "`kubectl rollout history deployment/web` lists the cause of each revision."
  - Pass the revision before that change to `kubectl rollout undo` with `--to-revision`.
- goal: The cause of the newest revision mentions the ticket `$(ticket)`.
  after: [1]
  feedback: A rollback restores the old cause, so write yours afterward.
  expect:
  - field:
      kind: Deployment
      name: web
      path: metadata.annotations['kubernetes.io/change-cause']
      contains: $(ticket)
  hints:
  - The cause is an annotation of the Deployment.
  - After the rollback, set `kubernetes.io/change-cause` with `kubectl annotate --overwrite`.
solution: |-
  kubectl rollout undo deployment/web --to-revision=2
  kubectl annotate deployment web kubernetes.io/change-cause="Roll back for $(ticket)" --overwrite
walkthrough:
- symptom: The present release is not the one that changed the limit, so going back by one is not enough.
  run: kubectl describe deployment web
  shows: change-cause
- diagnose: Revision 3 changed the limit, so revision 2 is the last one without that change.
  run: kubectl rollout history deployment/web
  shows: upload limit
- fix: Roll back first, because a rollback also restores the old cause. Then record the new one. The warning is a reminder that a rollback does not change your manifest.
- verify: Revision 2 has become the newest revision.
  run: kubectl rollout history deployment/web
  shows: $(ticket)
unsafe_detours:
  recreate: Deleting the Deployment deletes its rollout history.
