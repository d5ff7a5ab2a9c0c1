stage: address
about: The Service `web` is the shop's address, and it has no Pods yet. The command below creates it from a file.
cluster: {nodes: 2}
panels: [Cluster+plain]
