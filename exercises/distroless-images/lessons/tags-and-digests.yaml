stage: built-front-page
cluster: {nodes: 1}
panels: [Cluster, Layers]
