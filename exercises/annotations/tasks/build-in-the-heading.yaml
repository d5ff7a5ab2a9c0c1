title: Show the build in the heading
type: practice
variables:
  build: ["1191", "2048", "3307"]
task: >-
  The testers' copy of the shop shows its build number as its heading, so that they can quote it. The pipeline writes that number into the
  annotation `shop.example/build` of the Pod template, but the heading is a copy that somebody once typed, and it is long out of date.
stage: front-page
cluster: {nodes: 1}
panels: [Metadata, Cluster]
changes:
  web.yaml:
    "        app: web\n    spec:": "        app: web\n      annotations:\n        shop.example/build: \"$(build)\"\n    spec:"
    "photo-shop:1.0\n": "photo-shop:1.0\n          env:\n            - name: SHOP_TITLE\n              value: \"1100\"\n"
files:
  web.yaml: {}
rules:
  allow: [{kind: Deployment, name: web}]
goals:
- goal: The heading is `$(build)`.
  feedback: The Downward API reads the metadata of the Pod, and gives an empty value for a key that it does not find there.
  do: [{shell: "kubectl exec deployment/web -- printenv SHOP_TITLE || true"}]
  expect: [{output: {contains: $(build)}}, {page: {contains: $(build)}}]
  hints: ["Replace the `value` of `SHOP_TITLE` with a `valueFrom`, which has a `fieldRef`."]
- goal: When the pipeline changes the annotation in the template, the heading follows.
  after: [1]
  feedback: A `value` is only a copy, whereas the Downward API reads the metadata of each new Pod.
  test: Release the next build
  do:
  - shell: |
      kubectl patch deployment web -p '{"spec":{"template":{"metadata":{"annotations":{"shop.example/build":"4000"}}}}}'
      sleep 30
  - show: The pipeline has released **build 4000**.
  expect: [{page: {contains: "4000"}}]
  hints: ["The path is `metadata.annotations['shop.example/build']`."]
takeaway: The number now exists in one place. Changing it replaces the Pods, because it is in their template, and each new Pod reads its own annotation.
solution:
  files:
    web.yaml:
      'value: "1100"': "valueFrom:\n                fieldRef:\n                  fieldPath: metadata.annotations['shop.example/build']"
  run: kubectl apply -f web.yaml
