title: Regain the quorum
variables:
  group:
  - {size: 5, stopped: [3, 4, 5], quorum: "3", start: "3"}
  - {size: 7, stopped: [3, 4, 5, 6, 7], quorum: "4", start: 3 4}
  - {size: 6, stopped: [3, 4, 5, 6], quorum: "4", start: 3 4}
task: All but the first two of this etcd's $(group.size) members lost power. Starting a machine takes a technician an hour, so start only as many as writes need. Here, `etcd start NUMBER` stands for switching one on. No certificates are needed.
cluster: {components: [etcd], etcd: {members: $(group.size)}}
rules:
  apis: [etcd]
setup:
- run: 10s
- etcd.stop: {member: $(group.stopped)}
- run: 1m
goals:
- goal: etcd accepts writes again.
  feedback: What is the quorum of $(group.size) members?
  do: [{etcd.put: {key: test, value: "1", as: to a write}}]
  expect: [{etcd.ok: {of: to a write}}]
  hints:
  - &hint-1 The quorum is half of the members, rounded down, plus one. Two members are running.
  - Start one member at a time, and test with `etcdctl put test 1`.
- goal: No more members run than the quorum needs.
  after: [1]
  feedback: "`etcd stop NUMBER` stops a member again."
  do:
  # `--cluster` would need the first member, which may be among the stopped ones.
  - shell: for member in 1 2 3 4 5 6 7; do etcdctl endpoint health --endpoints=https://172.18.0.1$member:2379 2>&1; done | grep -c 'is healthy' || true
  expect: [{output: {stdout: $(group.quorum)}}]
  hints:
  - *hint-1
takeaway: "**Solved.** Writes work, but one more failure would stop them again. Repair the other members soon."
solution: etcd start $(group.start)
walkthrough:
- fix: The quorum of $(group.size) members is $(group.quorum), and two are already running.
- verify: Writes work again.
  run: etcdctl put test 1
  shows: OK
