cluster: {nodes: 3}
