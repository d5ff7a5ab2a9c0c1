title: Run an image that names its user
type: exercise
minutes: 10
objectives:
- Satisfy runAsNonRoot without rebuilding an image.
variables:
  app: [mail, pages, search]
  user: [nonroot, app, web]
task: |
  The Pod `$(app)` does not start in the namespace `office`, which enforces the `restricted` Pod Security Standard. The Dockerfile
  of its image `$(app):1` ends with `USER $(user)`, and that user has the UID 65532. You cannot rebuild the image.
starter: |
  apiVersion: v1
  kind: Pod
  metadata:
    name: $(app)
    namespace: office
  spec:
    securityContext:
      runAsNonRoot: true
      seccompProfile:
        type: RuntimeDefault
    containers:
      - name: app
        image: $(app):1
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
              - ALL
opening:
- kubectl apply -f answer.yaml
- kubectl get pods -n office
cluster:
  nodes: 1
  images:
    $(app):1:
      entrypoint: [/app]
      user: $(user)
      files: {/app: ELF}
  start_delays: false
given:
- apiVersion: v1
  kind: Namespace
  metadata:
    name: office
    labels: {pod-security.kubernetes.io/enforce: restricted}
parts:
- type: manifest
  kinds: [Pod]
wait: 10s
goals:
- id: running
  points: 10
  goal: The container `app` of the Pod `$(app)` runs the image's own command in the namespace `office`.
  field: spec.securityContext
  explanation: The kubelet can verify the numeric user, and the container runs.
  feedback: The kubelet can verify only a numeric user. Read the message in the container's status.
  expect:
  - container:
      pod: $(app)
      namespace: office
      container: app
      state: running
      argv: [/app]
  hints:
  - "`kubectl describe pod` shows why the kubelet does not start the container."
  - The kubelet can verify only a numeric user. A security context can set one.
  - "Add `runAsUser: 65532`."

solution: |
  apiVersion: v1
  kind: Pod
  metadata:
    name: $(app)
    namespace: office
  spec:
    securityContext:
      runAsNonRoot: true
      runAsUser: 65532
      seccompProfile:
        type: RuntimeDefault
    containers:
      - name: app
        image: $(app):1
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
              - ALL
walkthrough:
- symptom: The kubelet cannot tell from a name whether the user is root.
  run: kubectl describe pod $(app) -n office
  shows: non-numeric user
- fix: Give it the number.
- verify: The container runs.
  run: kubectl get pods -n office
  shows: 1/1 Running
alternatives:
- description: The container's security context can contain all the settings.
  answer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: $(app), namespace: office}
    spec:
      containers:
      - name: app
        image: $(app):1
        securityContext:
          runAsNonRoot: true
          runAsUser: 65532
          allowPrivilegeEscalation: false
          capabilities: {drop: [ALL]}
          seccompProfile: {type: RuntimeDefault}
- description: Any UID other than 0 satisfies runAsNonRoot.
  answer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: $(app), namespace: office}
    spec:
      securityContext: {runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, seccompProfile: {type: RuntimeDefault}}
      containers:
      - name: app
        image: $(app):1
        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
wrong_answers:
- answer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: $(app), namespace: office}
    spec:
      securityContext: {runAsUser: 65532, seccompProfile: {type: RuntimeDefault}}
      containers:
      - name: app
        image: $(app):1
        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
  fails: rejected
  misconception: The restricted standard does not need runAsNonRoot if a UID is set.
- answer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: $(app), namespace: office}
    spec:
      securityContext: {runAsNonRoot: true, runAsUser: 0, seccompProfile: {type: RuntimeDefault}}
      containers:
      - name: app
        image: $(app):1
        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
  fails: rejected
  misconception: runAsNonRoot overrides runAsUser.
- answer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: $(app), namespace: office}
    spec:
      securityContext: {runAsNonRoot: true, runAsGroup: 65532, seccompProfile: {type: RuntimeDefault}}
      containers:
      - name: app
        image: $(app):1
        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
  fails: running
  misconception: A numeric group is sufficient for runAsNonRoot.
equivalent_mutants:
- mutation: set spec.securityContext.runAsUser to 65533
  reason: This UID is not root either.
