# The running shops with which lessons and tasks open. See "Stages of the shop" in docs/your-own-course.md.
# A stage with the file app/Dockerfile also has the shop's source in app/, and builds my-shop:1.0 from it first.
# `from` names the milestone whose solution has each file. `platform` has what a cluster's administrator provides.
address:
  about: The Service `web` is the shop's address. It sends visitors to the Pods with the label `app=web`, and there are none yet.
  from:
    front-page: [services.yaml]
  url: http://web

front-page:
  about: The Deployment `web` runs two Pods of the shop, and the Service `web` sends the visitors to them.
  from:
    front-page: [web.yaml, services.yaml]
  prepare: [kubectl rollout status deployment/web]
  url: http://web

no-address:
  about: The Deployment `web` runs two Pods of the shop. There is no Service.
  from:
    front-page: [web.yaml]
  prepare: [kubectl rollout status deployment/web]
  url: http://web

safe-front-page:
  about: The Deployment `web` runs two Pods of the shop, with a readiness probe. The Service `web` sends the visitors to them.
  from:
    front-page: [services.yaml]
    safe-updates: [web.yaml]
  prepare: [kubectl rollout status deployment/web]
  url: http://web

public:
  about: >-
    The Ingress `shop` sends visitors from `shop.example` to the two Pods of `web`.
    A real cluster also needs the Ingress controller ingress-nginx.
  from:
    front-page: [services.yaml]
    safe-updates: [web.yaml]
    routing: [routes.yaml]
  addons: [ingress-nginx]
  prepare: [kubectl rollout status deployment/web, sleep 10]
  url: http://shop.example

preview:
  about: >-
    The Ingress `preview` sends visitors from `preview.example` to version 2.0 of the shop.
    A real cluster also needs the Ingress controller ingress-nginx.
  from:
    front-page: [services.yaml]
    safe-updates: [web.yaml]
    routing: [routes.yaml]
  changes:
    web.yaml:
      "replicas: 2": "replicas: 1"
      "photo-shop:1.0": "photo-shop:2.0"
      "periodSeconds: 5": "periodSeconds: 5\n            initialDelaySeconds: 12"
    routes.yaml: {"name: shop": "name: preview", shop.example: preview.example}
  addons: [ingress-nginx]
  prepare: [kubectl rollout status deployment/web, sleep 10]
  url: http://preview.example

prints:
  about: "`web` shows the gallery and takes orders, which wait in Redis until `worker` prints them. The Pod `client` can place orders."
  from:
    settings: [settings.yaml]
    print-orders: [web.yaml, services.yaml, redis.yaml, worker.yaml]
  changes:
    web.yaml: {"            - name: ALBUMS_URL\n              value: http://albums\n": ""}
    services.yaml:
      "---\napiVersion: v1\nkind: Service\nmetadata:\n  name: albums\nspec:\n  selector:\n    app: albums\n  ports:\n    - port: 80\n      targetPort: 8080\n": ""
  before:
  - kubectl run client --image=curlimages/curl:8.11.1 -- sleep infinity
  - kubectl create secret generic passwords --from-literal=staff=sesame --from-literal=redis=not-for-git
  prepare: ["kubectl wait --for=condition=Ready pod -l 'app in (web,redis)' --timeout=2m"]
  url: http://web

gallery:
  about: "`web` shows the gallery, and `albums` keeps its six pictures. The Pod `photographer` has uploaded them."
  from:
    albums: [web.yaml, albums.yaml, services.yaml]
  addons: &disks [aws-ebs-csi-driver]
  platform: &default-class
    standard.yaml: |
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata:
        name: standard
        annotations:
          storageclass.kubernetes.io/is-default-class: "true"
      provisioner: ebs.csi.aws.com
      parameters:
        type: gp2
      volumeBindingMode: WaitForFirstConsumer
  before:
  - &photographer kubectl run photographer --image=curlimages/curl:8.11.1 -- sleep infinity
  prepare: &upload
  - kubectl wait --for=condition=Ready pod -l 'app in (web,albums)' --timeout=2m
  - kubectl exec photographer -- curl -sS -X POST http://albums/samples
  url: http://web

gallery-and-blog:
  about: "`web` shows the gallery, and `albums` keeps its six pictures. The Pod `blog` is an old application in the same namespace."
  from:
    albums: [web.yaml, albums.yaml, services.yaml]
  before: [&blog "kubectl run blog --image=nginx:1.27-alpine --labels=app=blog --port=80 --expose"]
  prepare:
  - kubectl wait --for=condition=Ready pod -l 'app in (web,albums,blog)' --timeout=2m
  - kubectl exec deployment/web -- wget -qO- --post-data=all http://albums/samples
  url: http://web

