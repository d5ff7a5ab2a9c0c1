title: Pin an image
type: practice
variables:
  name: [web, storefront, frontend]
task: The Deployment `$(name)` uses the image `nginx` without a tag, so each new Pod may get another version. It should run version 1.27, and start without the registry if the node has that image.
setup:
- kubectl: create deployment $(name) --image=nginx
- run: 1m
rules:
  allow: [{kind: Deployment, name: $(name), fields: ["spec.template.spec.containers[0].image", "spec.template.spec.containers[0].imagePullPolicy"]}]
goals:
- goal: "`$(name)` uses version 1.27 of nginx."
  expect: [{field: {kind: Deployment, name: $(name), path: "spec.template.spec.containers[0].image", matches: "^(docker.io/)?(library/)?nginx:1\\.27(\\.\\d+)?$"}}]
  hints:
  - The tag follows the name of the image, after a colon.
  - "Set `image: nginx:1.27` with `kubectl edit deployment $(name)`."
- goal: The kubelet asks the registry only if the node lacks the image.
  feedback: >-
    The default pull policy is set once, when the Deployment is created, and does not follow a later change of the tag. See `kubectl get
    deployment $(name) -o yaml`.
  expect: [{field: {kind: Deployment, name: $(name), path: "spec.template.spec.containers[0].imagePullPolicy", equals: IfNotPresent}}]
  hints:
  - Changing the image does not change `imagePullPolicy`.
  - "Set `imagePullPolicy: IfNotPresent` with `kubectl edit deployment $(name)`."
solution: |
  kubectl patch deployment $(name) -p '{"spec": {"template": {"spec": {"containers": [{"name": "nginx", "image": "nginx:1.27", "imagePullPolicy": "IfNotPresent"}]}}}}'
walkthrough:
- diagnose: Without a tag, the pull policy became `Always`. It is stored now, and would not follow a new tag.
  run: kubectl get deployment $(name) -o yaml
  shows: ["image: nginx", "imagePullPolicy:"]
- fix: Change both fields.
  run: kubectl edit deployment $(name)
  replace:
    "image: nginx": "image: nginx:1.27"
    "imagePullPolicy: Always": "imagePullPolicy: IfNotPresent"
- verify: The Deployment is ready with that version.
  run: kubectl get deployment $(name) -o wide
  shows: nginx:1.27
wrong_answers:
- {answer: "kubectl set image deployment/$(name) nginx=nginx:1.27", fails: [2], misconception: The pull policy follows the tag.}
