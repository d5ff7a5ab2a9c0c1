title: Move the leadership by cutting links
type: practice
task: Node 1 leads, and node 5 has crashed. Cause a partition that makes the others replace their leader, and then repair it. Select a line in the live view to cut that link, or use the `raft` command.
cluster: {raft: {nodes: [1, 2, 3, 4, 5]}}
rules:
  apis: [raft]
clock: paused
wait: 0s
setup:
- raft.campaign: 1
- raft.settle: true
- raft.crash: [5]
opening: [raft status]
goals:
- goal: Node 1 has been cut off from the majority, and another node is the leader.
  feedback: >-
    The leader is replaced only if it is on the smaller side, and the other side has a majority of all members running. An election also takes
    time.
  expect: [{raft.leader: [2, 3, 4, 5]}, {was_cut_off: 1}]
  hints:
  - Three running nodes must reach each other, but not hear the heartbeats of node 1.
  - Cut the links from node 1 to nodes 2, 3 and 4, and wait.
- goal: Nodes 1 to 4 agree on the leader again, and have the same log.
  after: [1]
  feedback: >-
    An old leader learns of the new term only after the partition has ended, and some time has passed. Compare the terms and the logs in `raft
    status`.
  expect: [{raft.agree: [1, 2, 3, 4]}, {raft.same_log: [1, 2, 3, 4]}]
  hints:
  - Repair the network, and wait for a heartbeat.
takeaway: "**Solved.** To the followers, an unreachable leader looks exactly like a crashed one."
solution: |
  raft partition 1 2,3,4,5
  raft run 60
  raft heal
  raft run 10
walkthrough:
- fix: Nodes 2, 3 and 4 are all needed for a quorum, so node 1 must be alone. After the election, repair the network.
- verify: Node 1 follows the leader of the higher term.
  minutes: 0
  run: raft status
  shows: leader
wrong_answers:
- {answer: "raft partition 1,2 3,4,5; raft run 60", fails: [1], misconception: The larger side of a partition always has a quorum.}
- {replace: ["raft heal\n", ""], fails: [2], misconception: An isolated node learns the result of an election.}
