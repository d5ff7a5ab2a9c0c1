title: Open the front page
minutes: 20
task: Your shop begins with an empty file. Write its front page, `web`, with the image `nginx:1.27`, which serves the files in `/usr/share/nginx/html` on port 80.
files:
  shop/web.yaml: ""
goals:
- goal: The Deployment `web` has at least two ready Pods with the label `app=web`.
  expect:
  - field: {kind: Deployment, namespace: shop, name: web, path: "status.readyReplicas", greater_than: 1}
  - field: {kind: Deployment, namespace: shop, name: web, path: "spec.template.metadata.labels.app", equals: web}
  hints: &hints
  - >-
    `kubectl create deployment web --image=nginx:1.27 --replicas=2 --dry-run=client -o yaml > shop/web.yaml` writes a first version.
    Apply it, and then add one thing at a time.
  - >-
    Separate the objects in one file with a line `---`. The same options, `--dry-run=client -o yaml`, work with `kubectl expose` and
    `kubectl create configmap`.
  - Mount the ConfigMap as a volume at `/usr/share/nginx/html`. Test with `kubectl exec -n default visitor -- curl -s http://web.shop`.
- goal: Each has a readiness probe, a CPU request and a memory limit.
  after: [1]
  expect:
  - field: {kind: Deployment, namespace: shop, name: web, path: "spec.template.spec.containers[0].readinessProbe.periodSeconds", greater_than: 0}
  - field: {kind: Deployment, namespace: shop, name: web, path: "spec.template.spec.containers[0].resources.requests.cpu", matches: ".+"}
  - field: {kind: Deployment, namespace: shop, name: web, path: "spec.template.spec.containers[0].resources.limits.memory", matches: ".+"}
  hints: *hints
- goal: The Service `web` answers on port 80 with a page of your own that contains `Photo shop`.
  after: [1]
  feedback: Mount a ConfigMap that has the key `index.html`. Does the Service have endpoints?
  do: [{kubectl: {command: "exec -n default visitor -- curl -s -m 3 http://web.shop", may_fail: true}}]
  expect: [{output: {contains: Photo shop}}]
  hints: *hints
takeaway: Your shop has a front page, and one file recreates it on any cluster.
solution:
  files:
    shop/web.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: web
      data:
        index.html: <h1>Photo shop</h1>
      ---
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
              - name: nginx
                image: nginx:1.27
                resources:
                  requests:
                    cpu: 100m
                    memory: 64Mi
                  limits:
                    memory: 128Mi
                readinessProbe:
                  httpGet:
                    path: /
                    port: 80
                volumeMounts:
                  - name: pages
                    mountPath: /usr/share/nginx/html
            volumes:
              - name: pages
                configMap:
                  name: web
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: web
      spec:
        selector:
          app: web
        ports:
          - port: 80
  run: kubectl apply -f shop/
