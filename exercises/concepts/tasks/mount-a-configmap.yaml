title: Serve a page from a ConfigMap
variables:
  name: [pages, site, content]
task: nginx serves the files in `/usr/share/nginx/html`. The ConfigMap `$(name)` contains the shop's own `index.html`.
given:
- {apiVersion: v1, kind: ConfigMap, metadata: {name: $(name)}, data: {index.html: "Welcome to the photo shop\n"}}
files:
  web.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - name: nginx
              image: nginx:1.27
opening: [kubectl apply -f web.yaml, kubectl describe configmap $(name)]
goals:
- goal: "`kubectl exec deploy/web -- curl -s localhost` prints the page from the ConfigMap."
  feedback: List the directory with `kubectl exec deploy/web -- ls /usr/share/nginx/html`.
  do: [{kubectl: {command: exec deploy/web -- curl -s localhost, may_fail: true}}]
  expect: [{output: {contains: Welcome to the photo shop}}]
  hints:
  - Each key of a ConfigMap can appear as a file. Compare with the volume in the lesson.
  - >-
    You need two blocks with the same `name`. `volumes` belongs to the Pod, next to `containers`, and `volumeMounts` belongs to the
    container.
- goal: A change to the ConfigMap reaches the page without a restart.
  after: [1]
  feedback: Mount the whole ConfigMap as a directory.
  do:
  - patch: {kind: ConfigMap, name: $(name), patch: {data: {index.html: Summer sale}}}
  - run: 2m
  - kubectl: exec deploy/web -- curl -s localhost
  expect: [{output: {contains: Summer sale}}]
  hints:
  - A file that is mounted with `subPath`, or copied, is never updated. Mount the whole directory.
solution:
  files:
    web.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        selector:
          matchLabels:
            app: web
        template:
          metadata:
            labels:
              app: web
          spec:
            containers:
              - name: nginx
                image: nginx:1.27
                volumeMounts:
                  - name: $(name)
                    mountPath: /usr/share/nginx/html
            volumes:
              - name: $(name)
                configMap:
                  name: $(name)
  run: kubectl apply -f web.yaml
walkthrough:
- fix: "`volumes` gives the ConfigMap to the Pod, and `volumeMounts` puts its keys into a directory of the container. The name links the two."
- verify: nginx serves the page from the ConfigMap.
  run: kubectl exec deploy/web -- curl -s localhost
