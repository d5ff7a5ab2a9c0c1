stage: address
cluster: {nodes: 2}
panels: [Pod+settings+plain, Cluster+plain]
