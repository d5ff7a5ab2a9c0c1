title: Regain the quorum
task: Members 3, 4 and 5 of this five-member etcd lost power. Starting a machine takes a technician an hour, so start only as many as writes need. Here, `etcd start NUMBER` stands for switching one on. No certificates are needed.
cluster: {components: [etcd], etcd: {members: 5}}
rules:
  apis: [etcd]
setup:
- run: 10s
- etcd.stop: {member: [3, 4, 5]}
- run: 1m
goals:
- goal: etcd accepts writes again.
  feedback: What is the quorum of five members?
  do: [{etcd.put: {key: test, value: "1", as: to a write}}]
  expect: [{etcd.ok: {of: to a write}}]
  hints:
  - &hint-1 The quorum is half of the members, rounded down, plus one. Two members are running.
  - Start one member, and test with `etcdctl put test 1`.
- goal: No more members run than the quorum needs.
  after: [1]
  feedback: "`etcd stop NUMBER` stops a member again."
  do: [{shell: "etcdctl endpoint health --cluster 2>&1 | grep -c 'is healthy' || true"}]
  expect: [{output: {stdout: "3"}}]
  hints:
  - *hint-1
takeaway: "**Solved.** Writes work, but one more failure would stop them again. Repair the other members soon."
solution: etcd start 3
walkthrough:
- fix: The quorum of five members is three. Two are running, so one more is enough.
- verify: Writes work again.
  run: etcdctl put test 1
  shows: OK
