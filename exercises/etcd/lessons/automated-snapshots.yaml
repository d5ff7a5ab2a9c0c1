addons: [kubeadm]
