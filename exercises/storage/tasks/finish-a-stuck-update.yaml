title: Finish an update that waits forever
diagnosis: true
variables:
  name: [orders, sales-db, purchases]
task: >-
  The update of the database to `redis:8.0` began ten minutes ago. The old Pod waits for the new one to become ready, and the new one
  waits for something too.
addons: [aws-ebs-csi-driver]
cluster:
  nodes:
  - name: n1
    labels: {topology.kubernetes.io/zone: zone-a}
  - name: n2
    labels: {topology.kubernetes.io/zone: zone-a}
given:
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: {name: fast-storage}
  provisioner: ebs.csi.aws.com
  volumeBindingMode: WaitForFirstConsumer
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: $(name)-data}
  spec:
    accessModes: [ReadWriteOnce]
    storageClassName: fast-storage
    resources:
      requests: {storage: 5Gi}
setup:
- apply:
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(name)}
    spec:
      replicas: 1
      strategy:
        type: RollingUpdate
        rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
      selector:
        matchLabels: {app: $(name)}
      template:
        metadata:
          labels: {app: $(name)}
        spec:
          containers:
          - name: redis
            image: redis:7.4
            volumeMounts:
            - {name: data, mountPath: /data}
          volumes:
          - name: data
            persistentVolumeClaim: {claimName: $(name)-data}
- run: 1m
- kubectl: cordon n1
- apply:
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(name)}
    spec:
      replicas: 1
      strategy:
        type: RollingUpdate
        rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
      selector:
        matchLabels: {app: $(name)}
      template:
        metadata:
          labels: {app: $(name)}
        spec:
          containers:
          - name: redis
            image: redis:8.0
            volumeMounts:
            - {name: data, mountPath: /data}
          volumes:
          - name: data
            persistentVolumeClaim: {claimName: $(name)-data}
- kubectl: uncordon n1
- run: 10m
files:
  $(name).yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: $(name)
    spec:
      replicas: 1
      strategy:
        type: RollingUpdate
        rollingUpdate:
          maxSurge: 1
          maxUnavailable: 0
      selector:
        matchLabels:
          app: $(name)
      template:
        metadata:
          labels:
            app: $(name)
        spec:
          containers:
            - name: redis
              image: redis:8.0
              volumeMounts:
                - name: data
                  mountPath: /data
          volumes:
            - name: data
              persistentVolumeClaim:
                claimName: $(name)-data
opening:
- kubectl get pods -o wide
wait: 3m
rules:
  allow:
  - kind: Deployment
    name: $(name)
    fields: [spec.strategy, spec.replicas]
  - {kind: Pod}
goals:
- goal: Only the new version runs.
  feedback: Read the events of the new Pod.
  expect:
  - count: {kind: Pod, selector: app=$(name), equals: 1}
  - count:
      kind: Pod
      selector: app=$(name)
      where: {"spec.containers[0].image": "redis:8.0", status.phase: Running}
      equals: 1
  hints:
  - "`kubectl events --types=Warning` says what the new Pod waits for."
  - &hint-1 The disk can be attached to one node at a time, so the old Pod must stop first.
  - &hint-2 Change the strategy to `Recreate`, and remove the `rollingUpdate` block.
- goal: The next update also finishes, even if its Pod lands on the other node.
  after: [1]
  feedback: In which order does the Deployment stop and start Pods?
  do:
  - shell: kubectl cordon $(kubectl get pods -l app=$(name) -o jsonpath='{.items[0].spec.nodeName}')
  - kubectl: rollout restart deployment/$(name)
  - run: 3m
  expect:
  - count: {kind: Pod, selector: app=$(name), equals: 1}
  - field: {kind: Deployment, name: $(name), path: status.readyReplicas, equals: 1}
  hints:
  - *hint-1
  - *hint-2
solution:
  files:
    $(name).yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: $(name)
      spec:
        replicas: 1
        strategy:
          type: Recreate
        selector:
          matchLabels:
            app: $(name)
        template:
          metadata:
            labels:
              app: $(name)
          spec:
            containers:
              - name: redis
                image: redis:8.0
                volumeMounts:
                  - name: data
                    mountPath: /data
            volumes:
              - name: data
                persistentVolumeClaim:
                  claimName: $(name)-data
  run: kubectl apply -f $(name).yaml
walkthrough:
- symptom: The new Pod does not start, and it is on another node than the old one.
  run: kubectl get pods -o wide
  shows: 0/1
- diagnose: It waits for the disk, which can be attached to one node at a time.
  run: kubectl events --types=Warning
  shows: FailedAttachVolume
- fix: A rolling update keeps the old Pod until the new one is ready, so each waits for the other. `Recreate` stops the old Pod first.
- verify: Only the new Pod is left, and it runs.
  minutes: 3
  run: kubectl get pods
  shows: 1/1 Running
