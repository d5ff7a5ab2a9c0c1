stage: front-page
about: The Deployment `web` runs two Pods of the shop, on two nodes with two cores each.
cluster:
  nodes: [{name: n1, allocatable: {cpu: 2, memory: 4Gi}}, {name: n2, allocatable: {cpu: 2, memory: 4Gi}}]
panels: [Cluster+capacity]
