title: "Incident: the wrong page"
type: diagnosis
variables:
  name: [web, storefront, frontend]
  other: [experiment, prototype, sandbox]
  fault:
  - {name: copied-label, selector: app=$(name), label: $(name), fix: label pod $(other) app=$(other) --overwrite}
  - {name: other-application, selector: app=$(other), label: $(other), fix: set selector service $(name) app=$(name)}
  - {name: shared-label, selector: tier=frontend, label: $(other), fix: set selector service $(name) app=$(name)}
task: Customers report that the Service `$(name)` returns a page that does not belong to the shop. All Pods are ready, and there are no warnings. The Pod `client` has curl.
setup:
- kubectl: create deployment $(name) --image=nginx:1.27 --replicas=2
- patch: {kind: Deployment, name: $(name), patch: {spec: {template: {metadata: {labels: {tier: frontend}}}}}}
- kubectl: expose deployment $(name) --port=80 --selector=$(fault.selector)
- kubectl: run $(other) --image=httpd:2.4 --labels=app=$(fault.label),owner=ben,tier=frontend
- kubectl: run client --image=curlimages/curl:8.11.1 --command -- sleep infinity
- run: 2m
rules:
  allow:
  - {kind: Pod, name: $(other)}
  - {kind: Service, name: $(name), fields: [spec.selector]}
  - {kind: Deployment, name: $(name), fields: [spec.template.metadata.labels]}
goals:
- goal: The Service sends requests to the two Pods of the Deployment `$(name)`, and to nothing else.
  feedback: >-
    A Service sends requests to every ready Pod that its selector matches, whoever owns it. List the Service's endpoints, and compare their
    addresses with `kubectl get pods -o wide`.
  do:
  - shell: kubectl get endpointslices -l kubernetes.io/service-name=$(name) -o jsonpath='{.items[*].endpoints[*].targetRef.name}'
  expect: [{output: {matches: '$(name)-\S+ $(name)-\S+'}}]
  hints:
  - A Service sends requests to every ready Pod that matches its selector. Compare it with `kubectl get pods --show-labels`.
  - when: [other-application, shared-label]
    hint: The selector must be a label that only the Deployment's Pods have. Correct it with `kubectl edit service $(name)`.
  - when: copied-label
    hint: Change the label `app` of the Pod that does not belong there, with `kubectl label --overwrite`.
- goal: No Pod that belongs to somebody else has been deleted.
  after: [1]
  feedback: Somebody may still need a Pod that is not yours. **Undo** brings it back.
  expect: [{exists: {kind: Pod, name: $(other)}}]
  hints:
  - Select Undo. A Pod leaves a Service as soon as the selector no longer matches its labels.
solution: kubectl $(fault.fix)
walkthrough:
- symptom: Send several requests, because each may reach another Pod. This page is not from nginx.
  run: for i in 1 2 3 4 5 6; do kubectl exec client -- curl -s http://$(name); done | grep -e '<h1>' -e 'It works'
  shows: It works
- diagnose: The Deployment has two Pods, but the Service has another number of endpoints.
  run: kubectl describe service $(name)
  shows: ["Selector:", "Endpoints:"]
- diagnose: The selector matches Ben's Pod `$(other)`.
  run: kubectl get pods --show-labels
  shows: owner=ben
- fix: Select the label of the Deployment's Pods.
  when: other-application
  run: kubectl edit service $(name)
  replace:
    "app: $(other)": "app: $(name)"
- fix: Select a label that only the Deployment's Pods have.
  when: shared-label
  run: kubectl edit service $(name)
  replace:
    "tier: frontend": "app: $(name)"
- fix: Ben's Pod has the same label as the shop. He may still need the Pod, so change only the label.
  when: copied-label
  run: kubectl label pod $(other) app=$(other) --overwrite
- verify: Every request now gets the shop's page.
  run: for i in 1 2 3 4 5 6; do kubectl exec client -- curl -s http://$(name); done | grep -e '<h1>' -e 'It works'
  shows: Welcome to nginx
wrong_answers:
- {append: kubectl delete pod $(other), fails: [2], misconception: Deleting the cause is always a safe fix.}
