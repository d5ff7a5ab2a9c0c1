stage: front-page
cluster: {nodes: 2}
panels: [Cluster+namespaces+plain]
