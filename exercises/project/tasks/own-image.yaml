title: Build your image
minutes: 20
task: The folder `app` has the shop's source, and a Dockerfile whose image has a shell and runs as root. Move it to `gcr.io/distroless/python3-debian13`, which has `python3` but no `pip`. The **Build** button tags the image as `my-shop:1.0`.
panels: [Shop, Layers, Cluster]
files:
  app/Dockerfile: |
    FROM python:3.13-slim
    WORKDIR /app
    COPY requirements.txt .
    RUN pip install --no-cache-dir --target /libraries -r requirements.txt
    COPY photo_shop photo_shop
    ENV PYTHONPATH=/libraries
    ENV SHOP_VERSION=1.0
    EXPOSE 8080
    ENTRYPOINT ["python3", "-m", "photo_shop"]
    CMD ["web"]
goals:
- goal: "`web`, `albums` and `worker` run your image, and the gallery works."
  feedback: If a container exits, read its logs and `kubectl describe pod`.
  do: [{kubectl: {command: "exec -n default visitor -- curl -sS -m 3 http://web.shop", may_fail: true}}]
  expect:
  - field: {kind: Deployment, namespace: shop, name: web, path: "spec.template.spec.containers[0].image", contains: "my-shop"}
  - field: {kind: Deployment, namespace: shop, name: albums, path: "spec.template.spec.containers[0].image", contains: "my-shop"}
  - field: {kind: Deployment, namespace: shop, name: worker, path: "spec.template.spec.containers[0].image", contains: "my-shop"}
  - output: {contains: "Pictures: alps"}
  hints: ["Build the image, and change `image` in the three Deployments."]
- goal: The image has no shell. The libraries of `requirements.txt` are in `/libraries`, which `PYTHONPATH` names.
  after: [1]
  expect:
  - image: {has_shell: false, env: {PYTHONPATH: /libraries}}
  - image_file: {file: /libraries, type: dir}
  hints: ["Run `pip` in a first stage, and copy `/libraries` from it into the distroless stage."]
- goal: The Pod template of `web` requires a user other than root, and its container has a read-only root file system.
  after: [1]
  do: [{kubectl: "get deployment web -n shop -o jsonpath={..runAsNonRoot}"}]
  expect:
  - field: {kind: Deployment, namespace: shop, name: web, path: "spec.template.spec.containers[0].securityContext.readOnlyRootFilesystem", equals: true}
  - output: {contains: "true"}
  hints: ["Set `runAsNonRoot` and `readOnlyRootFilesystem` in the container's `securityContext`. The image needs a numeric `USER`, such as 10001."]
takeaway: Visitors get the same page, and an intruder finds no shell and cannot change the program.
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
              address: redis.shop.svc.cluster.local:6379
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
