title: Give each replica its own volume
type: exercise
minutes: 20
objectives:
- Write `volumeClaimTemplates` for a StatefulSet.
- Set the PVC retention policy for scaling and for deletion.
variables:
  app: [queue, cache, index]
  size: [2Gi, 5Gi, 8Gi]
  class: [disks, ssd, block]
task: |
  The three replicas of the StatefulSet `$(app)` write to an emptyDir at `/data`, so they lose their data whenever a Pod is
  replaced. The StorageClass `$(class)` has the reclaim policy Delete.

  Some fields of a StatefulSet cannot be updated, so delete it before you try a new version.
starter: |
  apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    name: $(app)
  spec:
    serviceName: $(app)
    replicas: 3
    selector:
      matchLabels:
        app: $(app)
    template:
      metadata:
        labels:
          app: $(app)
      spec:
        containers:
          - name: redis
            image: redis:7.4
            volumeMounts:
              - name: data
                mountPath: /data
        volumes:
          - name: data
            emptyDir: {}
opening:
- kubectl get storageclasses
cluster: {nodes: 2, provisioners: [disks.example.com], start_delays: false}
given:
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: {name: $(class)}
  provisioner: disks.example.com
  volumeBindingMode: WaitForFirstConsumer
parts:
- type: manifest
  kinds: [StatefulSet]
  subject: objects
wait: 2m
goals:
- id: own-volumes
  points: 4
  goal: Three replicas run, and each has its own persistent volume of $(size) from the class `$(class)`.
  field: spec.volumeClaimTemplates
  explanation: Three replicas run, and each has its own volume.
  feedback: There must be three running replicas and three bound volumes of the class $(class) with $(size) each.
  expect:
  - count: {kind: Pod, selector: app=$(app), where: {status.phase: Running}, equals: 3}
  - count:
      kind: PersistentVolume
      where: {status.phase: Bound, spec.storageClassName: $(class), spec.capacity.storage: $(size)}
      equals: 3
  hints:
  - Replace the entry under `volumes` with a template from which the StatefulSet creates one claim for each replica.
  - "`volumeClaimTemplates` belongs in the `spec` of the StatefulSet. By default, its claims are never deleted."
- id: data-survives-scaling
  points: 4
  goal: After the StatefulSet is scaled down and up again, each replica finds its old data in `/data`.
  field: spec.persistentVolumeClaimRetentionPolicy.whenScaled
  after: [own-volumes]
  explanation: A replica finds its data after scaling down and up.
  feedback: The name in `volumeMounts` must be that of the claim template, and the claims must outlast scaling down.
  do:
  - kubectl: {command: exec $(app)-2 -- sh -c 'echo saved > /data/note', may_fail: true}
  - kubectl: {command: scale statefulset $(app) --replicas=1, may_fail: true}
  - run: 8h
  - kubectl: {command: scale statefulset $(app) --replicas=3, may_fail: true}
  - run: 2m
  - kubectl: {command: exec $(app)-2 -- cat /data/note, may_fail: true}
  expect:
  - output: {stdout_contains: saved}
  hints:
  - "Mount the claim template at `/data`, and keep the default `whenScaled: Retain`."
- id: volumes-deleted
  points: 4
  goal: After the StatefulSet is deleted, no volume remains.
  field: spec.persistentVolumeClaimRetentionPolicy.whenDeleted
  after: [own-volumes]
  explanation: No volume remains after the StatefulSet is deleted.
  feedback: By default, a StatefulSet keeps all claims.
  do:
  - kubectl: {command: delete statefulset --all, may_fail: true}
  - run: 10m
  expect:
  - count: {kind: PersistentVolume, equals: 0}
  hints:
  - Look for a retention policy in `kubectl explain statefulset.spec`.
  - "Add `persistentVolumeClaimRetentionPolicy` with `whenScaled: Retain` and `whenDeleted: Delete`."

solution: |
  apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    name: $(app)
  spec:
    serviceName: $(app)
    replicas: 3
    selector:
      matchLabels:
        app: $(app)
    template:
      metadata:
        labels:
          app: $(app)
      spec:
        containers:
          - name: redis
            image: redis:7.4
            volumeMounts:
              - name: data
                mountPath: /data
    volumeClaimTemplates:
      - metadata:
          name: data
        spec:
          accessModes:
            - ReadWriteOnce
          storageClassName: $(class)
          resources:
            requests:
              storage: $(size)
    persistentVolumeClaimRetentionPolicy:
      whenScaled: Retain
      whenDeleted: Delete
