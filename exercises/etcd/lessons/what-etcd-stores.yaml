stage: front-page
about: The Deployment `web` runs two Pods of the shop, and the Secret `passwords` has the staff's password. kubeadm has installed the cluster.
prepare:
- kubectl create secret generic passwords --from-literal=staff=sesame
- kubectl rollout status deployment/web
addons: [kubeadm]
panels: [Control plane, Cluster]
