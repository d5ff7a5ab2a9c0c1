title: Find a Pod's address
type: discovery
variables:
  name: [cache, sessions, memo]
task: Every Pod has its own IP address. Find that of the Pod `$(name)`.
setup:
- kubectl: run web --image=nginx:1.27
- kubectl: run $(name) --image=redis:8.0
- run: 1m
goals:
- goal: The file `address.txt` contains the IP address of `$(name)`, and nothing else.
  feedback: >-
    `>` saves everything that a command prints, so the command must print only the Pod's own address. Compare `cat address.txt` with the column
    `IP` of the wide output.
  do:
  - shell: |
      address=$(cat address.txt 2>/dev/null)
      [ "$address" = "$(kubectl get pod $(name) -o jsonpath='{.status.podIP}')" ] && echo the right address || echo "${address:-no address}"
  expect: [{output: {stdout: the right address}}]
  hints:
  - "`kubectl get pods -o wide` has a column `IP`. You can save a text with `echo TEXT > FILE`."
  - To do it in one command, print the field `.status.podIP` with `-o jsonpath`.
solution: kubectl get pod $(name) -o jsonpath='{.status.podIP}' > address.txt
walkthrough:
- diagnose: The address is in the status of the Pod.
  run: kubectl get pod $(name) -o yaml
  shows: "podIP:"
- fix: "`jsonpath` prints only that field, and `>` saves the output in a file."
- verify: The file has the address.
  minutes: 0
  run: cat address.txt
  shows: "10."
