title: Predict the effects of compaction
kind: predict
terminal: false
minutes: 10
objectives:
- Distinguish the history of a key from its current value.
- Say which operation reduces the size of the database file.
variables:
  key: [motto, settings, archive]
  history:
  - {compacted: 4, revision: 3, right: error, wrong: value}
  - {compacted: 4, revision: 5, right: value, wrong: error}
  - {compacted: 5, revision: 5, right: value, wrong: error}
  - {compacted: 5, revision: 4, right: error, wrong: value}
  - {compacted: 4, revision: 6, right: nothing, wrong: value}
  repair:
  - {command: etcdctl defrag, right: succeeds, wrong: fails}
  - {command: etcdctl endpoint status, right: fails, wrong: succeeds}
task: |
  The key `$(key)` was written once, at revision 2. The key `busy` was written at revisions 3, 4 and 5, and deleted at revision 6.
  Then somebody ran `etcdctl compaction $(history.compacted)`.
cluster:
  components: [etcd]
  etcd: {quota_bytes: 16777216}
  start_delays: false
setup:
- etcd.put: {key: $(key), value: kept}
- etcd.put: {key: busy, value_bytes: 1000000}
- etcd.put: {key: busy, value_bytes: 1000000}
- etcd.put: {key: busy, value_bytes: 1000000}
- etcd.delete: {key: busy}
- etcd.compact: {revision: $(history.compacted)}
parts:
- type: choice
wait: 0s
goals:
- id: current-value
  points: 2
  question: What does `etcdctl get $(key)` return?
  explanation: Compaction never removes the current value of a key.
  feedback: Compaction removes values that were replaced or deleted. Does that apply to this key?
  options:
    value:
      text: The value
      do: &steps-1
      - etcd.get: {key: $(key), as: read}
      expect:
      - etcd.response:
          of: read
          kvs:
          - {value: kept}
    nothing:
      text: An empty result
      do: *steps-1
      expect:
      - etcd.response: {of: read, count: 0}
  hints:
  - Compaction discards only values that were replaced or deleted.
- id: past-value
  points: 2
  question: What does `etcdctl get busy --rev=$(history.revision)` return?
  explanation: Revisions before the compacted one are unavailable. From that revision on, a read shows the store as it was.
  feedback: Is this revision earlier than the compacted one? If not, did the key exist at that revision?
  options:
    value:
      text: A value
      do: &steps-2
      - etcd.get: {key: busy, revision: $(history.revision), keys_only: true, as: read}
      expect:
      - etcd.response: {of: read, count: 1}
    nothing:
      text: An empty result
      do: *steps-2
      expect:
      - etcd.response: {of: read, count: 0}
    error:
      text: An error
      do: *steps-2
      expect:
      - etcd.error: {of: read}
  hints:
  - You can read the compacted revision itself and all later ones.
- id: database-size
  points: 2
  question: Later, the database reaches its quota. You delete the large keys, compact up to the current revision, and run `$(repair.command)` and `etcdctl
    alarm disarm`. Does a large write succeed now?
  explanation: The quota applies to the size of the file, which only defragmentation reduces.
  feedback: Has any of these steps made the database file smaller?
  options:
    succeeds:
      text: It succeeds.
      do: &steps-3
      - etcd.fill: {key: big, bytes: 1000000, max: 60, as: full}
      - etcd.delete: {key: big}
      - etcd.compact: {revision: now}
      - shell: $(repair.command)
      - etcd.alarm_disarm: {alarm: NOSPACE}
      - etcd.put: {key: new, value_bytes: 1000000, as: write}
      expect:
      - etcd.error: {of: full}
      - etcd.ok: {of: write}
    fails:
      text: It fails, and the alarm returns.
      do: *steps-3
      expect:
      - etcd.error: {of: full}
      - etcd.error: {of: write}
  hints:
  - Only `etcdctl defrag` makes the database file smaller.

solution: |
  current-value: value
  past-value: $(history.right)
  database-size: $(repair.right)
no_alternatives_reason: Each question has one correct option.
wrong_answers:
- answer: |
    current-value: nothing
    past-value: $(history.right)
    database-size: $(repair.right)
  fails: current-value
  misconception: Compaction deletes keys that have not been written for a long time.
- answer: |
    current-value: value
    past-value: $(history.wrong)
    database-size: $(repair.right)
  fails: past-value
  misconception: The compacted revision is not the limit for reads of the past.
- answer: |
    current-value: value
    past-value: $(history.right)
    database-size: $(repair.wrong)
  fails: database-size
  misconception: Defragmentation makes no difference to the quota.
