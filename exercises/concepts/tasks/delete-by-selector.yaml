title: Delete the test servers
diagnosis: true
variables:
  env: [test, qa, load]
  fault:
  - {name: env, key: env, pods: [amber, birch, cedar, delta, ember], bystander: app=web}
  - {name: stage, key: stage, pods: [birch, delta, amber, ember, cedar], bystander: "app=web,env=$(env)"}
  - {name: purpose, key: purpose, pods: [cedar, ember, delta, amber, birch], bystander: "app=web,stage=$(env)"}
task: A load test has left Pods behind, and their names say nothing about their purpose. Look at their labels. One command is enough, because `kubectl delete pods` also accepts `-l`.
setup:
- kubectl: run $(fault.pods.0) --image=nginx:1.27 --labels=app=web,$(fault.key)=$(env)
- kubectl: run $(fault.pods.1) --image=nginx:1.27 --labels=app=web,$(fault.key)=prod
- kubectl: run $(fault.pods.2) --image=redis:8.0 --labels=app=cache,$(fault.key)=$(env)
- kubectl: run $(fault.pods.3) --image=nginx:1.27 --labels=app=web,$(fault.key)=$(env)
- kubectl: run $(fault.pods.4) --image=nginx:1.27 --labels=$(fault.bystander)
- run: 1m
opening: [kubectl get pods]
rules:
  allow: [{kind: Pod}]
goals:
- goal: The Pods that have both `app=web` and `$(fault.key)=$(env)` are deleted.
  feedback: List the labels with `--show-labels`.
  expect: [{absent: {kind: Pod, name: $(fault.pods.0)}}, {absent: {kind: Pod, name: $(fault.pods.3)}}]
  hints:
  - Try a selector with `kubectl get pods -l ...` until it lists the right Pods. Then replace `get` with `delete`.
  - &hint-1 A comma between two conditions means that both must hold.
- goal: All other Pods still exist.
  after: [1]
  feedback: Try a selector with `kubectl get pods` before you delete with it. Undo brings deleted Pods back.
  expect: [{exists: {kind: Pod, name: $(fault.pods.1)}}, {exists: {kind: Pod, name: $(fault.pods.2)}}, {exists: {kind: Pod, name: $(fault.pods.4)}}]
  hints:
  - Select Undo, and try the selector with `kubectl get pods` first.
  - *hint-1
solution: kubectl delete pods -l app=web,$(fault.key)=$(env)
walkthrough:
- symptom: The names say nothing, but the labels do. Three Pods have `$(fault.key)=$(env)`, and one of them is not a web server.
  run: kubectl get pods --show-labels
  shows: $(fault.key)=$(env)
- diagnose: Try a selector with `get` before you delete anything. The comma means that both conditions must hold.
  run: kubectl get pods -l app=web,$(fault.key)=$(env)
  shows: Running
- fix: These are the right two Pods, so use the same selector with `delete`.
- verify: The other three are still there.
  run: kubectl get pods --show-labels
  shows: Running
wrong_answers:
- answer: kubectl delete pods -l 'app=web,$(fault.key)!=prod'
  fails: [2]
  misconception: "`!=` matches only objects that have the label."
