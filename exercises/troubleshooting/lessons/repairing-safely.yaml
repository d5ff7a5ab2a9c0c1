incident: [27, storage]
panels: [Cluster, Storage]
