# yaml-language-server: $schema=../../../schemas/task.schema.json
title: Scale out a Deployment
kind: repair
minutes: 5
objectives:
  - Change the number of replicas of a Deployment.
variables:   # each learner gets their own values
  app: [web, api, search]
  release: {integer: [100000, 999999]}
  replicas: {integer: [3, 5]}
task: |
  The Deployment `$(app)-$(release)` is overloaded. Make it run $(replicas) replicas.
starter: |
  # kubectl ...
opening:
  - kubectl get deployments
cluster: {nodes: 2}
setup:
  - kubectl: create deployment $(app)-$(release) --image=nginx:1.27
  - run: 1m
rules:
  strict: true
  allow:
    - {kind: Deployment, name: $(app)-$(release), fields: [spec.replicas]}
goals:
  - id: running
    points: 6
    goal: $(replicas) Pods are running.
    feedback: Look at the READY column of `kubectl get deployments`.
    expect:
      - count: {kind: Pod, where: {status.phase: Running}, equals: $(replicas)}
    hints:
      - A Deployment has a desired number of replicas.
      - Read `kubectl scale --help`.
  - id: replaced
    hidden: true   # not included in handouts
    points: 4
    after: [running]
    explanation: The Deployment replaces all Pods that are deleted.
    feedback: A deleted Pod is replaced only if it belongs to the Deployment.
    do:
      - kubectl: delete pods --all
      - run: 1m
    expect:
      - count: {kind: Pod, selector: app=$(app)-$(release), equals: $(replicas)}

solution: kubectl scale deployment $(app)-$(release) --replicas=$(replicas)
alternatives:
  - description: A patch sets the same field.
    answer: kubectl patch deployment $(app)-$(release) -p '{"spec":{"replicas":$(replicas)}}'
  - description: A command substitution finds the name.
    answer: kubectl scale $(kubectl get deployments -o name) --replicas=$(replicas)
wrong_answers:
  - answer: kubectl scale replicaset --all --replicas=$(replicas)
    fails: running
    misconception: A Deployment keeps changes to its ReplicaSet.
  - answer: for n in $(seq 2 $(replicas)); do kubectl run extra-$n --image=nginx:1.27; done
    fails: replaced
    misconception: Bare Pods are as good as replicas.
  - answer: |
      kubectl scale deployment $(app)-$(release) --replicas=$(replicas)
      kubectl set image deployment/$(app)-$(release) nginx=httpd
    fails: rule violation
    misconception: Only the number of Pods matters.
