stage: front-page
cluster: {nodes: 1}
panels: [Owners+revisions, Cluster]
