stage: front-page
about: The Deployment `web` runs two Pods of the shop. The cluster's etcd has three members.
cluster: {nodes: 2, etcd: 3}
panels: [Control plane, Raft, Cluster]
