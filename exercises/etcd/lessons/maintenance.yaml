stage: front-page
about: The Deployment `web` runs two Pods of the shop, on a cluster with three etcd members.
cluster: {nodes: 1, etcd: {members: 3}}
panels: [Control plane, Raft, Cluster]
