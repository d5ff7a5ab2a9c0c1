"""etcd's Raft algorithm as a pure state machine with no clock or I/O and with seeded randomness.

The API follows `etcd-io/raft`: `RawNode` accepts ticks, proposals and messages, and returns a `Ready` with the entries
to persist and apply and the messages to send. The library's test scripts therefore run unchanged.
`Group` connects several nodes and can inject partitions, delays and crashes.
"""
