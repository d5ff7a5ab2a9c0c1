stage: gallery-on-volume
cluster: {nodes: 1}
panels: [Storage, Owners, Cluster]
