title: Open a second shop
type: exercise
minutes: 20
objectives:
- Write a ConfigMap, a Deployment and a Service that work together.
- Reach a Service in another namespace.
variables:
  partner:
  - {namespace: museum, title: Museum prints}
  - {namespace: airport, title: Prints to go}
  - {namespace: harbor, title: Harbor gallery}
  replicas: [2, 3]
task: |
  A partner wants to sell your pictures under their own name. They get the namespace `$(partner.namespace)`, which is still empty, and
  their own copy of `web`. The pictures stay where they are, with `albums` in the namespace `default`. Write the objects in the editor.

  The image is `photo-shop:1.0`, and it listens on port 8080. It reads its heading from the variable `SHOP_TITLE`, and the address of
  `albums` from `ALBUMS_URL`. Without that address, it shows only the six sample pictures in its image.

  Leave the objects in other namespaces as they are.
stage: gallery-on-volume
url: http://web.$(partner.namespace)
cluster: {nodes: 1}
panels: [Cluster+namespaces]
setup:
- shell: |
    kubectl create namespace $(partner.namespace)
    kubectl exec photographer -- curl -sS -X PUT http://albums/pictures/moon.svg -d '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 40 30">
    <title>Moon</title><path d="M0 0h40v30H0z" fill="#123"/><circle cx="20" cy="15" r="8" fill="#ffd"/></svg>'
files:
  partner.yaml: ""
opening: [kubectl get services -A]
rules:
  allow: [{kind: Deployment, namespace: $(partner.namespace)}]
  limits:
  - {says: "Leave the objects in other namespaces as they are", rule: scope}
  - {says: "The image is `photo-shop:1.0`", rule: [containers, command]}
goals:
- id: gallery
  points: 4
  goal: Visitors of `http://web.$(partner.namespace)` see all seven pictures of `albums`.
  feedback: A short name is looked up in the namespace of the Pod that asks. The log of the partner's `web` says whether it reaches `albums`.
  expect: [{gallery: 7}]
  hints:
  - You need a Deployment and a Service named `web`, both with `namespace` in their metadata.
  - From another namespace, the address of `albums` is `http://albums.default`.
- id: replicas
  points: 2
  goal: The partner's Deployment is named `web`, and has $(replicas) ready replicas.
  feedback: Look at `kubectl get deployments -n $(partner.namespace)`.
  check: the_replicas_are_ready
  hints: ["Set `replicas: $(replicas)` in the Deployment's `spec`."]
- id: heading
  points: 4
  goal: The heading is `$(partner.title)`. It comes from the key `title` of the partner's ConfigMap `settings`, so that they can change it there.
  feedback: A Pod can read only the ConfigMaps of its own namespace, and a `value` in the Deployment does not follow a ConfigMap.
  test: Change the heading
  do: [{show: "The partner is about to change the **ConfigMap**, and to restart the Pods."}]
  check: the_heading_follows_the_configmap
  hints: ["Give `SHOP_TITLE` a `valueFrom` with a `configMapKeyRef`."]
takeaway: >-
  Two shops now share one gallery. The namespace keeps their names and settings apart, but it does not stop connections, which is why the
  partner can reach your `albums` by its longer name.
solution:
  files:
    partner.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: settings
        namespace: $(partner.namespace)
      data:
        title: $(partner.title)
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
        namespace: $(partner.namespace)
      spec:
        replicas: $(replicas)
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
                image: photo-shop:1.0
                env:
                  - name: ALBUMS_URL
                    value: http://albums.default
                  - name: SHOP_TITLE
                    valueFrom: {configMapKeyRef: {name: settings, key: title}}
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: web
        namespace: $(partner.namespace)
      spec:
        selector:
          app: web
        ports:
          - port: 80
            targetPort: 8080
  run: kubectl apply -f partner.yaml
alternatives:
- description: The full DNS name works too.
  replace: [albums.default, albums.default.svc.cluster.local]
- description: The labels can be any.
  replace: ["app: web", "app: partner"]
wrong_answers:
- replace: [albums.default, albums]
  fails: [gallery, heading]
  misconception: The short name of a Service works in every namespace.
- replace: ["valueFrom: {configMapKeyRef: {name: settings, key: title}}", "value: $(partner.title)"]
  fails: heading
  misconception: A ConfigMap takes effect although no Pod refers to it.
- replace: ["targetPort: 8080", "targetPort: 80"]
  fails: [gallery, heading]
  misconception: A Service must use the same port as its Pods.
