# yaml-language-server: $schema=../../../schemas/task.schema.json
# A practice task. Learners get this file, and can ask for its solution.
title: Give the API an address
type: practice
task: The Deployment `api` serves on port 80, but `client` cannot find it. Create a Service for it.
cluster: {nodes: 2}
setup:
  - kubectl: create deployment api --image=nginx:1.27 --replicas=2
  - kubectl: run client --image=busybox:1.37 -- sleep infinity
  - run: 30s
opening: [kubectl get pods]
goals:
  - goal: "`client` gets a page from `http://api`."
    feedback: A Service gives a name to the Pods that its selector matches.
    do:
      - shell: kubectl exec client -- wget -qO- -T 2 http://api || true
    expect:
      - output: {contains: Welcome to nginx}
    hints:
      - The lesson did this for `web`. These Pods have the label `app=api`.
      - Run `kubectl expose deployment api --port=80`.
takeaway: The name `api` now leads to both Pods, and stays the same when they are replaced.
solution: kubectl expose deployment api --port=80
wrong_answers:
  - answer: kubectl expose deployment api --port=80 --target-port=8080
    fails: [1]
    misconception: Every server listens on port 8080.
