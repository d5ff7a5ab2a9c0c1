cluster: {nodes: 3}
panels: [Owners, Cluster]
