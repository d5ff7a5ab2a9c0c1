# What the milestones of the photo shop have in common. See "Lessons and tasks" in CONTRIBUTING.md.
#
# `milestones` lists them in order, each with what changes from then on:
#
# - `adds`: What a learner who skips this milestone is told that the shop has gained. Only the last milestone has none.
# - `url`: What the visitors request.
# - `before`, `deploy`, `prepare`: The commands that run before the goals. Those under `deploy` must succeed.
# - `source_folder`, `image_tag`: Where the shop's source appears, and the name of the learner's image.
# - `optional`: Whether the core path leaves it out. Its reference reaches only the optional milestones that directly
#   follow it. Other milestones get its changes only if the learner has solved it.
# - `replaces`: The earlier milestones whose goals no longer apply.
folders: [shop, app, recovery]
milestones:
  front-page:
    adds: the front page
    url: http://web.shop
    deploy: [kubectl apply -f shop/]
    prepare: [sleep 10]
  safe-updates: {adds: a probe and a preStop hook}
  albums:
    adds: the service albums for the pictures
    prepare:
    - sleep 40
    - &upload kubectl exec -n studio photographer -- curl -sS -m 3 -X POST http://albums.shop/samples
  routing: {adds: the host name shop.example, url: "http://shop.example"}
  settings: {adds: a title and a staff password}
  print-orders: {adds: an order queue in Redis with a worker}
  staff-page: {adds: a staff page that strangers cannot open}
  gpu-node: {adds: printing on a reserved node}
  volumes: {adds: volumes for pictures and orders}
  archive: {adds: a nightly archive, optional: true}
  policies: {adds: network policies}
  deployer: {adds: a ServiceAccount for releases}
  cleanup: {adds: a smoke test and cleanup of old objects}
  autoscaling: {adds: a ScaledObject for the worker}
  recovery: {adds: scripts for backup and restore}
  own-image:
    adds: a distroless image
    replaces: [recovery]  # Only that milestone's cluster has an etcd to restore.
    source_folder: app
    image_tag: my-shop:1.0
    deploy: ["docker build -q -t my-shop:1.0 app", kubectl apply -f shop/]
  https: {adds: HTTPS, optional: true, url: "https://shop.example", replaces: [routing, staff-page]}
  gateway: {adds: a Gateway for visitors, optional: true, replaces: [https]}
  canary: {adds: a trial of version 2, optional: true}
  promote:
    adds: the release of version 2
    optional: true
    replaces: [canary]
    image_tag: my-shop:2.0
    deploy: ["docker build -q -t my-shop:1.0 -t my-shop:2.0 app", kubectl apply -f shop/]
  finale:
    # The incidents test most of these themselves, and the rest is the learner's choice now.
    replaces: [front-page, safe-updates, albums, routing, settings, print-orders, staff-page, gpu-node, volumes, policies, deployer, cleanup, autoscaling, own-image]
    # A learner who has taken the optional milestones arrives with HTTPS, and with the second tag in their files.
    url: https://shop.example
    deploy: ["docker build -q -t my-shop:1.0 -t my-shop:2.0 app", kubectl apply -f shop/]
    # The nodes join one by one, so that Pods are apart only if the files require it.
    before: [kubectl cordon n2 n3]
    prepare: [kubectl uncordon n2, sleep 15, kubectl uncordon n3, sleep 40, *upload]
cluster:
  # The addons and the clients start while only the first node is open, so that no node failure stops them.
  nodes:
  - control-plane
  - {name: n1, unschedulable: true, labels: {pool: printing}}
  - {name: n2, unschedulable: true}
  - {name: n3, unschedulable: true}
  - {name: gpu-1, labels: {accelerator: gpu, pool: printing}, taints: ["dedicated=gpu:NoSchedule"]}
  provisioners: [efs.csi.aws.com]
addons: [aws-ebs-csi-driver, ingress-nginx, gateway-api, keda]
setup:
- create: {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: shared}, provisioner: efs.csi.aws.com}
- shell: |
    kubectl create namespace studio
    kubectl run photographer -n studio --image=curlimages/curl:8.11.1 -- sleep infinity
    kubectl run visitor --image=curlimages/curl:8.11.1 -- sleep infinity
    kubectl taint node control-plane node-role.kubernetes.io/control-plane:NoSchedule
    kubectl uncordon n1 n2 n3
    kubectl create namespace shop
    kubectl config set-context --current --namespace=shop
    kubectl create secret generic passwords --from-literal=staff=sesame --from-literal=redis=not-for-git
    kubectl create secret generic shop-tls --type=kubernetes.io/tls --from-literal=tls.crt=simulated --from-literal=tls.key=simulated
- run: 30s
rules:
  allow:
  - {rule: containers}  # The design is up to the learner.
  - {rule: names}
  - {kind: NetworkPolicy, namespace: shop}
  - {kind: RoleBinding, namespace: shop}
  - {kind: ServiceAccount, namespace: shop}
  - {kind: LimitRange, namespace: shop}
  - {kind: ResourceQuota, namespace: shop}
  - {kind: Secret, namespace: shop}
wait: 45s
panels: [Shop, Cluster]
