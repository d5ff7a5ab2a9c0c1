title: Make a full database accept writes
type: practice
task: This etcd ran out of space. Theo compacted the history and went home, but writes still fail. No certificates are needed.
cluster: {components: [etcd], etcd: {quota_bytes: 100000}}
rules:
  apis: [etcd]
setup:
- etcd.put: {key: settings, value: kept}
- etcd.fill: {key: report, bytes: 14000, max: 20, as: full}
- check: [{etcd.error: {of: full}}]
- etcd.compact: {revision: now}
opening: [etcdctl alarm list]
goals:
- goal: etcd accepts writes again, also several large ones.
  feedback: >-
    etcd refuses writes while its alarm is set, even if there is room again. A cleared alarm returns if the file is still too large.
    `etcdctl endpoint status` shows both.
  do: [{etcd.fill: {key: next, bytes: 14000, max: 3, as: to three large writes}}]
  expect: [{etcd.ok: {of: to three large writes}}]
  hints:
  - Compaction does not shrink the file, and the alarm does not end by itself.
  - Defragment the database, and then disarm the alarm.
- goal: The keys `settings` and `report` still exist.
  after: [1]
  do: [{etcd.get: {key: settings, as: for settings}}, {etcd.get: {key: report, as: for report}}]
  expect: [{etcd.response: {of: for settings, count: 1}}, {etcd.response: {of: for report, count: 1}}]
  hints:
  - No key has to be deleted. Select Undo to get them back.
solution: |
  etcdctl defrag
  etcdctl alarm disarm
walkthrough:
- symptom: The alarm is still active.
  run: etcdctl alarm list
  shows: NOSPACE
- fix: Compaction has freed space only inside the file. Shrink the file first, or the alarm would return.
- verify: Writes work again.
  run: etcdctl put test 1
  shows: OK
wrong_answers:
- {answer: etcdctl defrag, fails: [1], misconception: The alarm ends when there is space again.}
