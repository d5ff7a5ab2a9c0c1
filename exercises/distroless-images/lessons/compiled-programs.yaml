cluster: {nodes: 1}
panels: [Cluster, Layers]
