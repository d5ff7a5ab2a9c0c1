title: Reconnect the gallery
type: exercise
minutes: 15
objectives:
- Follow a failed request from one Service to the next.
- Choose a selector that matches exactly the right Pods, also after a rollout.
variables:
  track: [stable, live, production]
  fault:
  - {name: selector, selector: run, target: http}
  - {name: port-name, selector: app, target: htpp}
  - {name: port-number, selector: app, target: 9376}
task: |
  Mira has started `albums-preview`, a second copy of `albums` without any pictures, and Theo has rewritten the Service `albums` for
  the occasion. Every Pod is ready, and yet the visitors get an error instead of the gallery.

  Both Deployments must stay as they are, so repair the Service in the editor. Change only its selector and its ports.
stage: gallery-on-volume
cluster: {nodes: 1}
panels: [Cluster+labels]
changes:
  albums.yaml:
    "        app: albums\n    spec:": "        app: albums\n        track: $(track)\n    spec:"
    "args: [albums]\n": "args: [albums]\n          ports:\n            - name: http\n              containerPort: 8080\n"
setup:
- apply:
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: albums-preview}
    spec:
      selector: {matchLabels: {app: albums, track: preview}}
      template:
        metadata: {labels: {app: albums, track: preview}}
        spec:
          containers: [{name: photo-shop, image: "photo-shop:1.0", args: [albums], ports: [{name: http, containerPort: 8080}]}]
- apply:
    apiVersion: v1
    kind: Service
    metadata: {name: albums}
    spec: {selector: {$(fault.selector): albums}, ports: [{port: 80, targetPort: $(fault.target)}]}
- run: 10s
starter: |
  apiVersion: v1
  kind: Service
  metadata:
    name: albums
  spec:
    selector:
      $(fault.selector): albums
    ports:
      - port: 80
        targetPort: $(fault.target)
opening:
- kubectl get pods
- kubectl exec photographer -- curl -sS -m 3 http://web
parts:
- type: manifest
  kinds: [Service]
rules:
  limits:
  - {says: "Both Deployments must stay as they are", kind: Deployment}
  - {says: "repair the Service in the editor", rule: [scope, decoys]}
  - {says: "Change only its selector and its ports", rule: [exposure, settings]}
goals:
- id: reachable
  points: 3
  goal: "`http://albums` answers requests."
  field: spec
  feedback: A Service forwards to the `targetPort` of the ready Pods that its selector matches.
  do: [{kubectl: {command: "exec photographer -- curl -sSf -m 3 http://albums/healthz", may_fail: true}}]
  expect: [{output: {exit: 0}}]
  hints:
  - "`kubectl describe service albums` shows the selector, the target port and the endpoints. Compare them with `kubectl describe pods`."
  - The selector must match the labels of the Pods. A `targetPort` that is not a number must be the name of a container port.
- id: right-pods
  points: 4
  goal: Every visitor sees the six pictures, also after the next rollout of `albums`.
  after: [reachable]
  field: spec.selector
  feedback: A selector matches every Pod that has its labels, and `pod-template-hash` changes with each rollout.
  causes:
  - when: [{field: {kind: Service, name: albums, path: spec.selector, equals: {app: albums}}}]
    text: The Service selects every Pod labeled `app=albums`, and not all of them have the pictures.
  - when: [{field: {kind: Service, name: albums, path: spec.selector.track, equals: preview}}]
    text: The Service selects the Pod of the preview, which has no pictures.
  test: Roll out albums
  do:
  - shell: kubectl rollout restart deployment albums; sleep 60
  - show: The Pod of **albums** has been replaced.
  expect: [{gallery: 6}]
  hints:
  - In `kubectl get pods --show-labels`, which label stays the same in a rollout, and differs for the preview?
  - "Select `app: albums` and `track: $(track)`."
- id: no-preview
  points: 3
  goal: The Service selects the Pod of `albums`, and not that of `albums-preview`.
  field: spec.selector
  feedback: A Service selects every Pod that has all the labels of its selector.
  expect: [{effects: {kind: Service, name: albums, has: {backends: [Deployment/albums]}}}]
  hints: ["Compare the selector with `kubectl get pods --show-labels`."]
takeaway: >-
  The gallery is back for everyone. The error appeared at `web`, but its cause was one Service further on. A Service knows nothing about
  Deployments, so only labels can keep the preview out.
solution: |
  apiVersion: v1
  kind: Service
  metadata:
    name: albums
  spec:
    selector:
      app: albums
      track: $(track)
    ports:
      - port: 80
        targetPort: http
walkthrough:
- diagnose: Two Pods have the label `app=albums`, and only `track` tells them apart for good.
  run: kubectl get pods -l app=albums --show-labels
  shows: track=$(track)
- fix: Select both labels, and forward to the port that the container names.
- verify: The pictures are back.
  run: kubectl exec photographer -- curl -sS http://web
  shows: alps
alternatives:
- description: The target port can be a number.
  replace: ["targetPort: http", "targetPort: 8080"]
- description: The type can be stated.
  append: "  type: ClusterIP"
wrong_answers:
- replace: ["    track: $(track)\n", ""]
  fails: [right-pods, no-preview]
  misconception: A Service selects the Deployment that has its name.
- replace: ["      targetPort: http\n", ""]
  fails: reachable
  misconception: A Service detects the port on which the Pods listen.
- replace: ["track: $(track)", "track: preview"]
  fails: [right-pods, no-preview]
  misconception: A Service is correct as soon as it has endpoints.
equivalent_mutants:
- {mutation: drop spec.selector.app, reason: No other Pod has this track.}
