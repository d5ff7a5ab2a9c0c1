cluster: {components: [etcd], etcd: {members: 3, quota_bytes: 100000}}
panels: [Raft]
