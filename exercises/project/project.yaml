# What the milestones of the photo shop have in common. See "The project" in docs/tasks.md.
milestones: [front-page, routing, staff-login, face-search, orders, policies, deployer, cleanup, autoscaling, backup, prints, canary, finale]
folders:
  prints: docker build -q -t prints:1 prints
  shop: kubectl apply -f shop/
cluster:
  nodes:
  - n1
  - n2
  - n3
  - {name: gpu-1, labels: {accelerator: gpu}, taints: ["dedicated=gpu:NoSchedule"]}
  provisioners: [ebs.csi.aws.com]
addons: [minikube, ingress-nginx, gateway-api, velero]
setup:
# The volumes of minikube's own class stay on one node, so a database that moves would lose its data.
- kubectl: delete storageclass standard
- create:
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: standard, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
    provisioner: ebs.csi.aws.com
- kubectl: run visitor --image=nginx:1.27
- shell: &platform |
    kubectl create namespace shop
    kubectl config set-context --current --namespace=shop
    kubectl create secret generic staff-users --from-literal=auth='ann:$apr1$Xq3vT9ak$hS9nrxfKDcypKzmCWuGjG1'
    kubectl create secret generic orders --from-literal=password=not-for-git
- run: 30s
rules:
  allow:
  - {rule: containers}  # The design is up to the learner.
  - {kind: NetworkPolicy, namespace: shop}
  - {kind: RoleBinding, namespace: shop}
  - {kind: ServiceAccount, namespace: shop}
  - {kind: LimitRange, namespace: shop}
  - {kind: ResourceQuota, namespace: shop}
clear:
- shell: |
    kubectl delete namespace shop --ignore-not-found --timeout=2m
    kubectl delete schedules,backups --all -n velero
- shell: *platform
wait: 90s
image_tag: prints:1
panels: [Shop, Cluster]
