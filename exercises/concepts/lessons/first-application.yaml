stage: address
cluster: {nodes: 2}
panels: [Cluster+plain]
