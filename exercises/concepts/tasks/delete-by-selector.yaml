title: Delete the test servers
diagnosis: true
variables:
  env: [test, qa, load]
task: A load test has left Pods behind, and their names say nothing about their purpose. Look at their labels. One command is enough, because `kubectl delete pods` also accepts `-l`.
setup:
- kubectl: run amber --image=nginx:1.27 --labels=app=web,env=$(env)
- kubectl: run birch --image=nginx:1.27 --labels=app=web,env=prod
- kubectl: run cedar --image=redis:8.0 --labels=app=cache,env=$(env)
- kubectl: run delta --image=nginx:1.27 --labels=app=web,env=$(env)
- kubectl: run ember --image=nginx:1.27 --labels=app=web
- run: 1m
opening: [kubectl get pods]
rules:
  allow: [{kind: Pod}]
goals:
- goal: The Pods that have both `app=web` and `env=$(env)` are deleted.
  feedback: List the labels with `--show-labels`.
  expect: [{absent: {kind: Pod, name: amber}}, {absent: {kind: Pod, name: delta}}]
  hints:
  - Try a selector with `kubectl get pods -l ...` until it lists the right Pods. Then replace `get` with `delete`.
  - &hint-1 A comma between two conditions means that both must hold.
- goal: All other Pods still exist.
  after: [1]
  feedback: Try a selector with `kubectl get pods` before you delete with it. Undo brings deleted Pods back.
  expect: [{exists: {kind: Pod, name: birch}}, {exists: {kind: Pod, name: cedar}}, {exists: {kind: Pod, name: ember}}]
  hints:
  - Select Undo, and try the selector with `kubectl get pods` first.
  - *hint-1
solution: kubectl delete pods -l app=web,env=$(env)
wrong_answers:
- answer: kubectl delete pods -l 'app=web,env!=prod'
  fails: [2]
  misconception: "`!=` matches only objects that have the label."
