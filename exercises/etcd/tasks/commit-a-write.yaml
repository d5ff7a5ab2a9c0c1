title: Elect a leader and commit a write
task: Node 1, the leader of three Raft nodes, has crashed. In this terminal, the steps of the lesson are commands, such as `raft run 10`, `raft settle` and `raft propose 2 x`. Time passes for the nodes only with `raft run`.
cluster: {raft: {nodes: [1, 2, 3]}}
rules:
  apis: [raft]
clock: paused
wait: 0s
setup:
- raft.campaign: 1
- raft.settle: true
- raft.crash: [1]
goals:
- goal: Node 2 or node 3 is the leader.
  feedback: The followers start an election only after their election timeout, which takes up to 20 ticks.
  expect: [{raft.leader: [2, 3]}]
  hints:
  - Let 40 ticks pass, so that an election takes place.
- goal: Both have committed the write `x`, and no other.
  after: [1]
  feedback: A write is committed only after the messages have been delivered.
  expect: [{raft.committed: {node: [2, 3], values: [x]}}]
  hints:
  - "`raft status` shows the log of each node."
  - Propose `x` to the leader, and deliver the messages with `raft settle`.
solution: |
  raft run 40
  raft propose 2 x
  raft settle
walkthrough:
- fix: After an election timeout, the two remaining nodes elect a leader. They are a quorum, so they can commit the write.
- verify: Both have it in their log.
  minutes: 0
  run: raft status
  shows: :x
