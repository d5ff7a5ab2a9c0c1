title: Leave nothing behind
minutes: 10
task: Add a CronJob `thumbnails` that runs `echo done` in `busybox:1.37` every ten minutes. Neither its Jobs nor old releases of `web` should accumulate.
panels: [Owners, Shop]
files:
  shop/thumbnails.yaml: ""
goals:
- goal: "`thumbnails` runs every ten minutes, and its Jobs succeed."
  do:
  - kubectl: {command: create job trial -n shop --from=cronjob/thumbnails, may_fail: true}
  - kubectl: {command: wait -n shop job/trial --for=condition=Complete, may_fail: true}
  expect:
  - field: {kind: CronJob, namespace: shop, name: thumbnails, path: "spec.schedule", matches: '(([*]|0|0-59)/10|0,10,20,30,40,50)( +[*]){4}'}
  - output: {contains: condition met}
  - field: {kind: CronJob, namespace: shop, name: thumbnails, path: spec.suspend, equals: false}
  hints: &hints
  - >-
    `kubectl create cronjob thumbnails --image=busybox:1.37 --schedule='*/10 * * * *' --dry-run=client -o yaml -- echo done` prints
    the CronJob.
  - "`ttlSecondsAfterFinished` belongs in the `spec` of the Job template, and `revisionHistoryLimit` in the `spec` of the Deployment."
- goal: Five minutes after a Job of `thumbnails` has finished, it is gone.
  after: [1]
  feedback: A history limit keeps a number of Jobs, however old they are.
  do:
  - kubectl: create job trial -n shop --from=cronjob/thumbnails
  - run: 5m30s
  expect: [{absent: {kind: Job, namespace: shop, name: trial}}]
  hints: *hints
- goal: "`web` keeps one or two old ReplicaSets, so that you can still roll back."
  expect:
  - field: {kind: Deployment, namespace: shop, name: web, path: "spec.revisionHistoryLimit", one_of: [1, 2]}
  hints: *hints
takeaway: The cluster now deletes what your shop no longer needs.
solution:
  files:
    shop/thumbnails.yaml: |
      apiVersion: batch/v1
      kind: CronJob
      metadata:
        name: thumbnails
      spec:
        schedule: "*/10 * * * *"
        jobTemplate:
          spec:
            ttlSecondsAfterFinished: 300
            template:
              spec:
                restartPolicy: Never
                containers:
                  - name: thumbnails
                    image: busybox:1.37
                    command: [echo, done]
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
        annotations:
          shop.example/on-call: storefront@shop.example
      spec:
        replicas: 2
        revisionHistoryLimit: 2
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
