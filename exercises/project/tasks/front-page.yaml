title: Open your photo shop
type: milestone
minutes: 5
task: |
  `shop/services.yaml` describes your shop's address, and `shop/web.yaml` is still empty. The next command is a **dry run**, so it creates nothing. `-o yaml` prints the Deployment's manifest instead, and `>` saves that in the file:

  `kubectl create deployment web --image=photo-shop:1.0 --dry-run=client -o yaml > shop/web.yaml`

  Then `kubectl apply -f shop/` applies every manifest in the folder.
files:
  shop/web.yaml: ""
  shop/services.yaml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      selector:
        app: web
      ports:
        - port: 80
          targetPort: 8080
panels: [Shop+plain]
goals:
- goal: Visitors see the gallery at `http://web.shop`.
  do: [{kubectl: {command: "exec -n default visitor -- curl -sS -m 3 http://web.shop", may_fail: true}}]
  expect: [{output: {contains: "Pictures: alps"}}]
  hints: ["Type both commands into the terminal, and watch the live view."]
- goal: "`shop/web.yaml` asks for at least two replicas of `web`, and keeps the lines `app: web`."
  after: [1]
  feedback: "`replicas` says how many Pods a Deployment keeps, and the Service finds them by their label."
  expect:
  - field: {kind: Deployment, namespace: shop, name: web, path: "status.readyReplicas", greater_than: 1}
  # Later goals and the course's policies find the Pods by this label.
  - field: {kind: Deployment, namespace: shop, name: web, path: "spec.template.metadata.labels.app", equals: web}
  hints: ["Find the line `replicas: 1` in the editor, change the number, and select **Apply**."]
takeaway: Your shop is open. The bottom of its page names the Pod that served it.
solution:
  files:
    shop/web.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        replicas: 2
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
  run: kubectl apply -f shop/
walkthrough:
- fix: The Service selects `app=web`, so the Pods need that label.
- verify: Both Pods are ready, so visitors get the gallery.
  run: kubectl get pods
  shows: 1/1 Running
wrong_answers:
- replace: ["app: web", "app: photo-shop"]
  fails: [1]
  misconception: A Service finds a Deployment's Pods even if they lack the label that it selects.
  outcome: The Deployment is named `web`, but the Service looks only at labels. It selects `app=web`, and these Pods have `app=photo-shop`.
