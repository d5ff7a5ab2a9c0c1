title: Give each replica its own disk
variables:
  name: [search, finder, lookup]
  size: [2Gi, 3Gi, 4Gi]
task: >-
  The StatefulSet `$(name)` rebuilds its index after every restart, which takes an hour, because `/data` is an emptyDir. Each replica
  needs $(size) of the class `fast-storage`.
addons: [aws-ebs-csi-driver]
given:
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: {name: fast-storage}
  provisioner: ebs.csi.aws.com
  volumeBindingMode: WaitForFirstConsumer
files:
  $(name).yaml: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: $(name)
    spec:
      serviceName: $(name)
      replicas: 2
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
              emptyDir: {}
opening:
- kubectl apply -f $(name).yaml
goals:
- goal: Each replica has its own bound claim of $(size).
  feedback: All replicas share a claim that the Pod template names. A StatefulSet creates one for each replica only from a claim template.
  expect:
  - count:
      kind: PersistentVolumeClaim
      name_matches: .*-$(name)-[01]
      where: {status.capacity.storage: $(size)}
      equals: 2
  hints:
  - A StatefulSet can create one claim for each replica from a template.
  - Remove `volumes`, and add `volumeClaimTemplates` with the same indentation as `template`.
- goal: A file in `/data` survives the replacement of its Pod.
  after: [1]
  feedback: The name in `volumeMounts` must be that of the claim template.
  do:
  - shell: |
      kubectl exec $(name)-1 -- sh -c 'echo indexed > /data/check' 2>&1
      kubectl delete pod $(name)-1 > /dev/null
      sleep 30
      kubectl exec $(name)-1 -- cat /data/check 2>&1 || true
  expect:
  - output: {contains: indexed}
  hints:
  - The entry in `volumeMounts` must have the name of the claim template, and the path `/data`.
- goal: Scaling down deletes the claim of the removed replica, so that it costs nothing.
  after: [1]
  feedback: By default, a StatefulSet keeps all claims. Its retention policy has one setting for scaling down, and another for its own deletion.
  do:
  - kubectl: scale statefulset $(name) --replicas=1
  - run: 1m
  expect:
  - count: {kind: PersistentVolumeClaim, name_matches: .*-$(name)-1, equals: 0}
  hints:
  - Read `kubectl explain statefulset.spec.persistentVolumeClaimRetentionPolicy`.
  - "Set `whenScaled: Delete` there."
solution:
  files:
    $(name).yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: $(name)
      spec:
        serviceName: $(name)
        replicas: 2
        persistentVolumeClaimRetentionPolicy:
          whenScaled: Delete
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
        volumeClaimTemplates:
          - metadata:
              name: data
            spec:
              accessModes:
                - ReadWriteOnce
              storageClassName: fast-storage
              resources:
                requests:
                  storage: $(size)
  run: kubectl replace --force -f $(name).yaml
walkthrough:
- fix: A claim template replaces the `emptyDir`. It cannot be added to an existing StatefulSet, so recreate that.
- verify: Each replica has a claim.
  run: kubectl get pvc
  shows: Bound