walkthrough:
- fix: >-
    The template gives each replica its own claim. The retention policy keeps the claims when you scale down, and deletes them with
    the StatefulSet.
- verify: There are three claims.
  run: kubectl get pvc
  shows: Bound
alternatives:
- description: Retain is the default for whenScaled.
  answer: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: $(app)}
    spec:
      serviceName: $(app)
      replicas: 3
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec: {containers: [{name: redis, image: redis:7.4, volumeMounts: [{name: data, mountPath: /data}]}]}
      volumeClaimTemplates:
      - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], storageClassName: $(class), resources: {requests: {storage: $(size)}}}}
      persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}
- description: Each volume is used by only one Pod.
  answer: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: $(app)}
    spec:
      serviceName: $(app)
      replicas: 3
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec: {containers: [{name: redis, image: redis:7.4, volumeMounts: [{name: data, mountPath: /data}]}]}
      volumeClaimTemplates:
      - {metadata: {name: data}, spec: {accessModes: [ReadWriteOncePod], storageClassName: $(class), resources: {requests: {storage: $(size)}}}}
      persistentVolumeClaimRetentionPolicy: {whenScaled: Retain, whenDeleted: Delete}
wrong_answers:
- misconception: Deleting a StatefulSet deletes its claims.
  fails: volumes-deleted
  answer: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: $(app)}
    spec:
      serviceName: $(app)
      replicas: 3
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec: {containers: [{name: redis, image: redis:7.4, volumeMounts: [{name: data, mountPath: /data}]}]}
      volumeClaimTemplates:
      - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], storageClassName: $(class), resources: {requests: {storage: $(size)}}}}
- misconception: A replica gets its data back even if its claim was deleted.
  fails: data-survives-scaling
  answer: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: $(app)}
    spec:
      serviceName: $(app)
      replicas: 3
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec: {containers: [{name: redis, image: redis:7.4, volumeMounts: [{name: data, mountPath: /data}]}]}
      volumeClaimTemplates:
      - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], storageClassName: $(class), resources: {requests: {storage: $(size)}}}}
      persistentVolumeClaimRetentionPolicy: {whenScaled: Delete, whenDeleted: Delete}
- misconception: A generic ephemeral volume outlives its Pod.
  fails: data-survives-scaling
  answer: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: $(app)}
    spec:
      serviceName: $(app)
      replicas: 3
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec:
          containers: [{name: redis, image: redis:7.4, volumeMounts: [{name: data, mountPath: /data}]}]
          volumes:
          - {name: data, ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], storageClassName: $(class), resources: {requests: {storage: $(size)}}}}}}
- misconception: A volume stores the container's files wherever it is mounted.
  fails: data-survives-scaling
  answer: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: $(app)}
    spec:
      serviceName: $(app)
      replicas: 3
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec: {containers: [{name: redis, image: redis:7.4, volumeMounts: [{name: data, mountPath: /mnt}]}]}
      volumeClaimTemplates:
      - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], storageClassName: $(class), resources: {requests: {storage: $(size)}}}}
      persistentVolumeClaimRetentionPolicy: {whenScaled: Retain, whenDeleted: Delete}
- misconception: A claim without a class uses the only class in the cluster.
  fails: own-volumes
  answer: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: $(app)}
    spec:
      serviceName: $(app)
      replicas: 3
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec: {containers: [{name: redis, image: redis:7.4, volumeMounts: [{name: data, mountPath: /data}]}]}
      volumeClaimTemplates:
      - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: $(size)}}}}
      persistentVolumeClaimRetentionPolicy: {whenScaled: Retain, whenDeleted: Delete}
equivalent_mutants:
- {mutation: drop spec.serviceName, reason: The task does not use the DNS names of the replicas.}
- {mutation: set spec.serviceName to *, reason: The task does not use the DNS names of the replicas.}
- {mutation: drop spec.persistentVolumeClaimRetentionPolicy.whenScaled, reason: Retain is the default.}
- {mutation: 'set spec.template.spec.containers[0].name to *', reason: The name of the container does not matter.}
