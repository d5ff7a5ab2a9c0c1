stage: address
cluster: {nodes: 1}
panels: [Cluster, Pod]
