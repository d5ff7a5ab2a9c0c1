stage: address
addons: [minikube]
cluster: {nodes: 2}
panels: [Control plane, Cluster+system]
