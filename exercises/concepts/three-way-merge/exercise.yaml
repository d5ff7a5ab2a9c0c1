title: Predict what kubectl apply changes
type: exercise
terminal: false
minutes: 15
objectives:
- Predict which fields `kubectl apply` sets, removes and keeps.
variables:
  replicas:
  - first: "replicas: 3"
    second: "# This file does not set replicas."
    edit: ", also delete the line `replicas: 3`"
    answer: one
    wrong: five
    reason: Only the previous file had the field, so it is removed and returns to its default of 1.
  - first: "replicas: 3"
    second: "replicas: 3"
    edit: ""
    answer: three
    wrong: five
    reason: The file has the field, so its value is restored.
  - first: "# This file does not set replicas."
    second: "# This file does not set replicas."
    edit: ""
    answer: five
    wrong: one
    reason: Neither version of the file has the field, so the live value is kept.
  labels:
  - {in_file: team, by_hand: owner, team: removed, owner: kept}
  - {in_file: owner, by_hand: team, team: kept, owner: removed}
  image:
  - {file: "1.0", live: "2.0", answer: older, wrong: newer}
  - {file: "2.0", live: "1.0", answer: newer, wrong: older}
task: |
  You open the shop with this file:

  ```yaml
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
    labels:
      app: web
      $(labels.in_file): shop
  spec:
    $(replicas.first)
    selector:
      matchLabels:
        app: web
    template:
      metadata:
        labels:
          app: web
      spec:
        containers:
          - name: photo-shop
            image: photo-shop:$(image.file)
  ```

  During the night, Theo is on call, and runs these commands:

      kubectl scale deployment web --replicas=5
      kubectl label deployment web $(labels.by_hand)=shop
      kubectl set image deployment/web photo-shop=photo-shop:$(image.live)

  In the morning, you know nothing of that. You delete the label `$(labels.in_file)` from the file$(replicas.edit), and apply the file again. Predict the result.
stage: address
cluster: {nodes: 2}
setup:
- apply: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
      labels:
        app: web
        $(labels.in_file): shop
    spec:
      $(replicas.first)
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - name: photo-shop
              image: photo-shop:$(image.file)
- kubectl: scale deployment web --replicas=5
- kubectl: label deployment web $(labels.by_hand)=shop
- kubectl: set image deployment/web photo-shop=photo-shop:$(image.live)
parts:
- type: choice
  then:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
        labels:
          app: web
      spec:
        $(replicas.second)
        selector:
          matchLabels:
            app: web
        template:
          metadata:
            labels:
              app: web
          spec:
            containers:
              - name: photo-shop
                image: photo-shop:$(image.file)
wait: 0s
goals:
- id: replicas
  points: 3
  question: What is the value of `replicas`?
  explanation: $(replicas.reason)
  feedback: Check which versions of the file have this field.
  options:
    one: {text: "1", expect: [{replicas: {kind: Deployment, name: web, equals: 1}}]}
    three: {text: "3", expect: [{replicas: {kind: Deployment, name: web, equals: 3}}]}
    five: {text: "5", expect: [{replicas: {kind: Deployment, name: web, equals: 5}}]}
  hints: &hints
  - "`kubectl apply` compares the file, the previously applied file and the live object."
  - A field in the file is set. A field that was only in the previous file is removed. Other fields are kept.
  - A removed field returns to its default, if it has one.
- id: team
  points: 2
  question: What happens to the label `team`?
  explanation: "`apply` removes a label only if the previously applied file had it."
  feedback: Check whether the previously applied file had this label.
  options:
    removed:
      text: It is removed.
      expect: [{field: {kind: Deployment, name: web, path: metadata.labels.team, absent: true}}]
    kept:
      text: It is kept.
      expect: [{field: {kind: Deployment, name: web, path: metadata.labels.team, equals: shop}}]
  hints: *hints
- id: owner
  points: 2
  question: What happens to the label `owner`?
  explanation: "`apply` removes a label only if the previously applied file had it."
  feedback: Check whether the previously applied file had this label.
  options:
    removed:
      text: It is removed.
      expect: [{field: {kind: Deployment, name: web, path: metadata.labels.owner, absent: true}}]
    kept:
      text: It is kept.
      expect: [{field: {kind: Deployment, name: web, path: metadata.labels.owner, equals: shop}}]
  hints: *hints
- id: image
  points: 3
  question: Which image does the Pod template have?
  explanation: The file sets the image, so the live value is overwritten.
  feedback: "`apply` also compares the file with the live object."
  options:
    older:
      text: "`photo-shop:1.0`"
      expect:
      - field: {kind: Deployment, name: web, path: "spec.template.spec.containers[0].image", equals: "photo-shop:1.0"}
    newer:
      text: "`photo-shop:2.0`"
      expect:
      - field: {kind: Deployment, name: web, path: "spec.template.spec.containers[0].image", equals: "photo-shop:2.0"}
  hints: *hints

solution: |
  replicas: $(replicas.answer)
  team: $(labels.team)
  owner: $(labels.owner)
  image: $(image.answer)
no_alternatives_reason: Each question has one correct option.
wrong_answers:
- answer: |
    replicas: $(replicas.wrong)
    team: $(labels.team)
    owner: $(labels.owner)
    image: $(image.answer)
  fails: replicas
  misconception: The previously applied file does not affect the number of replicas.
- answer: |
    replicas: $(replicas.answer)
    team: $(labels.owner)
    owner: $(labels.owner)
    image: $(image.answer)
  fails: team
  misconception: apply treats all labels that are missing from the file alike.
- answer: |
    replicas: $(replicas.answer)
    team: $(labels.team)
    owner: $(labels.team)
    image: $(image.answer)
  fails: owner
  misconception: apply treats all labels that are missing from the file alike.
- answer: |
    replicas: $(replicas.answer)
    team: $(labels.team)
    owner: $(labels.owner)
    image: $(image.wrong)
  fails: image
  misconception: apply ignores lines that have not changed in the file.
