"""What a change would break, for how long, and why: `Cluster.what_if`."""
