title: The tidied manifest
type: practice
variables:
  tier: [storefront, public, edge]
  build: [1204, 1311, 1450]
task: >-
  Theo has added some metadata to the shop, and applied both files. The Service was accepted, `web.yaml` was not, and now visitors
  are refused. The Service is as it should be. Repair `web.yaml`, and keep all the information in it.
stage: front-page
cluster: {nodes: 2}
panels: [Metadata, Cluster]
changes:
  services.yaml: {"    app: web\n": "    app: web\n    tier: $(tier)\n"}
files:
  web.yaml:
    "  name: web\n": |2
        name: web
        labels:
          shop.example/on-call: ada@shop.example
        annotations:
          shop.example/build: $(build)
    "        app: web\n    spec:": "        app: web\n      annotations:\n        tier: $(tier)\n    spec:"
opening: [kubectl get pods]
rules:
  allow: [{kind: Deployment, name: web, fields: [metadata, spec.template.metadata]}, {kind: Pod}]
  limits:
  - {says: The Service is as it should be, kind: Service, name: web}
  - {says: "Repair `web.yaml`", rule: decoys}
goals:
- goal: Visitors see the gallery, also after the Pods are replaced.
  feedback: >-
    A Service selects Pods by their labels, and new Pods get only those in the Pod template. Compare `Selector` in `kubectl describe service
    web` with `kubectl get pods --show-labels`.
  test: Replace the Pods
  do:
  - show: Visitors ask for the gallery.
  - shell: kubectl delete pods -l app=web; sleep 20
  - show: The Pods of **web** are replaced.
  expect: [{gallery: 6}]
  hints:
  - Select **Apply**, and fix what the server rejects. Then compare the Service's selector with the Pod template.
  - A selector looks only at labels. In the template, move `tier` from `annotations` to `labels`.
- goal: "The server accepts `web.yaml`, and `kubectl describe deployment web` shows the contact `ada@shop.example` and the build $(build), under their keys."
  feedback: A label's value allows only a few characters, while an annotation can hold any string. YAML reads unquoted digits as a number.
  causes:
  - when: [{field: {kind: Deployment, name: web, path: 'metadata.annotations["shop.example/on-call"]', absent: true}}]
    text: The Deployment `web` has no annotation with the contact, so `kubectl describe` cannot show it.
  do: [{kubectl: apply --dry-run=server -f /web.yaml}, {kubectl: describe deployment web}]
  expect:
  - output: {contains: "shop.example/on-call: ada@shop.example"}
  - output: {matches: "(?s).*shop.example/build(: |=)$(build).*"}
  hints:
  - Nothing selects by these two, and an `@` is not allowed in a label.
  - Put both under `annotations`, and put quotes around the number.
takeaway: >-
  The gallery is back. The Service selects by `tier`, so that has to be a label of the Pods. The contact and the build only describe the
  Deployment, so they are annotations.
solution:
  files:
    web.yaml:
      "  name: web\n": |2
          name: web
          annotations:
            shop.example/on-call: ada@shop.example
            shop.example/build: "$(build)"
      "        app: web\n    spec:": "        app: web\n        tier: $(tier)\n    spec:"
  run: kubectl apply -f web.yaml
walkthrough:
- diagnose: The Service asks for a label that no Pod has.
  run: |
    kubectl describe service web
    kubectl get pods --show-labels
  shows: ["Selector:", app=web]
- fix: "`tier` becomes a label of the Pods. The contact becomes an annotation, and the build a string."
- verify: The Service has found the new Pods.
  run: kubectl describe service web
  shows: "Endpoints: 10.*"
wrong_answers:
- replace: ["        tier: $(tier)\n", ""]
  append: kubectl label pods -l app=web tier=$(tier)
  fails: [1]
  misconception: A label on a Pod reaches its replacement.
  outcome: The shop works until its Pods are replaced. New Pods get only the labels in the template, so the Service selects none of them.
- replace:
  - |2-
            app: web
            tier: $(tier)
        spec:
  - |2-
            app: web
          annotations:
            tier: $(tier)
        spec:
  fails: [1]
  misconception: A selector also matches annotations.
  outcome: The server accepts the file, but `tier` is still an annotation in the Pod template. A selector matches only labels, so the Service finds no Pod.
