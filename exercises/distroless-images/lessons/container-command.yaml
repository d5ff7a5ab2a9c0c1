stage: distroless-gallery
cluster: {nodes: 1}
