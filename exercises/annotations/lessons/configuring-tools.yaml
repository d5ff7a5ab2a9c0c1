stage: preview
cluster: {nodes: 1}
panels: [Cluster+annotations+strangers, Metadata]
