title: Give an upload time to finish
variables:
  key: [repair, service, upgrade]
task: >-
  Before a repair, the operators add the taint `$(key)=disk:NoExecute` to a node. It interrupts uploads, which take up to three minutes.
  The operators agree to wait, but not longer than five minutes.
cluster: {nodes: 1}
files:
  uploads.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: uploads
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: uploads
      template:
        metadata:
          labels:
            app: uploads
        spec:
          containers:
            - name: nginx
              image: nginx:1.27
opening:
- kubectl apply -f uploads.yaml
rules:
  allow:
  - kind: Node
    fields: [spec.taints]
goals:
- goal: Three minutes after the taint is added, the `uploads` Pod still runs.
  feedback: >-
    A `NoExecute` taint evicts a Pod at once unless a toleration matches it, and otherwise after `tolerationSeconds`. The test keeps the
    replacement off the node.
  do:
  - kubectl: cordon n1
  - kubectl: taint nodes n1 $(key)=disk:NoExecute --overwrite
  - run: 179s
  expect:
  - count:
      kind: Pod
      selector: app=uploads
      where: {status.phase: Running}
      equals: 1
  - field: {kind: Deployment, name: uploads, path: status.readyReplicas, equals: 1}
  hints:
  - A `NoExecute` taint evicts a Pod at once, unless the Pod tolerates it.
  - Add a toleration like that of the Pod `limited` to the Pod template. The limit is in seconds.
- goal: After five minutes, it has been evicted.
  after: [1]
  do:
  - kubectl: cordon n1
  - kubectl: taint nodes n1 $(key)=disk:NoExecute --overwrite
  - run: 302s
  expect:
  - count:
      kind: Pod
      selector: app=uploads
      where: {spec.nodeName: n1}
      equals: 0
  hints:
  - A toleration without a time limit lasts forever.
  - Set `tolerationSeconds` to a value between 180 and 300.
solution:
  files:
    uploads.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: uploads
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: uploads
        template:
          metadata:
            labels:
              app: uploads
          spec:
            tolerations:
              - key: $(key)
                operator: Exists
                effect: NoExecute
                tolerationSeconds: 240
            containers:
              - name: nginx
                image: nginx:1.27
  run: kubectl apply -f uploads.yaml
walkthrough:
- fix: "`tolerationSeconds` delays the eviction. Four minutes lie between the two limits."
- verify: The new Pod has the toleration.
  run: kubectl describe pods
  shows: for 240s
takeaway: >-
  **Solved.** A replacement has the same toleration, so it can be scheduled on the tainted node again. To prevent that, the operators
  also add a `NoSchedule` taint.
