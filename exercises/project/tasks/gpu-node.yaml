title: Print on the reserved node
type: milestone
minutes: 10
task: The photo printer has been moved to the node `gpu-1`, which is reserved for that work. Move `worker` there too. Nobody has tidied the nodes' labels since then, so compare them before you choose one.
goals:
- goal: "`worker` can run on `gpu-1`, which stays reserved, and prints orders there."
  feedback: >-
    A Pod needs a toleration for each taint of a node, and the node needs every label of the Pod's node selector. `kubectl describe node
    gpu-1` shows both.
  feedback_fields: [tolerations, nodeSelector]
  test: Order a print
  do:
  - kubectl: cordon n1 n2 n3 control-plane
  - kubectl: delete pods -n shop -l app=worker
  - {kubectl: {command: "exec -n default visitor -- curl -sS -m 3 -d picture=alps http://web.shop/orders", may_fail: true}}
  - run: 1m
  - show: All nodes except **gpu-1** are closed to new Pods. `worker` is replaced, and a customer orders a print.
  - {kubectl: {command: "exec -n default visitor -- curl -sS -m 3 -u staff:sesame http://web.shop/staff", may_fail: true}}
  expect:
  - output: {contains: 1 printed}
  - field: {kind: Node, name: gpu-1, path: spec.taints, includes: {key: dedicated, effect: NoSchedule}}
  hints: ["The Pod template needs a toleration for the node's taint."]
- goal: If that node is unavailable, orders wait, and `worker` does not run elsewhere.
  after: [1]
  feedback: >-
    A toleration does not keep a Pod off other nodes. A node selector does, but only if no other node has its labels. Compare `kubectl get
    nodes --show-labels`.
  causes:
  - when: [{field: {kind: Deployment, namespace: shop, name: worker, path: spec.template.spec.nodeSelector, equals: {pool: printing}}}]
    text: In the test, `worker` starts on another node, which also has the label `pool=printing`.
  test: Close gpu-1
  do:
  - kubectl: cordon gpu-1
  - kubectl: delete pods -n shop -l app=worker
  - {kubectl: {command: "exec -n default visitor -- curl -sS -m 3 -d picture=alps http://web.shop/orders", may_fail: true}}
  - run: 1m
  - show: "**gpu-1** is closed to new Pods, and `worker` is replaced. It should wait."
  expect:
  - names: {kind: Pod, namespace: shop, selector: app=worker, field_selector: "status.phase=Running,spec.nodeName!=gpu-1", equals: []}
  hints: ["A toleration permits a node, but does not require it.", "Add a `nodeSelector` with a label that only `gpu-1` has. `kubectl get nodes --show-labels` lists them."]
takeaway: The taint keeps other Pods off the node, and the selector keeps `worker` beside its printer. Neither would give it a GPU, which a Pod has to ask for.
solution:
  files:
    shop/worker.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: worker
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: worker
        template:
          metadata:
            labels:
              app: worker
          spec:
            containers:
              - name: photo-shop
                image: photo-shop:1.0
                args: [worker]
                env:
                  - name: REDIS_PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: passwords
                        key: redis
                resources:
                  requests:
                    cpu: 100m
                    memory: 64Mi
                  limits:
                    memory: 128Mi
            nodeSelector:
              accelerator: gpu
            tolerations:
              - key: dedicated
                value: gpu
                effect: NoSchedule
  run: kubectl apply -f shop/
walkthrough:
- diagnose: Read the label and the taint of the node.
  run: kubectl describe node gpu-1
  shows: ["accelerator=", "Taints:"]
- fix: The toleration allows this node, and the selector excludes all others.
- verify: The worker runs there.
  run: kubectl get pods -l app=worker -o wide
  shows: gpu-1
wrong_answers:
- replace: ["accelerator: gpu", "pool: printing"]
  fails: [2]
  misconception: Any label of a node selects that node alone.
  outcome: Another node has that label too. When `gpu-1` is unavailable, `worker` starts there.
- replace: ["accelerator: gpu", "dedicated: gpu"]
  fails: [1]
  misconception: A node selector can match something other than a label of the node, such as a taint.
- replace: ["      tolerations:\n        - key: dedicated\n          value: gpu\n          effect: NoSchedule\n", ""]
  fails: [1]
  misconception: A node selector gets a Pod past a taint.
