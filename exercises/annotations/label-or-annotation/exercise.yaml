title: Choose between labels and annotations
type: exercise
panels: [Metadata, Cluster]
minutes: 10
objectives:
- Decide which metadata belongs in labels and which in annotations.
- Make a Pod visible to a selector.
variables:
  app: [shop, forum, wiki]
  component: [frontend, gateway, search]
  version: [1.4.0, 2.0.1, 3.2.5]
task: |
  The Pod `$(app)` is running, but the Service `$(component)` has no endpoints. Its selector is
  `app.kubernetes.io/component=$(component)`. The mistake is in the Pod's metadata.
starter: |
  apiVersion: v1
  kind: Pod
  metadata:
    name: $(app)
    annotations:
      app.kubernetes.io/component: $(component)
      app.kubernetes.io/version: "$(version)"
      example.com/description: "Serves the public $(app) pages. Contact the storefront team before changing it."
  spec:
    containers:
      - name: web
        image: nginx:1.27
opening:
- kubectl apply -f answer.yaml
- kubectl get pods --show-labels
- kubectl get endpointslices
cluster: {nodes: 1, start_delays: false}
given:
- apiVersion: v1
  kind: Service
  metadata: {name: $(component)}
  spec: {selector: {app.kubernetes.io/component: $(component)}, ports: [{port: 80}]}
parts:
- type: manifest
  kinds: [Pod]
goals:
- id: component
  points: 4
  goal: The Pod is a ready endpoint of the Service `$(component)`.
  field: metadata.labels
  explanation: The Service selects the Pod.
  feedback: A Service selects Pods only by their labels.
  expect:
  - names: {kind: Pod, selector: app.kubernetes.io/component=$(component), equals: [$(app)]}
  - count: {kind: EndpointSlice, where: {"endpoints[0].targetRef.name": $(app)}, equals: 1}
  - condition: {kind: Pod, name: $(app), type: Ready}
  hints:
  - &hint-1 Selectors look at only one section of the metadata.
  - Move `app.kubernetes.io/component` to `metadata.labels`.
- id: version
  points: 3
  goal: "`kubectl get pods -l app.kubernetes.io/version=$(version)` lists the Pod."
  field: metadata.labels
  explanation: The Pod can be selected by its version.
  feedback: A selector matches labels, and never annotations.
  expect:
  - names: {kind: Pod, selector: app.kubernetes.io/version=$(version), equals: [$(app)]}
  hints:
  - *hint-1
  - Move `app.kubernetes.io/version` to `metadata.labels`.
- id: description
  points: 3
  goal: The Pod's `example.com/description` keeps its exact value.
  field: metadata.annotations
  after: [component]
  explanation: The description is still an annotation.
  feedback: A label's value allows only a few characters, while an annotation can hold any string.
  expect:
  - field:
      kind: Pod
      name: $(app)
      path: metadata.annotations['example.com/description']
      equals: Serves the public $(app) pages. Contact the storefront team before changing it.
  hints:
  - A label value has at most 63 characters and no spaces, so one of the three entries cannot be a label.
  - Leave the description in `metadata.annotations`.

solution: |
  apiVersion: v1
  kind: Pod
  metadata:
    name: $(app)
    labels:
      app.kubernetes.io/component: $(component)
      app.kubernetes.io/version: "$(version)"
    annotations:
      example.com/description: "Serves the public $(app) pages. Contact the storefront team before changing it."
  spec:
    containers:
      - name: web
        image: nginx:1.27
walkthrough:
- symptom: The selector matches no Pod.
  run: kubectl describe service $(component)
  shows: ["Selector:", "Endpoints:"]
- diagnose: The Pod has this key as an annotation, and selectors look only at labels.
  run: kubectl describe pod $(app)
  shows: ["Labels:", "app.kubernetes.io/"]
- fix: Make the two keys labels. The description is not a valid label value, so it stays an annotation.
- verify: The Service has found the Pod.
  run: kubectl describe service $(component)
  shows: "Endpoints: 10."
alternatives:
- description: The same keys may also remain as annotations.
  answer: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: $(app)
      labels: {app.kubernetes.io/component: $(component), app.kubernetes.io/version: "$(version)"}
      annotations:
        app.kubernetes.io/component: $(component)
        app.kubernetes.io/version: "$(version)"
        example.com/description: "Serves the public $(app) pages. Contact the storefront team before changing it."
    spec: {containers: [{name: web, image: "nginx:1.27"}]}
- description: Additional labels do not affect the selectors.
  answer: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: $(app)
      labels: {app.kubernetes.io/component: $(component), app.kubernetes.io/version: "$(version)", app.kubernetes.io/name: $(app)}
      annotations: {example.com/description: "Serves the public $(app) pages. Contact the storefront team before changing it."}
    spec: {containers: [{name: web, image: "nginx:1.27"}]}
wrong_answers:
- answer: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: $(app)
      labels:
        app.kubernetes.io/component: $(component)
        app.kubernetes.io/version: "$(version)"
        example.com/description: "Serves the public $(app) pages. Contact the storefront team before changing it."
    spec: {containers: [{name: web, image: "nginx:1.27"}]}
  fails: rejected
  misconception: A label can hold any string.
- answer: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: $(app)
      labels: {app.kubernetes.io/component: $(component)}
      annotations:
        app.kubernetes.io/version: "$(version)"
        example.com/description: "Serves the public $(app) pages. Contact the storefront team before changing it."
    spec: {containers: [{name: web, image: "nginx:1.27"}]}
  fails: version
  misconception: Well-known annotations can be used in selectors.
- answer: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: $(app)
      labels: {component: $(component), app.kubernetes.io/version: "$(version)"}
      annotations:
        example.com/description: "Serves the public $(app) pages. Contact the storefront team before changing it."
    spec: {containers: [{name: web, image: "nginx:1.27"}]}
  fails: component
  misconception: A key matches without its prefix.
- answer: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: $(app)
      labels:
        app.kubernetes.io/component: $(component)
        app.kubernetes.io/version: "$(version)"
    spec: {containers: [{name: web, image: "nginx:1.27"}]}
  fails: description
  misconception: Metadata that cannot be a label must be removed.
equivalent_mutants:
- {mutation: "set spec.containers[0].name to *", reason: The container's name does not matter.}
