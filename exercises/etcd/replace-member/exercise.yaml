title: Replace a failed member
type: exercise
minutes: 15
objectives:
- Replace an etcd member without losing the quorum.
variables:
  dead:
  - {number: 2, id: 1187754bd298230e}
  - {number: 3, id: d9a2e25a3efbfdac}
task: |
  The shop's cluster has three etcd members, and the machine of one has burned out. Visitors have noticed nothing, but the next failure would
  leave you unable to repair anything. A new machine is ready.

  etcdctl is already configured with the certificates. These commands inspect and change the membership:

  | Command | Effect |
  |---|---|
  | `etcdctl endpoint health --cluster` | Shows which members respond |
  | `etcdctl member add NAME --peer-urls=URL` | Adds a member, which the others reach at that URL. It counts toward the quorum at once |
  | `etcdctl member remove ID` | Removes a member. The table in the terminal has the IDs |

  After you have added a member, `etcd start 4` starts it. This command exists only in the simulator, and stands for starting etcd on the
  new machine.

  Do not change any key.
stage: front-page
panels: [Control plane, Raft, Cluster]
opening: [etcdctl member list -w table]
cluster: {nodes: 1, etcd: {members: 3}}
setup:
- etcd.put: {key: a, value: kept}
# A new member's ID depends on the time, and saved work contains such IDs. So the task must always open at 00:02:00.
- run: 52s
- etcd.stop: {member: $(dead.number)}
- run: 1m
rules:
  apis: [etcd]
  limits:
  - {says: "Do not change any key", rule: scope}
wait: 0s
goals:
- id: removed
  points: 2
  goal: The failed member is no longer in the list of members.
  feedback: A failed member counts toward the quorum until it is removed.
  check: the_failed_member_is_removed
  hints: ["Find out which member does not respond, and remove it before you add another."]
- id: membership
  points: 3
  goal: The cluster has three voting members, and one with the peer URL `https://172.18.0.20:2380` has replaced the failed one.
  explanation: The new member has replaced the failed one.
  feedback: The cluster must have three voting members, including the new peer URL and excluding the failed member.
  check: the_new_member_votes
  hints:
  - "`etcdctl endpoint health --cluster` shows which member has failed, and `etcdctl member list` its ID."
  - etcd refuses to add a member while another one is down. Remove the failed member first.
  - Run `etcdctl member remove ID`, `etcdctl member add NAME --peer-urls=URL` and `etcd start 4`.
- id: fault-tolerance
  points: 5
  goal: etcd has all its data, and if another member fails, the shop's Pods are still replaced.
  explanation: The cluster tolerates another failure.
  feedback: A member that is added counts toward the quorum even before it is started.
  test: Stop etcd-1
  do:
  - etcd.stop: {member: 1}
  - shell: kubectl delete pods -l app=web --request-timeout=5s || true; sleep 30
  expect: [{gallery: 6}]
  check: etcd_still_writes_and_has_its_data
  hints:
  - "`etcdctl endpoint health --cluster` shows which members run."
  - Start the new member with `etcd start 4`.

takeaway: >-
  The cluster can lose a member again. The order matters: with the dead member still counted, a fourth would raise the quorum to three while
  only two run.
solution: |
  etcdctl member remove $(dead.id)
  etcdctl member add etcd-4 --peer-urls=https://172.18.0.20:2380
  etcd start 4
walkthrough:
- diagnose: Find the ID of the failed member.
  run: etcdctl member list
  shows: $(dead.id)
- fix: Remove it first. Adding first would raise the quorum to three while only two members run.
- verify: All three members are healthy.
  run: etcdctl endpoint health --cluster
  shows: is healthy
alternatives:
- description: A learner copies the data before it votes.
  answer: |
    etcdctl member remove $(dead.id)
    etcdctl member add etcd-4 --peer-urls=https://172.18.0.20:2380 --learner
    etcd start 4
    etcdctl member promote ab6bae0ec8c95eca
- description: The member can have any name.
  answer: |
    etcdctl member remove $(dead.id)
    etcdctl member add spare --peer-urls=https://172.18.0.20:2380
    etcd start 4
wrong_answers:
- answer: |
    etcdctl member add etcd-4 --peer-urls=https://172.18.0.20:2380
    etcd start 4
  fails: [removed, membership, fault-tolerance]
  misconception: A new member replaces a failed one automatically.
- answer: |
    etcdctl member add etcd-4 --peer-urls=https://172.18.0.20:2380
    etcdctl member remove $(dead.id)
    etcd start 4
  fails: [membership, fault-tolerance]
  misconception: It is safer to add the new member first.
- answer: |
    etcdctl member remove $(dead.id)
  fails: [membership, fault-tolerance]
  misconception: Two members tolerate a failure.
- answer: |
    etcdctl member remove $(dead.id)
    etcdctl member add etcd-4 --peer-urls=https://172.18.0.20:2380
  fails: fault-tolerance
  misconception: Adding a member also starts it.
- answer: |
    etcdctl member remove $(dead.id)
    etcdctl member add etcd-4 --peer-urls=https://172.18.0.21:2380
    etcd start 4
  fails: membership
  misconception: The peer URL of a new member does not matter.
  lasting_harm: The failed member is already replaced, so the repair must remove another member.
equivalent_mutants:
- mutation: "`etcdctl member add *`: etcd-4 becomes etcd-4x"
  reason: The member can have any name.
