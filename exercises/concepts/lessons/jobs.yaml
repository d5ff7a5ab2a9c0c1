stage: gallery
cluster: {nodes: 2}
