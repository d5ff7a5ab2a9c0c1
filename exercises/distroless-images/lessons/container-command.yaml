cluster: {nodes: 1}
