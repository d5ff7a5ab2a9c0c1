title: "Incident: the wrong page"
diagnosis: true
variables:
  name: [web, storefront, frontend]
  other: [experiment, prototype, sandbox]
task: Customers report that the Service `$(name)` returns a page that does not belong to the shop. All Pods are ready, and there are no warnings. The Pod `client` has curl.
setup:
- kubectl: create deployment $(name) --image=nginx:1.27 --replicas=2
- kubectl: expose deployment $(name) --port=80
- kubectl: run $(other) --image=httpd:2.4 --labels=app=$(name),owner=ben
- kubectl: run client --image=curlimages/curl:8.11.1 --command -- sleep infinity
- run: 2m
rules:
  allow:
  - {kind: Pod, name: $(other)}
  - {kind: Service, name: $(name), fields: [spec.selector]}
  - {kind: Deployment, name: $(name), fields: [spec.template.metadata.labels]}
goals:
- goal: The Service sends requests to the two Pods of the Deployment `$(name)`, and to nothing else.
  feedback: List the Service's endpoints, and compare their addresses with `kubectl get pods -o wide`.
  do:
  - shell: kubectl get endpointslices -l kubernetes.io/service-name=$(name) -o jsonpath='{.items[*].endpoints[*].targetRef.name}'
  expect: [{output: {matches: '$(name)-\S+ $(name)-\S+'}}]
  hints:
  - A Service sends requests to every ready Pod that matches its selector. Try `kubectl get pods --show-labels`.
  - Change the label `app` of the Pod that does not belong there, with `kubectl label --overwrite`.
- goal: No Pod that belongs to somebody else has been deleted.
  after: [1]
  feedback: Somebody may still need that Pod. Select Undo, and find a smaller change.
  expect: [{exists: {kind: Pod, name: $(other)}}]
  hints:
  - Select Undo. A Pod leaves a Service as soon as the selector no longer matches its labels.
solution: kubectl label pod $(other) app=$(other) --overwrite
wrong_answers:
- {answer: kubectl delete pod $(other), fails: [2], misconception: Deleting the cause is always a safe fix.}
