title: Predict revisions after a restore
kind: predict
terminal: false
minutes: 15
objectives:
- Say what a restore does to the revision.
- Explain why a restore for Kubernetes should increase the revision.
variables:
  key: [color, limit, motto]
  client:
  - {seen: 5, next: 6, right: two, wrong: three}
  - {seen: 6, next: 7, right: one, wrong: three}
  - {seen: 7, next: 8, right: none, wrong: three}
  restore:
  - {text: no further flags, bump: 0, mark: false, right: snapshot, wrong: continued}
  - {text: '`--bump-revision=1000 --mark-compacted`', bump: 1000, mark: true, right: bumped, wrong: snapshot}
task: |
  A snapshot of etcd was saved at revision 4. More writes followed, and a client that watches the key `$(key)` has seen everything up to
  revision $(client.seen). Now etcd is restored from the snapshot. The client reconnects and continues to watch from revision $(client.next).
cluster:
  components: [etcd]
  start_delays: false
setup:
- etcd.put: {key: $(key), value: a}
- etcd.put: {key: $(key), value: b}
- etcd.put: {key: $(key), value: c}
- etcd.snapshot_save: {}
- shell: for i in $(seq 5 $(client.seen)); do etcdctl put $(key) $i; done
parts:
- type: choice
wait: 0s
goals:
- id: next-revision
  points: 2
  question: The snapshot is restored with $(restore.text). Which revision does the next write get?
  explanation: The revision continues from that of the snapshot, plus the value of `--bump-revision`.
  feedback: Start from the revision that the snapshot contains.
  options:
    snapshot:
      text: Revision 5
      do: &steps-1
      - etcd.snapshot_restore: {bump_revision: $(restore.bump), mark_compacted: $(restore.mark)}
      - etcd.put: {key: $(key), value: x, as: write}
      expect:
      - etcd.response: {of: write, revision: 5}
    continued:
      text: Revision $(client.next)
      do: *steps-1
      expect:
      - etcd.response: {of: write, revision: $(client.next)}
    bumped:
      text: Revision 1005
      do: *steps-1
      expect:
      - etcd.response: {of: write, revision: 1005}
  hints:
  - &hint-1 A snapshot also contains the revision counter.
- id: missed-events
  points: 2
  question: The snapshot is restored with no further flags, and `$(key)` is then written three times. How many of these writes does the client see?
  explanation: The client receives only revision $(client.next) and later. It misses earlier writes without any error.
  feedback: Which revisions do the three writes get, and which revisions did the client ask for?
  options:
    none:
      text: '0'
      do: &steps-2
      - etcd.snapshot_restore: {}
      - etcd.watch: {key: $(key), start_revision: $(client.next), as: watch}
      - etcd.put: {key: $(key), value: x}
      - etcd.put: {key: $(key), value: w}
      - etcd.put: {key: $(key), value: z}
      expect:
      - etcd.watched:
          of: watch
          equals: []
    one:
      text: '1'
      do: *steps-2
      expect:
      - etcd.watched:
          of: watch
          equals:
          - {value: z}
    two:
      text: '2'
      do: *steps-2
      expect:
      - etcd.watched:
          of: watch
          equals:
          - {value: w}
          - {value: z}
    three:
      text: '3'
      do: *steps-2
      expect:
      - etcd.watched:
          of: watch
          equals:
          - {value: x}
          - {value: w}
          - {value: z}
  hints:
  - *hint-1
  - A watch from a future revision is not an error. It waits for that revision.
- id: bumped-watch
  points: 2
  question: The snapshot is restored with `--bump-revision=1000 --mark-compacted`, and `$(key)` is then written once. What happens to the watch?
  explanation: The requested revision counts as compacted, so the watch fails and the client lists the keys again.
  feedback: Is revision $(client.next) before or after the compacted revision?
  options:
    canceled:
      text: etcd cancels it with an error.
      do: &steps-3
      - etcd.snapshot_restore: {bump_revision: 1000, mark_compacted: true}
      - etcd.watch: {key: $(key), start_revision: $(client.next), as: watch}
      - etcd.put: {key: $(key), value: x}
      expect:
      - etcd.watch_canceled: {of: watch}
    continues:
      text: It receives the write.
      do: *steps-3
      expect:
      - etcd.watched:
          of: watch
          equals:
          - {value: x}
  hints:
  - *hint-1
  - A watch from a compacted revision fails.

solution: |
  next-revision: $(restore.right)
  missed-events: $(client.right)
  bumped-watch: canceled
no_alternatives_reason: Each question has one correct option.
wrong_answers:
- answer: |
    next-revision: $(restore.wrong)
    missed-events: $(client.right)
    bumped-watch: canceled
  fails: next-revision
  misconception: The revision after a restore is not derived from the snapshot and the flags.
- answer: |
    next-revision: $(restore.right)
    missed-events: $(client.wrong)
    bumped-watch: canceled
  fails: missed-events
  misconception: A watch receives every change, even after a restore.
- answer: |
    next-revision: $(restore.right)
    missed-events: $(client.right)
    bumped-watch: continues
  fails: bumped-watch
  misconception: A watch can start from a compacted revision.
