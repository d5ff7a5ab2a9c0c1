title: Look inside a container
variables:
  name: [importer, loader, scanner]
  number: [17, 42, 58]
task: The Pod `$(name)` has written a report. Its log says where. Read the report, and copy it to your own computer.
given:
- apiVersion: v1
  kind: Pod
  metadata: {name: $(name)}
  spec:
    containers:
    - name: main
      image: busybox:1.37
      command: [sh, -c, 'echo "Imported $((6 * 71)) photos" > /tmp/import-$(number).txt; echo "The report is in /tmp/import-$(number).txt"; sleep 86400']
setup: [{run: 1m}]
opening: [kubectl get pods]
goals:
- goal: The file `report.txt` contains the text of the report.
  feedback: The report is a file inside the container, so `cat` must run there.
  do: [{shell: cat report.txt 2>&1 || true}]
  expect: [{output: {contains: Imported 426 photos}}]
  hints:
  - Run `kubectl logs $(name)` to find the path.
  - "`kubectl exec $(name) -- cat PATH` prints a file of the container. Save that output with `>`."
solution: kubectl exec $(name) -- cat /tmp/import-$(number).txt > report.txt
walkthrough:
- diagnose: The log says where the report is.
  run: kubectl logs $(name)
  shows: /tmp/
- fix: "`cat` runs in the container. `>` is handled by your own shell, so the file is saved on your computer."
- verify: You have a copy.
  minutes: 0
  run: cat report.txt
wrong_answers:
- answer: kubectl logs $(name) > report.txt
  fails: [1]
  misconception: The log contains the files that a program writes.
