title: Find a misplaced Pod
diagnosis: true
variables:
  name: [thumbnails, exporter, watermarks]
  target: [photos, pictures, images]
  source: [marketing, support, design]
  fault:
  - {name: other-team, namespace: $(source), neighbor: "campaign --image=nginx:1.27"}
  - {name: system-namespace, namespace: kube-public, neighbor: "campaign --image=nginx:1.27"}
  - {name: billing, namespace: billing, neighbor: "$(name) --image=redis:8.0"}
task: A colleague started a Pod named `$(name)` with the image `nginx:1.27`, but in the wrong namespace. A Pod cannot be moved, so replace it.
setup:
- kubectl: create namespace billing
- kubectl: create namespace $(source)
- kubectl: run $(name) --image=nginx:1.27 -n $(fault.namespace)
- kubectl: run $(fault.neighbor) -n $(source)
- kubectl: run invoices --image=nginx:1.27 -n billing
- run: 1m
opening: [kubectl get pods]
rules:
  allow: [{kind: Pod, name: $(name), namespace: $(fault.namespace)}]
goals:
- goal: A namespace `$(target)` exists.
  feedback: "`kubectl get namespaces` does not list it."
  expect: [{exists: {kind: Namespace, name: $(target)}}]
  hints:
  - Use `kubectl create namespace`.
- goal: The Pod `$(name)` runs in `$(target)`.
  after: [1]
  feedback: Without `-n`, kubectl uses the namespace `default`.
  expect:
  - condition: {kind: Pod, name: $(name), namespace: $(target), type: Ready}
  - field: {kind: Pod, name: $(name), namespace: $(target), path: "spec.containers[0].image", contains: nginx}
  hints:
  - "`kubectl get pods -n $(target)` shows what runs there."
  - Start the Pod with `kubectl run`, and add `-n $(target)`.
- goal: The misplaced Pod is deleted.
  feedback: List the Pods of all namespaces to find it.
  expect: [{absent: {kind: Pod, name: $(name), namespace: $(fault.namespace)}}]
  hints:
  - "`kubectl get pods -A` shows the namespace of each Pod."
  - {when: billing, hint: "Two Pods have that name. `kubectl describe pod` shows which one has the image `nginx:1.27`."}
  - Pass that namespace to `kubectl delete pod $(name)` with `-n`.
solution: |
  kubectl create namespace $(target)
  kubectl run $(name) --image=nginx:1.27 -n $(target)
  kubectl delete pod $(name) -n $(fault.namespace)
walkthrough:
- symptom: Without a flag, kubectl looks only in the namespace `default`.
  run: kubectl get pods
  shows: No resources
- diagnose: "`-A` lists all namespaces. The first column says where the Pod is."
  run: kubectl get pods -A
  shows: $(name)
- diagnose: A name is unique only within a namespace. The Pod in `billing` has your colleague's image, so the other one must stay.
  when: billing
  run: |
    kubectl describe pod $(name) -n billing
    kubectl describe pod $(name) -n $(source)
  shows: "Image:"
- fix: Start a new Pod in the right namespace, and then delete the old one.
- verify: The Pod is now in `$(target)`, and no longer in `$(fault.namespace)`.
  run: kubectl get pods -A
  shows: $(target) $(name)
wrong_answers:
- replace: ["nginx:1.27", "redis:8.0"]
  fails: [2]
  misconception: Any Pod with the same name is a replacement.
