title: Record three facts in the right place
variables:
  name: [gallery, showroom, portfolio]
  team: [media, design, content]
task: >-
  Record these facts on the Deployment `$(name)`, under the keys `example.com/team`, `example.com/dashboard` and `example.com/contact`.
  Its team is `$(team)`, its dashboard is `https://grafana.example.com/d/$(name)`, and its contact is `$(team)@example.com`.
given:
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: $(name)}
  spec:
    selector:
      matchLabels: {app: $(name)}
    template:
      metadata:
        labels: {app: $(name)}
      spec:
        containers:
        - {name: nginx, image: "nginx:1.27"}
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
    labels: {example.com/team: storefront}
  spec:
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        containers:
        - {name: nginx, image: "nginx:1.27"}
rules:
  allow:
  - kind: Deployment
    name: $(name)
    fields: [metadata.labels, metadata.annotations]
goals:
- goal: The monthly cost report, which selects Deployments by team, finds `$(name)`.
  feedback: Try `kubectl get deployments -l example.com/team=$(team)`.
  expect:
  - names:
      kind: Deployment
      selector: example.com/team=$(team)
      equals: [$(name)]
  hints:
  - Can a selector match an annotation?
  - Store the team with `kubectl label`.
- goal: The dashboard and the contact are stored unchanged.
  feedback: Which characters can a label value contain?
  expect:
  - field:
      kind: Deployment
      name: $(name)
      path: metadata.annotations['example.com/dashboard']
      equals: https://grafana.example.com/d/$(name)
  - field:
      kind: Deployment
      name: $(name)
      path: metadata.annotations['example.com/contact']
      equals: $(team)@example.com
  hints:
  - A label value cannot contain characters such as `/` and `@`.
  - Store both with `kubectl annotate`, and put each value in quotes.
solution: |-
  kubectl label deployment $(name) example.com/team=$(team)
  kubectl annotate deployment $(name) example.com/dashboard=https://grafana.example.com/d/$(name) example.com/contact=$(team)@example.com
walkthrough:
- fix: The report selects by team, so that is a label. The other two values are not valid in a label, and nothing selects them.
- verify: The selector finds the Deployment.
  run: kubectl get deployments -l example.com/team=$(team)
  shows: $(name)
wrong_answers:
- answer: >-
    kubectl annotate deployment $(name) example.com/team=$(team) example.com/dashboard=https://grafana.example.com/d/$(name) example.com/contact=$(team)@example.com
  fails: [1]
  misconception: Selectors match annotations.
