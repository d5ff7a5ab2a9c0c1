title: Run the face search on the GPU node
minutes: 10
task: The shop gets a face search, `faces`, which needs the GPU node. The image `nginx:1.27` stands in for it. Look at the node's labels and taints first.
files:
  shop/faces.yaml: ""
goals:
- goal: The Deployment `faces` has a ready Pod with the label `app=faces` on `gpu-1`.
  feedback: "`kubectl describe node gpu-1` shows what keeps Pods away."
  do: [{kubectl: get pods -n shop -l app=faces -o wide}]
  expect:
  - field: {kind: Deployment, namespace: shop, name: faces, path: "status.readyReplicas", greater_than: 0}
  - output: {contains: gpu-1}
  hints: &hints
  - "`kubectl get node gpu-1 --show-labels` and `kubectl describe node gpu-1` show the label and the taint."
  - The Pod template needs both `tolerations` and a `nodeSelector`.
- goal: If that node is unavailable, `faces` waits and does not run elsewhere.
  after: [1]
  do:
  - kubectl: cordon gpu-1
  - kubectl: delete pods -n shop -l app=faces
  - run: 30s
  expect:
  - count: {kind: Pod, namespace: shop, selector: app=faces, where: {status.phase: Running}, equals: 0}
  hints: *hints
- goal: The Service `faces` answers on port 80.
  after: [1]
  do: [{kubectl: {command: "exec -n shop deployment/albums -- curl -si -m 3 http://faces", may_fail: true}}]
  expect: [{output: {contains: 200 OK}}]
  hints: *hints
takeaway: The taint keeps other Pods off the expensive node, and the selector keeps `faces` on it.
solution:
  files:
    shop/faces.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: faces
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: faces
        template:
          metadata:
            labels:
              app: faces
          spec:
            containers:
              - name: search
                image: nginx:1.27
            nodeSelector:
              accelerator: gpu
            tolerations:
              - key: dedicated
                value: gpu
                effect: NoSchedule
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: faces
      spec:
        selector:
          app: faces
        ports:
          - port: 80
  run: kubectl apply -f shop/
