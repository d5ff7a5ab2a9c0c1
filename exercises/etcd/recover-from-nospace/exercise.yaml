title: No room for a rollback
type: exercise
minutes: 15
objectives:
- Recover an etcd cluster from the NOSPACE alarm.
variables:
  key: [log, history, cache]
task: |
  Visitors have been getting errors since Mira released version 2.1, and `kubectl rollout undo` fails too. A monitoring tool has been writing
  to the etcd key `$(key)` over and over, and Theo has just switched it off. Its last value is still needed. This cluster does not compact
  its history by itself, and etcdctl is already configured with the certificates.

  Change no key or object other than the Deployment `web`.
stage: front-page
panels: [Control plane, Cluster]
opening: [kubectl rollout undo deployment/web]
cluster:
  nodes: 1
  etcd: {quota_bytes: 16777216}
  flags: {kube-apiserver: {etcd-compaction-interval: 0s}}
setup:
- shell: kubectl set image deployment/web photo-shop=photo-shop:2.1; sleep 30
- etcd.put: {key: settings, value: kept}
- etcd.fill: {key: $(key), bytes: 1000000, max: 60, as: full}
- check:
  - etcd.error: {of: full}
rules:
  apis: [kubernetes, etcd]
  allow: [{kind: Deployment, name: web}, {rule: containers}]
  limits:
  - {says: "Change no key or object other than the Deployment `web`", rule: scope}
wait: 1m
goals:
- id: compacted
  points: 2
  goal: etcd has discarded its history from before the monitoring tool began to write.
  feedback: etcd keeps every earlier value of a key until its history is compacted, and those values fill its database.
  do:
  - shell: etcdctl get settings --rev=$(etcdctl get settings -w json | jq '.kvs[0].mod_revision') 2>&1 || true
  expect: [{output: {contains: required revision has been compacted}}]
  hints: ["`etcdctl compaction REVISION` discards the history before that revision. `etcdctl endpoint status -w json` shows the present one."]
- id: writes-succeed
  points: 4
  goal: etcd accepts writes again, and has room for at least 4 MB of new data.
  explanation: etcd accepts writes and has free space.
  feedback: Compaction frees space inside the file, defragmentation shrinks the file, and the alarm stays until it is disarmed.
  do:
  - etcd.fill: {key: next, bytes: 1000000, max: 4, as: to write 4 MB more}
  expect:
  - etcd.ok: {of: to write 4 MB more}
  hints:
  - The old values of the key use the space. `etcdctl endpoint status -w json` shows the current revision.
  - Compact up to the current revision, and then defragment.
  - The alarm stays active until you run `etcdctl alarm disarm`.
- id: shop-open
  points: 3
  goal: Visitors see the gallery.
  after: [writes-succeed]
  feedback: The rollback that failed has left no trace, so the Deployment still asks for version 2.1.
  expect: [{gallery: 6}]
  hints: [Run `kubectl rollout undo deployment/web` again.]
- id: data-kept
  points: 4
  goal: The keys `$(key)` and `settings` keep their current values.
  after: [compacted]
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

takeaway: >-
  The shop is back. A full etcd refuses every write, including the one that would repair an outage. Alert on the size of its database long
  before it reaches the quota.
solution: |
  etcdctl compaction $(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
  etcdctl defrag
  etcdctl alarm disarm
  kubectl rollout undo deployment/web
walkthrough:
- symptom: etcd has raised an alarm, and refuses writes until it is disarmed.
  run: etcdctl alarm list
  shows: NOSPACE
- diagnose: Old revisions use the space. Find the current one.
  run: etcdctl endpoint status -w json
  shows: '"revision":'
- fix: Compaction discards the old revisions, and defragmentation shrinks the file. Only then does disarming last, and the rollback can be saved.
- verify: Writes work again.
  run: etcdctl put test 1
  shows: OK
alternatives:
- description: The alarm can be disarmed before defragmentation if no client writes in between.
  replace: ["etcdctl defrag\netcdctl alarm disarm", "etcdctl alarm disarm\netcdctl defrag"]
- description: The old image can be set again.
  replace: [rollout undo deployment/web, "set image deployment/web photo-shop=photo-shop:1.0"]
wrong_answers:
- answer: etcdctl alarm disarm
  fails: [compacted, writes-succeed]
  misconception: Disarming the alarm frees space.
- replace: ["etcdctl defrag\n", ""]
  fails: writes-succeed
  misconception: Compaction makes the database file smaller.
- replace: ["etcdctl compaction", "etcdctl del $(key)\netcdctl compaction"]
  fails: data-kept
  misconception: Current keys must be deleted to free space.
  lasting_harm: The deleted key is compacted away.
- replace: ["kubectl rollout undo deployment/web\n", ""]
  fails: shop-open
  misconception: A request that etcd has refused is repeated later.
equivalent_mutants:
- mutation: "swap `etcdctl defrag` and `etcdctl alarm disarm`"
  reason: The order of these steps does not matter if no client writes in between.
unsafe_detours:
  recreate: A full etcd lets you delete an object, but not create it again.
