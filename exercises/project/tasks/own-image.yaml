title: Build your image
type: milestone
minutes: 25
task: >-
  The folder `app` has the shop's source. Write its Dockerfile, and change your manifests to use the image. **Build** tags it as
  `my-shop:1.0`. Python's distroless base is `gcr.io/distroless/python3-debian13`.
panels: [Layers, Pod+files, Shop]
files:
  app/Dockerfile: ""
goals:
- goal: "`web`, `albums` and `worker` run your image. Visitors see the gallery, and get their prints."
  feedback: >-
    The last stage has only what is copied into it, and Python finds libraries in another directory only through `PYTHONPATH`. A container's
    `args` replace the image's `CMD`, and keep its `ENTRYPOINT`.
  feedback_fields: [args, command, COPY, ENV, CMD, ENTRYPOINT]
  test: Order a print
  do:
  - start_visitors: http://web.shop
  - show: The shop runs from your files.
  - order_prints: 1
  - run: 1m
  - show: A customer ordered **a print** a minute ago.
  expect:
  - field: {kind: Deployment, namespace: shop, name: web, path: "spec.template.spec.containers[0].image", contains: "my-shop"}
  - field: {kind: Deployment, namespace: shop, name: albums, path: "spec.template.spec.containers[0].image", contains: "my-shop"}
  - field: {kind: Deployment, namespace: shop, name: worker, path: "spec.template.spec.containers[0].image", contains: "my-shop"}
  - gallery: 6
  - printed: 1
  hints:
  - The image needs Python, the libraries in `requirements.txt` and the folder `photo_shop`. Then change `image` in the three Deployments.
  - The manifests select a part of the shop with `args`, so `python3 -m photo_shop` must be the `ENTRYPOINT`.
- goal: An intruder finds no shell in the image.
  after: [1]
  feedback: The last `FROM` decides what the image contains.
  expect: [{intruder: {namespace: shop, selector: "app in (web,albums)", finds_no: [shell]}}]
  hints: ["Run `pip` in a first stage, and copy the libraries from it into the distroless stage."]
- goal: An intruder in `web` is not root, and the cluster would refuse an image in which they were.
  after: [1]
  feedback: One setting in the security context makes the kubelet check the user.
  expect: [{intruder: {namespace: shop, selector: app=web, finds_no: [root]}}]
  hints: ["Set `runAsNonRoot` in the `securityContext`. Select a UID with `USER` in the image, or with `runAsUser`."]
- goal: An intruder in `web` cannot write to any of the image's directories.
  after: [1]
  feedback: Even a user other than root may write to `/tmp`.
  expect: [{intruder: {namespace: shop, selector: app=web, finds_no: [writable image]}}]
  hints: ["Set `readOnlyRootFilesystem` in the container's `securityContext`."]
takeaway: >-
  Every part of the shop is now yours, and visitors get the same page. The build stage kept the tools out of the image, and the security context
  limits what is left, whichever image you release next.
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
                image: my-shop:1.0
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
                securityContext:
                  allowPrivilegeEscalation: false
                  readOnlyRootFilesystem: true
                  capabilities:
                    drop: [ALL]
            securityContext:
              runAsUser: 10001
              runAsNonRoot: true
              seccompProfile:
                type: RuntimeDefault
    shop/albums.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: albums
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: albums
        template:
          metadata:
            labels:
              app: albums
          spec:
            automountServiceAccountToken: false
            containers:
              - name: photo-shop
                image: my-shop:1.0
                args: [albums]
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
                volumeMounts:
                  - name: data
                    mountPath: /data
                securityContext:
                  allowPrivilegeEscalation: false
                  readOnlyRootFilesystem: true
                  capabilities:
                    drop: [ALL]
            volumes:
              - name: data
                persistentVolumeClaim:
                  claimName: pictures
            securityContext:
              fsGroup: 10001
              runAsUser: 10001
              runAsNonRoot: true
              seccompProfile:
                type: RuntimeDefault
    shop/redis.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: redis
      spec:
        replicas: 1
        strategy:
          type: Recreate
        selector:
          matchLabels:
            app: redis
        template:
          metadata:
            labels:
              app: redis
          spec:
            automountServiceAccountToken: false
            containers:
              - name: redis
                image: redis:8.0
                args: [redis-server, --appendonly, 'yes', --requirepass, $(REDIS_PASSWORD)]
                env:
                  - name: REDIS_PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: passwords
                        key: redis
                resources:
                  requests:
                    cpu: 100m
                    memory: 64Mi
                  limits:
                    memory: 128Mi
                readinessProbe:
                  tcpSocket:
                    port: 6379
                volumeMounts:
                  - name: data
                    mountPath: /data
                securityContext:
                  allowPrivilegeEscalation: false
                  readOnlyRootFilesystem: true
                  capabilities:
                    drop: [ALL]
            volumes:
              - name: data
                persistentVolumeClaim:
                  claimName: orders
            securityContext:
              fsGroup: 999
              runAsUser: 999
              runAsNonRoot: true
              seccompProfile:
                type: RuntimeDefault
    shop/worker.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: worker
      spec:
        selector:
          matchLabels:
            app: worker
        template:
          metadata:
            labels:
              app: worker
          spec:
            automountServiceAccountToken: false
            containers:
              - name: photo-shop
                image: my-shop:1.0
                args: [worker]
                env:
                  - name: REDIS_PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: passwords
                        key: redis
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
            nodeSelector:
              accelerator: gpu
            tolerations:
              - key: dedicated
                value: gpu
                effect: NoSchedule
            securityContext:
              runAsUser: 10001
              runAsNonRoot: true
              seccompProfile:
                type: RuntimeDefault
      ---
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata:
        name: worker
      spec:
        scaleTargetRef:
          name: worker
        minReplicaCount: 0
        maxReplicaCount: 2
        cooldownPeriod: 60
        triggers:
          - type: redis
            metadata:
              address: redis.shop:6379
              passwordFromEnv: REDIS_PASSWORD
              listName: orders
              listLength: "5"
    app/Dockerfile: |
      FROM python:3.13-slim AS build
      COPY requirements.txt .
      RUN pip install --no-cache-dir --target /libraries -r requirements.txt

      FROM gcr.io/distroless/python3-debian13:nonroot
      WORKDIR /app
      COPY --from=build /libraries /libraries
      COPY photo_shop photo_shop
      ENV PYTHONPATH=/libraries
      ENV SHOP_VERSION=1.0
      USER 10001:10001
      EXPOSE 8080
      ENTRYPOINT ["python3", "-m", "photo_shop"]
      CMD ["web"]
  run: |
    docker build -t my-shop:1.0 app
    kubectl apply -f shop/
walkthrough:
- fix: The first stage installs the libraries, and the distroless stage gets only the result.
  edit: app/Dockerfile
- fix: Use the image, with an unprivileged user and a read-only root file system.
  edit: shop/web.yaml
- fix: Harden the other parts in the same way. Then build and apply.
- verify: The three Deployments have your image.
  run: kubectl get deployments -o wide
  shows: my-shop:1.0
wrong_answers:
- replace: ["FROM gcr.io/distroless/python3-debian13:nonroot", "FROM python:3.13-slim"]
  fails: [2]
  misconception: A second stage is what removes the shell.
  outcome: The last stage decides what the image contains. `python:3.13-slim` has a shell.
- replace: ["ENV PYTHONPATH=/libraries\n", ""]
  fails: [1]
  misconception: Python finds copied libraries wherever they are.
  outcome: The libraries are in `/libraries`, where Python does not look by itself. The program exits with `ModuleNotFoundError`.
