title: Release version 2.0
type: milestone
minutes: 5
task: Visitors like the new design. `SHOP_VERSION` in `app/Dockerfile` selects it, and the **Build** button now tags your image as `my-shop:2.0`. Try to finish the release without a failed request.
goals:
- goal: "`web`, `albums` and `worker` run `my-shop:2.0`, and the page shows `v2`."
  feedback: A tag is only a name. The Dockerfile decides what an image contains, and each Deployment decides which image it runs.
  do: [{kubectl: {command: "exec -n default visitor -- curl -sS -m 3 http://web.shop", may_fail: true}}]
  expect:
  - field: {kind: Deployment, namespace: shop, name: web, path: "spec.template.spec.containers[0].image", equals: "my-shop:2.0"}
  - field: {kind: Deployment, namespace: shop, name: albums, path: "spec.template.spec.containers[0].image", equals: "my-shop:2.0"}
  - field: {kind: Deployment, namespace: shop, name: worker, path: "spec.template.spec.containers[0].image", equals: "my-shop:2.0"}
  - output: {contains: "v2 "}
  hints: ["Set `SHOP_VERSION=2.0`, build the image, and change the tag in the three Deployments."]
- goal: "`web` answers all visitors, and your files have no canary."
  after: [1]
  feedback: A route sends each backend its share of the requests, even if that Service no longer exists.
  feedback_fields: [backendRefs]
  expect:
  - absent: {kind: Deployment, namespace: shop, name: canary}
  - traffic: {url: "https://shop.example/", gateway: shop/public, workload: web}
  causes:
  - when: [{exists: {kind: Deployment, namespace: shop, name: canary}}]
    text: Your files still have the Deployment `canary`, so applying them would start it again.
  hints: ["Change the route first. Then run `kubectl delete -f shop/canary.yaml` and `rm shop/canary.yaml`."]
takeaway: Your shop is complete. The finale tests it with four incidents.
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
                image: my-shop:2.0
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
                image: my-shop:2.0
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
    shop/routes.yaml: |
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata:
        name: public
      spec:
        gatewayClassName: example
        listeners:
          - name: http
            protocol: HTTP
            port: 80
          - name: https
            protocol: HTTPS
            port: 443
            tls:
              certificateRefs:
                - name: shop-tls
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata:
        name: shop
      spec:
        parentRefs:
          - name: public
            sectionName: https
        hostnames: [shop.example]
        rules:
          - backendRefs:
              - name: web
                port: 80
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata:
        name: redirect
      spec:
        parentRefs:
          - name: public
            sectionName: http
        hostnames: [shop.example, photos.example]
        rules:
          - filters:
              - type: RequestRedirect
                requestRedirect:
                  scheme: https
                  hostname: shop.example
                  statusCode: 301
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
                image: my-shop:2.0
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
      ENV SHOP_VERSION=2.0
      USER 10001:10001
      EXPOSE 8080
      ENTRYPOINT ["python3", "-m", "photo_shop"]
      CMD ["web"]
    shop/canary.yaml: ""
  run: |
    docker build -t my-shop:2.0 app
    kubectl apply -f shop/
    kubectl delete deployment/canary service/canary
    kubectl delete networkpolicy canary canary-to-albums canary-to-redis
walkthrough:
- fix: Set the new version in the image.
  edit: app/Dockerfile
- fix: Send all visitors to `web` again.
  edit: shop/routes.yaml
- fix: Use the new image everywhere. Applying does not delete the canary's objects, so do that yourself.
- verify: The new version runs, and the canary is gone.
  run: kubectl get deployments -o wide
  shows: my-shop:2.0
