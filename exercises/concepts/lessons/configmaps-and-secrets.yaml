stage: front-page
cluster: {nodes: 2}
panels: [Pod+settings, Cluster]
