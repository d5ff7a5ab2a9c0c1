title: Bring a database back to its disk
type: diagnosis
variables:
  label: [generation, series, hardware]
task: >-
  Theo moved the database to a newer node by changing its node selector. Now it is `Pending`. Its disk holds every order of the
  last year. The nodes with the label `$(label)=new` are still the better choice.
addons: [aws-ebs-csi-driver]
cluster:
  nodes:
  - name: n1
    labels: {topology.kubernetes.io/zone: zone-a, $(label): old}
  - name: n2
    labels: {topology.kubernetes.io/zone: zone-b, $(label): new}
  - name: n3
    labels: {topology.kubernetes.io/zone: zone-a, $(label): new}
given:
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: {name: zonal}
  provisioner: ebs.csi.aws.com
  volumeBindingMode: WaitForFirstConsumer
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: orders-data}
  spec:
    accessModes: [ReadWriteOnce]
    storageClassName: zonal
    resources:
      requests: {storage: 5Gi}
- apiVersion: v1
  kind: Pod
  metadata: {name: old-orders}
  spec:
    nodeSelector: {$(label): old}
    containers:
    - name: nginx
      image: nginx:1.27
      volumeMounts:
      - {name: data, mountPath: /data}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: orders-data}
setup:
- run: 20s
- kubectl: exec old-orders -- sh -c 'echo 8214 orders > /data/orders.txt'
- kubectl: delete pod old-orders
- run: 1m
files:
  orders.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: orders
    spec:
      replicas: 1
      strategy:
        type: Recreate
      selector:
        matchLabels:
          app: orders
      template:
        metadata:
          labels:
            app: orders
        spec:
          nodeSelector:
            kubernetes.io/hostname: n2
          containers:
            - name: redis
              image: redis:8.0
              volumeMounts:
                - name: data
                  mountPath: /data
          volumes:
            - name: data
              persistentVolumeClaim:
                claimName: orders-data
opening:
- kubectl apply -f orders.yaml
- kubectl get pods
goals:
- goal: "`orders` runs and finds `/data/orders.txt`."
  feedback: A disk can be attached only to a node in its own zone. Compare the node affinity in `kubectl describe pv` with the zones of the nodes.
  do:
  - shell: kubectl exec deploy/orders -- cat /data/orders.txt 2>&1 || true
  expect:
  - output: {contains: 8214 orders}
  hints:
  - Compare the node affinity in `kubectl describe pv` with `kubectl get nodes --show-labels`.
  - The disk cannot move, so the Pod must come to its zone.
  - &hint-1 "Select `$(label): new` instead of one host name. The scheduler takes the zone of the disk into account by itself."
- goal: The scheduler has placed it on a new node.
  after: [1]
  feedback: "`kubectl get nodes --show-labels` shows the zone and the generation."
  expect:
  - count:
      kind: Pod
      selector: app=orders
      where: {spec.nodeName: n3}
      equals: 1
  - field: {kind: Deployment, name: orders, path: spec.template.spec.nodeName, absent: true}
  hints:
  - "`kubectl get nodes --show-labels` shows which nodes are new."
  - *hint-1
solution:
  files:
    orders.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: orders
      spec:
        replicas: 1
        strategy:
          type: Recreate
        selector:
          matchLabels:
            app: orders
        template:
          metadata:
            labels:
              app: orders
          spec:
            nodeSelector:
              $(label): new
            containers:
              - name: redis
                image: redis:8.0
                volumeMounts:
                  - name: data
                    mountPath: /data
            volumes:
              - name: data
                persistentVolumeClaim:
                  claimName: orders-data
  run: kubectl apply -f orders.yaml
walkthrough:
- symptom: Two nodes do not match the Pod's selector, and the third does not match its volume.
  run: kubectl describe pod -l app=orders
  shows: ["Node-Selectors:", "FailedScheduling"]
- diagnose: The disk can be used only in its own zone.
  run: kubectl describe pv
  shows: zone-a
- diagnose: "`n2` is in the other zone. `n3` is new too, and in the right one."
  run: kubectl get nodes -L topology.kubernetes.io/zone,$(label)
  shows: zone-a new
- fix: Select all new nodes. The scheduler takes the zone of the disk into account by itself.
- verify: The database runs with its data.
  run: kubectl exec deploy/orders -- cat /data/orders.txt
  shows: "8214"
wrong_answers:
- replace: ["nodeSelector:\n        $(label): new", "nodeName: n3"]
  fails: [2]
  misconception: Setting `nodeName` is a way to ask the scheduler for a node.
