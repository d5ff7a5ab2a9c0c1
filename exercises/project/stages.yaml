# The running shops with which lessons and tasks open. See "Stages of the shop" in docs/tasks.md.
# `from` names the milestone whose solution has each file. `platform` has what a cluster's administrator provides.
front-page:
  about: The Deployment `web` runs two Pods of the shop, and the Service `web` sends the visitors to them.
  from:
    front-page: [web.yaml, services.yaml]
  prepare: [kubectl rollout status deployment/web]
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
