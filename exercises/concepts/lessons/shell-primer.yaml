stage: prints
cluster: {nodes: 2}
