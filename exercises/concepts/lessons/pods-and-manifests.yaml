stage: address
cluster: {nodes: 2}
panels: [Pod+manifest+settings+plain, Cluster+plain]
