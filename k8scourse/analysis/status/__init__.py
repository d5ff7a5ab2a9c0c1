"""What works in a cluster: `Cluster.status`."""