gallery-on-volume:
  about: "`web` shows the gallery, and `albums` keeps its six pictures in the claim `pictures`."
  from:
    albums: [web.yaml, services.yaml]
    volumes: [albums.yaml]
  addons: *disks
  platform: *default-class
  changes: &pictures
    pictures.yaml: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: pictures
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 5Gi
  before: [*photographer]
  prepare: *upload
  url: http://web

orders:
  about: >-
    `web` shows the gallery and takes orders, which wait in Redis until `worker` prints them. `albums` keeps the pictures in the
    claim `pictures`.
  from:
    settings: [settings.yaml]
    print-orders: [web.yaml, services.yaml, redis.yaml, worker.yaml]
    volumes: [albums.yaml]
  addons: *disks
  platform: *default-class
  changes: *pictures
  before: &passwords
  - *photographer
  - kubectl create secret generic passwords --from-literal=staff=sesame --from-literal=redis=not-for-git
  prepare: *upload
  url: http://web

orders-on-volume:
  about: >-
    `web` shows the gallery and takes orders, which wait in Redis until `worker` prints them. `albums` uses the claim `pictures`,
    and Redis the claim `orders`.
  from:
    settings: [settings.yaml]
    print-orders: [web.yaml, services.yaml, worker.yaml]
    volumes: [albums.yaml, redis.yaml]
  addons: *disks
  platform: *default-class
  changes:
    <<: *pictures
    orders.yaml: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: orders
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 1Gi
  before: *passwords
  prepare: *upload
  url: http://web

measured-front-page:
  about: The Deployment `web` runs two Pods of the shop. The add-on metrics-server measures what they use.
  from:
    front-page: [services.yaml]
    safe-updates: [web.yaml]
  addons: [minikube]
  prepare: [kubectl rollout status deployment/web, sleep 60]
  url: http://web

front-page-in-namespace: &in-namespace
  about: The Deployment `web` runs two Pods of the shop in the namespace `shop`.
  from:
    front-page: [web.yaml, services.yaml]
  changes:
    web.yaml: &in-shop {"metadata:\n  name: web\n": "metadata:\n  name: web\n  namespace: shop\n"}
    services.yaml: *in-shop
  before: [kubectl create namespace shop]
  prepare: [kubectl rollout status deployment/web -n shop]
  url: http://web.shop

front-page-on-kubeadm:
  <<: *in-namespace
  about: The Deployment `web` runs two Pods of the shop in the namespace `shop`. kubeadm has installed the cluster.
  addons: [kubeadm]

built-front-page:
  about: The folder `app` has the shop's source and a Dockerfile. The two Pods of `web` run the image `my-shop:1.0`, which was built from it.
  from:
    front-page: [services.yaml]
    safe-updates: [web.yaml]
  changes:
    web.yaml: &own-image {"photo-shop:1.0": "my-shop:1.0"}
    app/Dockerfile: &slim |
      FROM python:3.13-slim
      WORKDIR /app
      COPY requirements.txt .
      RUN pip install -r requirements.txt
      COPY photo_shop photo_shop
      ENTRYPOINT ["python3", "-m", "photo_shop"]
      CMD ["web"]
  prepare: [kubectl rollout status deployment/web]
  url: http://web

built-gallery: &built-gallery
  about: >-
    The folder `app` has the shop's source and a Dockerfile. `web` and `albums` run the image `my-shop:1.0`, which was built from it.
    `albums` keeps its six pictures in the claim `pictures`.
  from:
    albums: [web.yaml, services.yaml]
    volumes: [albums.yaml]
  addons: *disks
  platform: *default-class
  changes: &built
    <<: *pictures
    web.yaml: *own-image
    albums.yaml: *own-image
    app/Dockerfile: *slim
  before: [*photographer]
  prepare: *upload
  url: http://web

distroless-gallery:
  <<: *built-gallery
  changes:
    <<: *built
    app/Dockerfile: |
      FROM python:3.13-slim AS build
      COPY requirements.txt .
      RUN pip install --target /libraries -r requirements.txt

      FROM gcr.io/distroless/python3-debian13
      WORKDIR /app
      COPY --from=build /libraries /libraries
      ENV PYTHONPATH=/libraries
      COPY photo_shop photo_shop
      USER 10001:10001
      ENTRYPOINT ["python3", "-m", "photo_shop"]
      CMD ["web"]
