stage: front-page-on-kubeadm
panels: [Control plane, Cluster]
