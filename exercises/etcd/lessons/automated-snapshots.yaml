stage: front-page-on-kubeadm
about: The shop runs in the namespace `shop`, with the ConfigMap `prices`. kubeadm has installed the cluster, and Velero is installed too.
addons: [velero]
prepare:
- kubectl rollout status deployment/web -n shop
- kubectl create configmap prices --from-literal=print=3 -n shop
