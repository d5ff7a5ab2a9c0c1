title: Overwrite an uncommitted entry
type: exercise
minutes: 20
objectives:
- Distinguish a saved log entry from a committed one.
- Follow a Raft cluster through a network partition.
variables:
  order: [order-7, order-12, order-31]
task: |
  A Raft cluster has five nodes, and node 1 is the leader. A network partition has just separated nodes 1 and 2 from the others. A
  client then sent the write `$(order)` to node 1. Nodes 1 and 2 have saved it, but it is not committed.

  Time passes for the nodes only when you say so. These commands exist only in the simulator:

  | Command | Effect |
  |---|---|
  | `raft status` | Shows the role and the log of each node. |
  | `raft run TICKS` | Lets time pass and delivers messages. An election timeout takes 10 to 19 ticks. |
  | `raft propose NODE VALUE` | Sends a write to a node. |
  | `raft heal` | Ends the partition. |
opening:
- raft status
cluster:
  raft:
    nodes: [1, 2, 3, 4, 5]
  start_delays: false
setup:
- raft.campaign: 1
- raft.settle: true
- raft.run_ticks: 3
- raft.partition:
  - [1, 2]
  - [3, 4, 5]
- raft.propose: {node: 1, value: $(order)}
- raft.settle: true
rules:
  apis: [raft]
wait: 0s
goals:
- id: elected
  points: 2
  goal: Node 3, 4 or 5 is the leader of a new term.
  feedback: A follower starts an election when it has not heard from a leader for an election timeout.
  expect: [{raft.leader: [3, 4, 5]}]
  hints: ["Let more than one election timeout pass, and look at `raft status`."]
- id: committed
  points: 3
  goal: Nodes 3, 4 and 5 have committed the write `kept`, and no other.
  explanation: The majority has committed `kept`.
  feedback: A write is committed only by a leader that reaches a majority. Did these nodes have their own leader when it was sent?
  expect:
  - raft.committed:
      node: [3, 4, 5]
      values: [kept]
  hints:
  - Nodes 3, 4 and 5 are a quorum, but they need their own leader first.
  - "`raft run 40` leaves enough time for an election. The new leader can then commit a write."
- id: overwritten
  points: 5
  goal: All five nodes have the same log, and `$(order)` has never been committed.
  after: [committed]
  explanation: All logs are equal, and `$(order)` was never committed.
  feedback: A leader overwrites the uncommitted entries of the others once it can reach them. Has the partition ended?
  do:
  - raft.run_ticks: 40
  expect:
  - raft.not_committed: $(order)
  - raft.committed:
      node: [1, 2, 3, 4, 5]
      values: [kept]
  - raft.same_log: [1, 2, 3, 4, 5]
  hints:
  - After `raft heal`, let more time pass, so that the new leader overwrites the conflicting entry.

solution: |
  raft run 40
  raft propose 3 kept
  raft heal
  raft run 10
walkthrough:
- fix: The three nodes elect a leader and commit their write. After the partition ends, that leader overwrites the uncommitted entry.
- verify: All five logs are equal.
  minutes: 0
  run: raft status
  shows: kept
alternatives:
- description: A follower forwards a write to its leader.
  answer: |
    raft run 50
    raft propose 4 kept
    raft run 5
    raft heal
    raft run 20
- description: The messages can also be delivered without advancing time.
  answer: |
    raft run 40
    raft propose 5 kept
    raft settle
    raft heal
    raft run 15
wrong_answers:
- answer: |
    raft heal
    raft run 10
    raft propose 1 kept
    raft run 5
  fails: [elected, committed]
  misconception: An unconfirmed write is always discarded.
  lasting_harm: &harm A committed write cannot be taken back.
- answer: |
    raft propose 3 kept
    raft run 40
    raft heal
    raft run 10
  fails: committed
  misconception: A majority can commit a write without a leader.
- answer: |
    raft run 40
    raft propose 1 kept
    raft run 10
  fails: committed
  misconception: A leader without a quorum can commit writes.
- answer: |
    raft run 40
    raft propose 3 kept
    raft run 10
  fails: overwritten
  misconception: Nodes receive entries across a partition.
  lasting_harm: *harm
equivalent_mutants:
- mutation: "swap `raft propose *` and `raft heal`"
  reason: After the election, the leader of the higher term prevails in either order.
- mutation: "swap `raft heal` and `raft run *`"
  reason: The check also advances time.
