title: Read an overwritten value
type: practice
variables:
  key: [discount, rebate, coupon]
task: Somebody has overwritten the key `/shop/$(key)` several times. This etcd runs without Kubernetes, and needs no certificates.
cluster: {components: [etcd]}
setup:
- etcd.put: {key: /shop/currency, value: EUR}
- etcd.put: {key: /shop/$(key), value: fifteen-percent}
- etcd.put: {key: /shop/$(key), value: ninety-percent}
- etcd.put: {key: /shop/$(key), value: none}
opening: [etcdctl get /shop/$(key)]
goals:
- goal: The file `first.txt` contains the first value that the key had, and no later one.
  feedback: A revision counts the changes to all keys, and a key has no value before its `create_revision`. Save the value of that one revision.
  do: [{shell: cat first.txt 2>&1 || true}]
  expect:
  - output: {contains: fifteen-percent}
  - output: {not_contains: ninety}
  - output: {not_contains: none}
  hints:
  - "`etcdctl get /shop/$(key) -w fields` shows the `CreateRevision`."
  - Read the key with `--rev` and that number, and save the output.
solution: etcdctl get /shop/$(key) --rev=3 > first.txt
walkthrough:
- diagnose: "`create_revision` says at which revision the key got its first value."
  run: etcdctl get /shop/$(key) -w json
  shows: '"create_revision":3'
- fix: Read the key as it was at that revision.
- verify: The file has the first value.
  minutes: 0
  run: cat first.txt
wrong_answers:
- append: etcdctl get /shop/$(key) >> first.txt
  fails: [1]
  misconception: A read without a revision returns the first value.
