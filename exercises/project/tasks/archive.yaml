title: Archive the pictures
type: milestone
minutes: 10
task: The given CronJob copies the pictures to the claim `archive` every night. Add its storage to `shop/storage.yaml`. A disk of the type `st1` has at least 125Gi. `kubectl create job trial --from=cronjob/archive` runs it now.
panels: [Storage, Shop, Cluster]
files:
  shop/archive.yaml: |
    apiVersion: batch/v1
    kind: CronJob
    metadata:
      name: archive
    spec:
      schedule: "0 3 * * *"
      concurrencyPolicy: Forbid
      jobTemplate:
        spec:
          template:
            spec:
              restartPolicy: Never
              automountServiceAccountToken: false
              containers:
                - name: copy
                  image: busybox:1.37
                  command: [sh, -c, "cp /pictures/*.svg /archive/"]
                  volumeMounts:
                    - name: pictures
                      mountPath: /pictures
                      readOnly: true
                    - name: archive
                      mountPath: /archive
                  resources:
                    requests:
                      cpu: 100m
                      memory: 64Mi
                    limits:
                      memory: 128Mi
                  securityContext:
                    allowPrivilegeEscalation: false
                    readOnlyRootFilesystem: true
                    capabilities:
                      drop: [ALL]
              volumes:
                - name: pictures
                  persistentVolumeClaim:
                    claimName: pictures
                - name: archive
                  persistentVolumeClaim:
                    claimName: archive
              securityContext:
                fsGroup: 10001
                runAsUser: 10001
                runAsNonRoot: true
                seccompProfile:
                  type: RuntimeDefault
goals:
- goal: The Job succeeds, and its claim has your own class `bulk-storage`, with disks of the type `st1`.
  feedback: >-
    A claim names its class, and the class gives its driver the type of disk. `kubectl describe pvc archive` shows what the driver reports.
  do:
  - kubectl: create job trial -n shop --from=cronjob/archive
  - kubectl: {command: wait -n shop job/trial --for=condition=Complete, may_fail: true}
  expect:
  - field: {kind: StorageClass, name: bulk-storage, path: parameters.type, equals: st1}
  - field: {kind: PersistentVolumeClaim, namespace: shop, name: archive, path: spec.storageClassName, equals: bulk-storage}
  - output: {contains: condition met}
  hints: ["Copy the class and the claim of Redis, and request at least 125Gi."]
- goal: The disk is kept if someone deletes the claim.
  after: [1]
  feedback: A volume gets its reclaim policy from its class, and the default is to delete the disk with the claim.
  expect: [{field: {kind: StorageClass, name: bulk-storage, path: reclaimPolicy, equals: Retain}}]
  hints: ["Set the `reclaimPolicy` of the class. To change it in your cluster, delete the class and apply the file again."]
takeaway: Each kind of data has the storage that suits it, and no Pod names a disk.
solution:
  files:
    shop/storage.yaml: |
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata:
        name: fast-storage
      provisioner: ebs.csi.aws.com
      parameters:
        type: gp3
      reclaimPolicy: Retain
      volumeBindingMode: WaitForFirstConsumer
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: orders
      spec:
        storageClassName: fast-storage
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 1Gi
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: pictures
      spec:
        storageClassName: shared
        accessModes: [ReadWriteMany]
        resources:
          requests:
            storage: 5Gi
      ---
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata:
        name: bulk-storage
      provisioner: ebs.csi.aws.com
      parameters:
        type: st1
      reclaimPolicy: Retain
      volumeBindingMode: WaitForFirstConsumer
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: archive
      spec:
        storageClassName: bulk-storage
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 125Gi
  run: kubectl apply -f shop/
walkthrough:
- fix: "`st1` is a cheap hard disk, and `Retain` keeps it when its claim is deleted."
- verify: The class has that policy.
  run: kubectl get storageclass
  shows: bulk-storage*Retain
