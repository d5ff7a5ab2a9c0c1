stage: front-page
cluster: {nodes: 2, flags: {kube-controller-manager: {terminated-pod-gc-threshold: 3}}}
