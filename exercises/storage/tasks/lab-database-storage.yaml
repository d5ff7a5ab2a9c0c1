title: Repair the storage of a database
diagnosis: true
minutes: 15
variables:
  name: [orders, sales-db, purchases]
task: >-
  A colleague has deployed the `$(name)` database, but its Pod does not start. Once it runs, prepare its disk for production. The cluster's
  only StorageClass is the right one.
addons: [aws-ebs-csi-driver]
given:
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: {name: fast-storage}
  provisioner: ebs.csi.aws.com
  volumeBindingMode: WaitForFirstConsumer
files:
  $(name).yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: $(name)-data
    spec:
      accessModes:
        - ReadWriteMany
      storageClassName: fast
      resources:
        requests:
          storage: 5Gi
    ---
    apiVersion: v1
    kind: Pod
    metadata:
      name: $(name)
    spec:
      containers:
        - name: redis
          image: redis:8.0
          volumeMounts:
            - name: data
              mountPath: /date
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: $(name)-data
opening:
- kubectl apply -f $(name).yaml
- kubectl get pods
rules:
  allow:
  - kind: StorageClass
    name: fast-storage
    fields: [allowVolumeExpansion]
goals:
- goal: The Pod `$(name)` runs, and the claim `$(name)-data` is bound.
  feedback: Read `kubectl describe pvc $(name)-data`. It shows one error at a time.
  expect:
  - condition: {kind: Pod, name: $(name), type: Ready}
  - field: {kind: PersistentVolumeClaim, name: $(name)-data, path: status.phase, equals: Bound}
  hints:
  - Read the events in `kubectl describe pvc`, also after each fix.
  - The class and the access modes of a claim are immutable, so run `kubectl delete -f $(name).yaml` before you apply each fix.
  - Use the class `fast-storage`, and the access mode `ReadWriteOnce`.
- goal: What Redis writes to `/data` is stored on the volume.
  after: [1]
  feedback: A volume that is mounted at the wrong path causes no event. Read the `Mounts` in `kubectl describe pod $(name)`.
  do:
  - shell: |
      kubectl get pod $(name) -o json | jq -r '.spec
        | [.containers[0].volumeMounts[]? | select(.mountPath | test("^/data/?$")) | .name] as $mounts
        | [.volumes[]? | select(.name == $mounts[-1])][0].persistentVolumeClaim.claimName // "no claim is mounted at /data"'
  expect:
  - output: {stdout: $(name)-data}
  hints:
  - Read `Mounts` in `kubectl describe pod $(name)`.
  - Correct `mountPath`, delete the Pod, and apply the file.
- goal: The disk would survive the deletion of its claim.
  after: [1]
  feedback: Which object holds the reclaim policy of an existing volume?
  expect:
  - count:
      kind: PersistentVolume
      where: {spec.claimRef.name: $(name)-data, status.phase: Bound, spec.persistentVolumeReclaimPolicy: Retain}
      equals: 1
  hints:
  - Read `RECLAIM POLICY` in `kubectl get pv`.
  - "Set `persistentVolumeReclaimPolicy: Retain` with `kubectl edit pv`."
- goal: The volume has 10Gi, and it can be expanded again.
  after: [1]
  feedback: The class must allow expansion, and the claim must ask for the size.
  expect:
  - field: {kind: PersistentVolumeClaim, name: $(name)-data, path: status.capacity.storage, equals: 10Gi}
  - field: {kind: StorageClass, name: fast-storage, path: allowVolumeExpansion, equals: true}
  hints:
  - Read `ALLOWVOLUMEEXPANSION` in `kubectl get storageclass`.
  - "Set `allowVolumeExpansion: true` in the class, and then request 10Gi in the claim."
solution:
  files:
    $(name).yaml: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: $(name)-data
      spec:
        accessModes:
          - ReadWriteOnce
        storageClassName: fast-storage
        resources:
          requests:
            storage: 5Gi
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: $(name)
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
  run: |-
    kubectl delete -f $(name).yaml
    kubectl apply -f $(name).yaml
    kubectl wait --for=condition=Ready pod/$(name)
    PV=$(kubectl get pvc $(name)-data -o jsonpath='{.spec.volumeName}')
    kubectl patch pv $PV -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
    kubectl patch storageclass fast-storage -p '{"allowVolumeExpansion":true}'
    kubectl patch pvc $(name)-data -p '{"spec":{"resources":{"requests":{"storage":"10Gi"}}}}'
walkthrough:
- symptom: The Pod waits for its claim.
  run: kubectl get pods,pvc
  shows: Pending
- diagnose: The claim names a class that does not exist.
  run: |
    kubectl describe pvc
    kubectl get storageclass
  shows: ["not found", "fast-storage"]
- fix: The class of a claim is immutable. There is no data yet, so delete both objects and create them again.
  edit: $(name).yaml
  replace:
    "storageClassName: fast": "storageClassName: fast-storage"
  run: |
    kubectl delete -f $(name).yaml
    kubectl apply -f $(name).yaml
- diagnose: Now the driver refuses, because a disk cannot be shared between nodes.
  run: kubectl describe pvc
  shows: ProvisioningFailed
- diagnose: Check the mount too. Redis writes to `/data`, and a wrong path causes no error.
  run: kubectl describe pod $(name)
  shows: /date
- fix: Correct the access mode and the path.
  edit: $(name).yaml
  run: |
    kubectl delete -f $(name).yaml
    kubectl apply -f $(name).yaml
- diagnose: The volume exists now. But its class has the reclaim policy `Delete`, and does not allow expansion.
  run: kubectl get storageclass
  shows: Delete*false
- fix: A volume keeps its own copy of the reclaim policy, so change it there. This cluster has only one volume.
  run: kubectl edit $(kubectl get pv -o name)
  replace:
    "Policy: Delete": "Policy: Retain"
- fix: Allow expansion in the class, and then ask for more in the claim.
  run: |
    kubectl patch storageclass fast-storage -p '{"allowVolumeExpansion":true}'
    kubectl edit pvc $(name)-data
  replace:
    "requests:\n      storage: 5Gi": "requests:\n      storage: 10Gi"
- verify: The volume has grown, and will be retained.
  run: kubectl get pv
  shows: 10Gi RWO Retain
alternatives:
- replace: ["- name: data", "- name: disk"]
  description: Another name for the volume.
