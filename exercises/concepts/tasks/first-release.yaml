title: Your first release
type: practice
minutes: 14
task: >-
  Nothing runs here, and both files are empty. Write the Deployment `web` with the image `photo-shop:1.0` in `web.yaml`, and the Service
  `web` in `service.yaml`. Visitors connect to port 80, and the shop listens on 8080. When the shop is open, release version 2.0.
cluster: {nodes: 3, visitors: {url: "http://web"}}
files:
  web.yaml: ""
  service.yaml: ""
panels: [Cluster+labels+ports+basics]
wait: 1m
rules:
  allow: [{kind: Pod}]
goals:
- goal: The Deployment `web` keeps at least two Pods of the shop ready.
  feedback: A Deployment needs `replicas`, a `template` for its Pods, and a `selector` that matches the labels in that template.
  expect: [{field: {kind: Deployment, name: web, path: status.readyReplicas, greater_than: 1}}]
  hints:
  - A Deployment has the `apiVersion` `apps/v1`. Its `spec` has `replicas`, `selector` and `template`.
  - "`kubectl create deployment web --image=photo-shop:1.0 --replicas=2 --dry-run=client -o yaml > web.yaml` writes such a file."
- goal: Visitors see the gallery at `http://web`.
  after: [1]
  feedback: A Service accepts requests on its `port`, and forwards them to the `targetPort` of the Pods that its selector matches.
  do: [{show: Visitors ask for the gallery.}]
  expect: [{gallery: 6}]
  hints:
  - A Service has the `apiVersion` `v1`. Its `spec` has a `selector` with the labels of your Pods, and a list of `ports`.
  - "The one item of that list has `port: 80` and `targetPort: 8080`."
- goal: Visitors get version 2.0, also from a shop that is created again from your two files.
  after: [2]
  feedback: The files are what lasts, so make the release there. A change of the Pod template replaces all Pods.
  test: Create it again
  do:
  - check: [{page: {contains: v2}}]
  - shell: kubectl delete deployment web; kubectl delete service web; kubectl apply -f /web.yaml -f /service.yaml; sleep 30
  - show: The shop is deleted, and created again from **your files**.
  expect: [{gallery: 6}, {page: {contains: v2}}]
  hints: ["Change the tag in `web.yaml` to `2.0`, and apply the file again."]
takeaway: >-
  The shop has its new design, and you changed only one line. Version 2.0 takes ten seconds to start, so visitors got errors during the release.
  A later lesson prevents that with a readiness probe.
solution:
  files:
    web.yaml: |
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
                image: photo-shop:2.0
    service.yaml: |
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
  run: kubectl apply -f web.yaml -f service.yaml
walkthrough:
- fix: The label in the template connects the Deployment with its Pods, and the Service with the same Pods.
- verify: The Service has found both Pods.
  run: kubectl describe service web
  shows: "Endpoints: 10.*"
wrong_answers:
- replace: ["targetPort: 8080", "targetPort: 80"]
  fails: [2]
  misconception: A Service finds the port on which the program listens.
  outcome: The Service forwards each request to port 80 of a Pod. The shop listens on 8080, so the connection is refused.
- replace: ["port: 80\n      targetPort: 8080", "port: 8080\n      targetPort: 80"]
  fails: [2]
  misconception: "`port` is the program's port, and `targetPort` is the one that visitors use."
  outcome: It is the other way around. Visitors connect to port 80, and this Service accepts requests only on 8080.
- answer:
    files:
      web.yaml: |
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
                  image: photo-shop:2.0
                  ports:
                    - containerPort: 80
    run: |
      kubectl apply -f web.yaml
      kubectl expose deployment web --port=80
  fails: [2]
  misconception: "`containerPort` decides on which port a program listens."
  outcome: "`containerPort` only describes the container. The shop still listens on 8080, and the Service forwards to port 80."
- replace: ["selector:\n    app: web\n  ports", "selector:\n    name: web\n  ports"]
  fails: [2]
  misconception: A Service finds its Pods whatever labels they have.
  outcome: A selector matches only labels, and not the name of a Deployment. No Pod has the label `name=web`, so the Service has no endpoints.
- replace: ["photo-shop:2.0", "photo-shop:1.0"]
  append: kubectl set image deployment/web photo-shop=photo-shop:2.0
  fails: [3]
  misconception: A change with `kubectl set image` also reaches the manifest.
  outcome: The command changed only the cluster. `web.yaml` still names version 1.0, so that version returns when the file is applied.
