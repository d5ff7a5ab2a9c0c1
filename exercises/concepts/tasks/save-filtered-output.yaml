title: List the failing Pods
type: practice
variables:
  name: [orders, sales-db, purchases]
  file: [failing.txt, crashing.txt, broken.txt]
task: Some of the shop's Pods have the status `CrashLoopBackOff`. Theo asks you for a list of them.
setup:
- kubectl: run web --image=nginx:1.27
- kubectl: run cache --image=redis:8.0
- kubectl: run $(name) --image=postgres:17
- kubectl: run photos --image=postgres:17
- run: 400s
clock: paused
goals:
- goal: The file `$(file)` names both failing Pods.
  feedback: "`>` saves the output of the command before it. A filter passes on only the lines that contain its text, in the same case."
  do: [{shell: cat $(file) 2>&1 || true}]
  expect: [{output: {contains: $(name)}}, {output: {contains: photos}}]
  hints:
  - First get the right lines on the screen with `kubectl get pods` and `grep`. Then press Up and add the redirection.
  - The command has the form `kubectl get pods | grep TEXT > FILE`.
- goal: It does not name the healthy Pods.
  after: [1]
  feedback: "`>` saves every line that it gets, and `>>` also keeps what the file had before. Filter the list before you save it."
  do: [{shell: cat $(file)}]
  expect: [{output: {not_contains: web}}, {output: {not_contains: cache}}]
  hints:
  - Read the file with `cat $(file)`.
  - Give `grep` a text that only the lines of the failing Pods contain.
solution: kubectl get pods | grep CrashLoopBackOff > $(file)
walkthrough:
- diagnose: Look for a word that only the failing Pods have in their line.
  run: kubectl get pods
  shows: CrashLoopBackOff
- fix: "`|` passes the list to `grep`, which keeps these lines. `>` saves them in a file."
- verify: The file has both.
  minutes: 0
  run: cat $(file)
  shows: CrashLoopBackOff
wrong_answers:
- answer: kubectl get pods > $(file)
  fails: [2]
  misconception: Redirection filters the output.
