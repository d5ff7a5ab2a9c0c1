cluster: {nodes: 1}
panels: [Storage, Cluster]
