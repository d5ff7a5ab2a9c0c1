stage: orders-on-volume
cluster: {nodes: 1}
panels: [Storage, Cluster]
