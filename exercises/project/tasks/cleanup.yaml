title: Clean up
minutes: 5
task: Every release of `web` leaves a ReplicaSet behind, and every `kubectl create job NAME --from=cronjob/archive` a Job and its Pod. Let the cluster delete them.
panels: [Owners, Shop]
goals:
- goal: Five minutes after a Job of `archive` has finished, it is gone.
  feedback: "Start a Job with `kubectl create job trial --from=cronjob/archive`, and look at `kubectl get jobs` after `sleep 400`."
  do:
  - kubectl: create job trial -n shop --from=cronjob/archive
  - run: 5m30s
  expect: [{absent: {kind: Job, namespace: shop, name: trial}}]
  hints: ["A history limit keeps a number of Jobs, however old they are.", "`ttlSecondsAfterFinished` belongs in the `spec` of the Job template."]
- goal: "`web` keeps one or two old ReplicaSets, so that you can still roll back."
  expect:
  - field: {kind: Deployment, namespace: shop, name: web, path: "spec.revisionHistoryLimit", one_of: [1, 2]}
  hints: ["Set `revisionHistoryLimit` in the `spec` of the Deployment."]
takeaway: Controllers delete the old Jobs and ReplicaSets, and the garbage collector deletes the Pods that they owned.
solution:
  files:
    shop/web.yaml: |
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
            automountServiceAccountToken: false
            containers:
              - name: photo-shop
                image: photo-shop:1.0
                resources:
                  requests:
                    cpu: 100m
                    memory: 64Mi
                  limits:
                    memory: 128Mi
                readinessProbe:
                  httpGet:
                    path: /readyz
                    port: 8080
                  periodSeconds: 5
                lifecycle:
                  preStop:
                    sleep:
                      seconds: 5
                env:
                  - name: ALBUMS_URL
                    value: http://albums
                  - name: SHOP_TITLE
                    valueFrom:
                      configMapKeyRef:
                        name: settings
                        key: title
                  - name: STAFF_PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: passwords
                        key: staff
                  - name: REDIS_PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: passwords
                        key: redis
    shop/archive.yaml: |
      apiVersion: batch/v1
      kind: CronJob
      metadata:
        name: archive
      spec:
        schedule: "0 3 * * *"
        concurrencyPolicy: Forbid
        jobTemplate:
          spec:
            ttlSecondsAfterFinished: 300
            template:
              spec:
                restartPolicy: Never
                automountServiceAccountToken: false
                containers:
                  - name: copy
                    image: busybox:1.37
                    command: [sh, -c, "cp /pictures/*.svg /archive/"]
                    volumeMounts:
                      - name: pictures
                        mountPath: /pictures
                        readOnly: true
                      - name: archive
                        mountPath: /archive
                    resources:
                      requests:
                        cpu: 100m
                        memory: 64Mi
                      limits:
                        memory: 128Mi
                    securityContext:
                      allowPrivilegeEscalation: false
                      readOnlyRootFilesystem: true
                      capabilities:
                        drop: [ALL]
                volumes:
                  - name: pictures
                    persistentVolumeClaim:
                      claimName: pictures
                  - name: archive
                    persistentVolumeClaim:
                      claimName: archive
                securityContext:
                  fsGroup: 10001
                  runAsUser: 10001
                  runAsNonRoot: true
                  seccompProfile:
                    type: RuntimeDefault
  run: kubectl apply -f shop/
walkthrough:
- fix: Finished Jobs are limited by time, and old ReplicaSets by number.
- verify: Both limits are stored.
  run: kubectl get deployment/web cronjob/archive -o yaml
  shows: ["revisionHistoryLimit: 2", "ttlSecondsAfterFinished: 300"]
