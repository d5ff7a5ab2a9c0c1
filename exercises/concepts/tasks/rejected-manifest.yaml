title: The rejected manifest
type: practice
variables:
  name: [web, storefront, gallery]
task: >-
  The shop is closed, because Theo's manifest was rejected. It has two mistakes. Correct them in the editor, and select **Apply**,
  which runs `kubectl apply` for you.
stage: address
cluster: {nodes: 2}
files:
  pod.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: $(name)
      labels:
        app: web
    spec:
      container:
        - name: photo-shop
      image: photo-shop:1.0
opening: [kubectl apply -f pod.yaml]
panels: [Cluster+plain]
goals:
- goal: Visitors see the gallery, from the Pod `$(name)` that `pod.yaml` describes.
  feedback: >-
    The server accepts a manifest only as a whole. The editor marks the lines that it would reject, and you can point at a mark to read why.
  feedback_fields: []
  do:
  - shell: kubectl apply --dry-run=server -f pod.yaml > /dev/null 2>&1 && kubectl get -f pod.yaml -o name || true
  - show: Visitors ask for the gallery.
  expect: [{output: {contains: pod/}}, {gallery: 6}]
  causes:
  - when: [{absent: {kind: Pod, name: $(name)}}]
    text: The Pod that `pod.yaml` describes is not in the cluster. The editor marks any line that the server would reject.
  - when: [{gallery: 6}]
    text: The shop is open, but its Pod is not the one that `pod.yaml` describes.
  hints:
  - One field has a wrong name, and one line belongs to something else than its indentation says.
  - The list is called `containers`. `image` belongs to the item in it, so it must line up with `name`.
takeaway: >-
  The shop is open. The server checks a manifest before anything runs, and rejects the whole object for one unknown field. In YAML, a field at the
  wrong depth is an unknown field too.
solution:
  files:
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: $(name)
        labels:
          app: web
      spec:
        containers:
          - name: photo-shop
            image: photo-shop:1.0
  run: kubectl apply -f pod.yaml
walkthrough:
- fix: A Pod has a list named `containers`, and each container has its own `image`.
- verify: The Pod runs.
  run: kubectl get pods
  shows: Running
wrong_answers:
- answer: kubectl run $(name) --image=photo-shop:1.0 --labels=app=web
  fails: [1]
  misconception: A Pod from a command is as good as one from a manifest.
  outcome: The shop is open, but `pod.yaml` is still rejected. When this Pod is lost, nobody can create it again from the file.
