cluster: {nodes: 2}
