"""Parse and run the data-driven test scripts of etcd's Raft library."""
