stage: built-gallery
cluster: {nodes: 1}
panels: [Pod+files, Layers, Cluster]
