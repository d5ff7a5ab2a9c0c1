stage: address
cluster: {nodes: 2}
panels: [Pod+settings, Cluster]
