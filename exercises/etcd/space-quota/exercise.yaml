title: Recover from a full database
type: exercise
minutes: 15
objectives:
- Recover an etcd cluster from the NOSPACE alarm.
variables:
  key: [log, history, cache]
task: |
  A client wrote to the key `$(key)` until etcd reached its space quota. Every write now fails with `etcdserver: mvcc: database
  space exceeded`. etcdctl is already configured with the certificates.
starter: |
  # etcdctl ...
opening:
- etcdctl endpoint status -w table
- etcdctl alarm list
cluster:
  components: [etcd]
  etcd: {quota_bytes: 16777216}
  start_delays: false
setup:
- etcd.put: {key: settings, value: kept}
- etcd.fill: {key: $(key), bytes: 1000000, max: 60, as: full}
- check:
  - etcd.error: {of: full}
rules:
  apis: [etcd]
wait: 0s
goals:
- id: writes-succeed
  points: 6
  goal: etcd accepts writes again, and has room for at least 8 MB of new data.
  explanation: etcd accepts writes and has free space.
  feedback: Compaction frees space inside the file, defragmentation shrinks the file, and the alarm stays until it is disarmed.
  do:
  - etcd.fill: {key: next, bytes: 1000000, max: 8, as: to write 8 MB more}
  expect:
  - etcd.ok: {of: to write 8 MB more}
  hints:
  - The old values of the key use the space. `etcdctl endpoint status -w json` shows the current revision.
  - Compact up to the current revision, and then defragment.
  - The alarm stays active until you run `etcdctl alarm disarm`.
- id: data-kept
  points: 4
  goal: The keys `$(key)` and `settings` keep their current values.
  after: [writes-succeed]
  explanation: Both keys still exist.
  feedback: Compaction keeps the current value of each key, so none has to be deleted.
  do:
  - etcd.get: {key: settings, as: for settings}
  - etcd.get: {key: $(key), as: for $(key)}
  expect:
  - etcd.response: {of: for settings, count: 1}
  - etcd.response: {of: for $(key), count: 1}
  hints:
  - Only old revisions have to go. Select Undo if you have deleted or overwritten a key.

solution: |
  etcdctl compaction 18
  etcdctl defrag
  etcdctl alarm disarm
walkthrough:
- symptom: etcd has raised an alarm, and refuses writes until it is disarmed.
  run: etcdctl alarm list
  shows: NOSPACE
- diagnose: Old revisions use the space. Find the current one.
  run: etcdctl endpoint status -w json
  shows: '"revision":18'
- fix: Compaction discards the old revisions, and defragmentation shrinks the file. Only then does disarming last.
- verify: Writes work again.
  run: etcdctl put test 1
  shows: OK
alternatives:
- description: The alarm can be disarmed before defragmentation if no client writes in between.
  answer: |
    etcdctl compaction 18
    etcdctl alarm disarm
    etcdctl defrag
- description: The previous revision frees almost as much space.
  answer: |
    etcdctl compaction 17
    etcdctl defrag
    etcdctl alarm disarm
- description: A command substitution finds the current revision.
  answer: |
    REV=$(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
    etcdctl compaction $REV
    etcdctl defrag
    etcdctl alarm disarm
wrong_answers:
- answer: |
    etcdctl alarm disarm
  fails: writes-succeed
  misconception: Disarming the alarm frees space.
- answer: |
    etcdctl compaction 18
    etcdctl alarm disarm
  fails: writes-succeed
  misconception: Compaction makes the database file smaller.
- answer: |
    etcdctl defrag
    etcdctl alarm disarm
  fails: writes-succeed
  misconception: Defragmentation removes old values.
- answer: |
    etcdctl del settings
    etcdctl compaction 19
    etcdctl defrag
    etcdctl alarm disarm
  fails: data-kept
  misconception: Current keys must be deleted to free space.
equivalent_mutants:
- mutation: swap lines 2 and 3
  reason: The order of these steps does not matter if no client writes in between.
unsafe_detours:
  wrong answer 4: The deleted keys are compacted away.
