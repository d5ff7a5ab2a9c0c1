stage: built-front-page
cluster: {nodes: 1}
panels: [Pod+files, Cluster, Layers]
