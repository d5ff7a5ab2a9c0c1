# yaml-language-server: $schema=../../../schemas/task.schema.json
title: Write a heartbeat
type: exercise
minutes: 10
variables:
  seconds: {integer: [5, 20]}
task: |
  A monitoring tool needs a sign of life. Create a Pod named `heartbeat`. A small image with a shell, such as `busybox:1.37`, is enough.
goals:
  - id: runs
    goal: The Pod `heartbeat` runs and is ready.
    check: the_pod_runs   # a function in checks.py
  - id: grows
    points: 2
    goal: It appends one line to `/tmp/beats` every $(seconds) seconds.
    check: the_file_grows
    hints:
      - A shell repeats commands with `while true; do ...; done`.

solution: kubectl run heartbeat --image=busybox:1.37 -- sh -c 'while true; do date >> /tmp/beats; sleep $(seconds); done'
wrong_answers:
  - replace: [">>", ">"]
    fails: grows
    misconception: "`>` appends to a file."
equivalent_mutants:
  - {mutation: "*: -c becomes -cx", reason: The shell then only prints its commands too.}
