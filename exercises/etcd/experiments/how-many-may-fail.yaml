title: How many machines does it take to survive two failures?
type: experiment
task: >-
  Kubernetes keeps all that it knows in the database **etcd**, with a copy on each of several machines, the **nodes**. They follow rules called **Raft**:
  they elect a **leader** for a numbered **term**, and it adds each write to their **logs**. A write is **committed** once enough nodes, a **quorum**, have it.
cluster: {raft: {nodes: [1, 2, 3]}}
panels: [Raft]
rules: {apis: [raft]}
setup: [{raft.campaign: 1}, {raft.settle: true}]
files:
  machines.sh: |
    # Raft has no manifest. This script sets it up.
    machines=3

    # Three nodes exist. Add the others as voters.
    for node in $(seq 4 $machines); do
      raft spawn $node
      raft change 1 v$node
      raft settle
    done

    leader=1
    raft transfer 1 $leader; raft settle
controls:
- label: Machines
  lines: ^machines=.*
  options: {"3": machines=3, "4": machines=4, "5": machines=5, "6": machines=6}
- label: The leader is
  lines: ^leader=.*
  options: {the first to fail: leader=1, one that survives: leader=3}
parts:
- type: shell
  # The entries with which the nodes joined would distract from the one write.
  then: [{shell: "for node in $(seq 6); do raft compact $node; done; true"}]
wait: 0s
goals:
- goal: Can a write be committed after one machine has failed?
  do:
  - &before {show: "All nodes run, and one of them **leads**."}
  - raft.crash: [1]
  - show: "**Node 1** loses power."
  - &timeout {shell: "for tick in $(seq 45); do raft step; raft status | grep -q Vote && break; done; true"}
  - &asking {show: "If no leader is heard, a node **asks for votes**, at first as a pre-candidate."}
  - &write {shell: "raft run 40; raft propose 3 x; true"}
  - &sending {show: "A client sends the **write** `x`. A new leader begins with an empty entry, `-`."}
  - raft.settle: true
  - show: With **one node** down, a client has tried to write `x`.
  expect: &committed [{raft.committed: {node: 3, values: [x]}}]
  explanation: More than half of all nodes still run. That is a quorum, so they have a leader, and can commit.
- goal: Can a write be committed after two machines have failed?
  do:
  - *before
  - raft.crash: [1, 2]
  - show: "**Nodes 1 and 2** lose power."
  - *timeout
  - *asking
  - *write
  - *sending
  - raft.settle: true
  - show: With **two nodes** down, a client has tried to write `x`.
  expect: *committed
  explanation: The remaining nodes are more than half of all. It does not matter whether the leader is among them.
  causes:
  - when: [{raft.config: {node: 3, voters: [1, 2, 3], learners: []}}]
    text: Only 1 of 3 is left, and the quorum is 2. It stays a pre-candidate that never gets the votes to lead, so the write is refused.
  - when: [{raft.config: {node: 3, voters: [1, 2, 3, 4], learners: []}}]
    text: 2 of 4 are left, but the quorum has grown to 3. They cannot tell whether the other half is down or only cut off, so half is not enough.
takeaway: A quorum is more than half. Four machines survive no more failures than three, so etcd runs on an odd number.
