title: Predict a leader election
kind: predict
terminal: false
minutes: 15
objectives:
- Compare two Raft logs as a voter does.
- Count the votes that a candidate needs.
variables:
  first:
  - {node: 3, right: wins, wrong: loses}
  - {node: 4, right: loses, wrong: wins}
  - {node: 1, right: wins, wrong: loses}
  second:
  - node: 1
    down: [4]
    right: loses
    wrong: wins
  - node: 5
    down: [3]
    right: wins
    wrong: loses
  - node: 1
    down: [2]
    right: wins
    wrong: loses
  - node: 5
    down: [1]
    right: loses
    wrong: wins
  third:
  - node: 2
    down: [3, 4]
    right: wins
    wrong: loses
  - node: 2
    down: [1, 4]
    right: loses
    wrong: wins
  - node: 3
    down: [1, 4]
    right: wins
    wrong: loses
  - node: 1
    down: [4, 5]
    right: loses
    wrong: wins
task: |
  A Raft cluster has five nodes and currently no leader. The table shows the term of each entry in their logs.

  | Node | Terms of the log entries |
  |---|---|
  | 1 | 1 1 2 |
  | 2 | 1 1 2 2 2 |
  | 3 | 1 3 |
  | 4 | 1 1 |
  | 5 | 1 1 2 |

  In each question, exactly one node starts an election. Every question starts from this state.
cluster:
  raft:
    nodes: [1, 2, 3, 4, 5]
    options: {pre_vote: false, check_quorum: false}
    state:
      '1':
        term: 3
        log: [1, 1, 2]
      '2':
        term: 3
        log: [1, 1, 2, 2, 2]
      '3':
        term: 3
        log: [1, 3]
      '4':
        term: 3
        log: [1, 1]
      '5':
        term: 3
        log: [1, 1, 2]
  start_delays: false
parts:
- type: choice
wait: 0s
goals:
- id: all-running
  points: 2
  question: All nodes are running, and node $(first.node) starts an election. What happens?
  explanation: A candidate needs three votes, including its own, from nodes whose logs are not more up to date.
  feedback: Compare the last entry of node $(first.node) with that of each running node, and count the votes.
  options:
    wins:
      text: It becomes the leader.
      do: &steps-1
      - raft.campaign: $(first.node)
      - raft.settle: true
      expect:
      - raft.leader: $(first.node)
    loses:
      text: It does not get enough votes.
      do: *steps-1
      expect:
      - raft.leader: none
  hints: &hints
  - A node votes only for a candidate whose log is at least as up to date as its own.
  - Compare the terms of the last entries. If they are equal, the longer log is more up to date.
  - The quorum is three of five, however many nodes are running.
- id: one-down
  points: 2
  question: Node $(second.down.0) is down, and node $(second.node) starts an election. What happens?
  explanation: A candidate needs three votes, including its own, from nodes whose logs are not more up to date.
  feedback: Compare the last entry of node $(second.node) with that of each running node, and count the votes.
  options:
    wins:
      text: It becomes the leader.
      do: &steps-2
      - raft.crash: $(second.down)
      - raft.campaign: $(second.node)
      - raft.settle: true
      expect:
      - raft.leader: $(second.node)
    loses:
      text: It does not get enough votes.
      do: *steps-2
      expect:
      - raft.leader: none
  hints: *hints
- id: two-down
  points: 2
  question: Nodes $(third.down.0) and $(third.down.1) are down, and node $(third.node) starts an election. What happens?
  explanation: A candidate needs three votes, including its own, from nodes whose logs are not more up to date.
  feedback: Compare the last entry of node $(third.node) with that of each running node, and count the votes.
  options:
    wins:
      text: It becomes the leader.
      do: &steps-3
      - raft.crash: $(third.down)
      - raft.campaign: $(third.node)
      - raft.settle: true
      expect:
      - raft.leader: $(third.node)
    loses:
      text: It does not get enough votes.
      do: *steps-3
      expect:
      - raft.leader: none
  hints: *hints

solution: |
  all-running: $(first.right)
  one-down: $(second.right)
  two-down: $(third.right)
no_alternatives_reason: Each question has one correct option.
wrong_answers:
- answer: |
    all-running: $(first.wrong)
    one-down: $(second.right)
    two-down: $(third.right)
  fails: all-running
  misconception: Logs are compared by length first, or not at all.
- answer: |
    all-running: $(first.right)
    one-down: $(second.wrong)
    two-down: $(third.right)
  fails: one-down
  misconception: The votes are not counted from the logs of the running nodes.
- answer: |
    all-running: $(first.right)
    one-down: $(second.right)
    two-down: $(third.wrong)
  fails: two-down
  misconception: The quorum depends on the number of running nodes.
