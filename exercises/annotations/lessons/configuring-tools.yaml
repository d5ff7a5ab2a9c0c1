stage: preview
cluster: {nodes: 1}
panels: [Cluster+strangers, Metadata]
