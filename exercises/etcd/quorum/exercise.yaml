title: Calculate the quorum
type: exercise
terminal: false
minutes: 10
objectives:
- Calculate how many failures an etcd cluster tolerates.
- Say which requests work without a quorum.
variables:
  size:
  - members: 3
    right: one
    wrong: two
    more: [1, 2]
    rest: [2, 3]
    grows: same
    not_grows: more
  - members: 4
    right: one
    wrong: two
    more: [1, 2]
    rest: [2, 3, 4]
    grows: more
    not_grows: same
  - members: 5
    right: two
    wrong: three
    more: [1, 2, 3]
    rest: [2, 3, 4, 5]
    grows: same
    not_grows: more
  - members: 6
    right: two
    wrong: three
    more: [1, 2, 3]
    rest: [2, 3, 4, 5, 6]
    grows: more
    not_grows: same
  - members: 7
    right: three
    wrong: one
    more: [1, 2, 3, 4]
    rest: [2, 3, 4, 5, 6, 7]
    grows: same
    not_grows: more
  read:
  - {flag: s, local: true, right: succeeds, wrong: fails}
  - {flag: l, local: false, right: fails, wrong: succeeds}
task: |
  An etcd cluster has **$(size.members) members**, and all of them are running. Every question starts from this state.
cluster:
  components: [etcd]
  etcd: {members: $(size.members)}
  start_delays: false
setup:
- etcd.put: {key: a, value: old}
parts:
- type: choice
wait: 0s
goals:
- id: tolerance
  points: 2
  question: What is the largest number of members that can fail while writes still succeed?
  explanation: A write needs a majority of all $(size.members) members.
  feedback: The quorum is a majority of all members, including those that have failed.
  options:
    one:
      text: '1'
      do:
      - etcd.stop:
          member: [1]
      - etcd.put: {key: a, value: new, as: first}
      - etcd.stop: {member: 2}
      - etcd.put: {key: a, value: new, as: second}
      expect:
      - etcd.ok: {of: first}
      - etcd.error: {of: second}
    two:
      text: '2'
      do:
      - etcd.stop:
          member: [1, 2]
      - etcd.put: {key: a, value: new, as: first}
      - etcd.stop: {member: 3}
      - etcd.put: {key: a, value: new, as: second}
      expect:
      - etcd.ok: {of: first}
      - etcd.error: {of: second}
    three:
      text: '3'
      do:
      - etcd.stop:
          member: [1, 2, 3]
      - etcd.put: {key: a, value: new, as: first}
      expect:
      - etcd.ok: {of: first}
  hints:
  - &hint-1 The quorum is half of all members, rounded down, plus one.
  - &hint-2 Subtract the quorum from the number of members.
- id: added-member
  points: 2
  question: You add one member and start it. How many failures does the cluster tolerate now?
  explanation: The tolerance increases only when the number of members becomes odd.
  feedback: Calculate the quorum for the new number of members.
  options:
    more:
      text: One more than before
      do: &steps-1
      - run: 6s
      - etcd.member_add:
          peer_urls: ['http://10.0.0.9:2380']
      - etcd.start: {member: last}
      - etcd.stop: {member: $(size.more)}
      - etcd.put: {key: a, value: new, as: write}
      expect:
      - etcd.ok: {of: write}
    same:
      text: The same number as before
      do: *steps-1
      expect:
      - etcd.error: {of: write}
  hints:
  - *hint-1
  - *hint-2
- id: last-member
  points: 2
  question: All members but one fail. You send `etcdctl get a --consistency=$(read.flag)` to that member (`l` is linearizable, and `s` is serializable).
    What happens?
  explanation: A serializable read uses the member's local data. A linearizable read needs a quorum.
  feedback: Does this kind of read need a confirmation from other members?
  options:
    succeeds:
      text: It returns the value.
      do: &steps-2
      - etcd.stop: {member: $(size.rest)}
      - etcd.get: {key: a, serializable: $(read.local), as: read}
      expect:
      - etcd.ok: {of: read}
    fails:
      text: It fails.
      do: *steps-2
      expect:
      - etcd.error: {of: read}
  hints:
  - A linearizable read must return the latest data, which one member cannot guarantee alone.

solution: |
  tolerance: $(size.right)
  added-member: $(size.grows)
  last-member: $(read.right)
no_alternatives_reason: Each question has one correct option.
wrong_answers:
- answer: |
    tolerance: $(size.wrong)
    added-member: $(size.grows)
    last-member: $(read.right)
  fails: tolerance
  misconception: The quorum is not a majority of all members.
- answer: |
    tolerance: $(size.right)
    added-member: $(size.not_grows)
    last-member: $(read.right)
  fails: added-member
  misconception: The effect of an additional member does not depend on whether the total is odd.
- answer: |
    tolerance: $(size.right)
    added-member: $(size.grows)
    last-member: $(read.wrong)
  fails: last-member
  misconception: Both kinds of read have the same requirements.
