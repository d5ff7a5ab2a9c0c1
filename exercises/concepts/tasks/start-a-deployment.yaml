title: Start the gallery
variables:
  name: [gallery, showroom, portfolio]
  replicas: [{number: 3, word: three}, {number: 2, word: two}, {number: 4, word: four}]
task: The shop's gallery is a second web server. It should use the image `httpd:2.4`.
goals:
- goal: A Deployment named `$(name)` runs the image `httpd:2.4`.
  feedback: "`kubectl get deployments -o wide` shows each Deployment with its image. Undo takes back a wrong command."
  expect:
  - field: {kind: Deployment, name: $(name), path: "spec.template.spec.containers[0].image", equals: "httpd:2.4"}
  hints:
  - Adapt the command that created `web`. Three values differ.
  - Begin with `kubectl create deployment $(name)`, and add the flags `--image` and `--replicas`.
- goal: It has $(replicas.word) ready replicas.
  after: [1]
  feedback: Count the Pods with `kubectl get pods`.
  expect:
  - field: {kind: Deployment, name: $(name), path: status.readyReplicas, equals: $(replicas.number)}
  hints:
  - Read the column `READY` of `kubectl get deployments`.
  - "`kubectl scale deployment $(name)` with the flag `--replicas` changes the number."
solution: kubectl create deployment $(name) --image=httpd:2.4 --replicas=$(replicas.number)
walkthrough:
- fix: The command takes a name, an image and the number of replicas.
- verify: All replicas are ready.
  run: kubectl get deployments
  shows: $(replicas.number)/$(replicas.number)
wrong_answers:
- answer: kubectl create deployment $(name) --image=httpd:2.4
  fails: [2]
  misconception: A Deployment has several replicas by default.
