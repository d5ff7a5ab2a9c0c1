title: Make encrypted disks the default
type: practice
variables:
  old: [standard, general, basic]
task: >-
  An audit found customer data on an unencrypted disk, because a developer's claim named no class. From now on, such claims must get
  an encrypted `gp3` disk.
addons: [aws-ebs-csi-driver]
given:
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    name: $(old)
    annotations: {storageclass.kubernetes.io/is-default-class: "true"}
  provisioner: ebs.csi.aws.com
  parameters: {type: gp2}
setup:
- run: 10m
files: {class.yaml: ""}
opening:
- kubectl get storageclass
rules:
  allow:
  - kind: StorageClass
    name: $(old)
    fields: [metadata.annotations]
goals:
- goal: A StorageClass named `encrypted` creates encrypted `gp3` disks on EBS.
  feedback: Parameters are strings, and they are immutable. `kubectl replace --force -f class.yaml` recreates the class.
  expect:
  - field: {kind: StorageClass, name: encrypted, path: provisioner, equals: ebs.csi.aws.com}
  - field: {kind: StorageClass, name: encrypted, path: parameters.type, equals: gp3}
  - field: {kind: StorageClass, name: encrypted, path: parameters.encrypted, equals: "true"}
  hints:
  - Adapt `fast-storage` from the lesson.
  - 'Its `parameters` need `type: gp3` and `encrypted: "true"`.'
- goal: A new claim that names no class gets this one.
  after: [1]
  feedback: >-
    A class is the default only by an annotation with the value `"true"`, and the newest of several wins. `kubectl get storageclass` marks them.
  do:
  - apply:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: goal-check}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 1Gi}
  expect:
  - field: {kind: PersistentVolumeClaim, name: goal-check, path: spec.storageClassName, equals: encrypted}
  hints:
  - An annotation marks the default class. Look at the present one with `kubectl describe storageclass`.
  - Annotate your class with `storageclass.kubernetes.io/is-default-class=true`.
- goal: It is the only default class.
  after: [2]
  feedback: A new default does not take the annotation from the old one.
  do:
  - kubectl: get storageclass $(old) --ignore-not-found
  expect:
  - output: {not_contains: (default)}
  hints:
  - "`kubectl get storageclass` marks each default class."
  - A hyphen after the key removes an annotation, as in `kubectl annotate storageclass NAME KEY-`.
solution:
  files:
    class.yaml: |
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata:
        name: encrypted
      provisioner: ebs.csi.aws.com
      parameters:
        type: gp3
        encrypted: "true"
      volumeBindingMode: WaitForFirstConsumer
  run: |-
    kubectl apply -f class.yaml
    kubectl annotate storageclass encrypted storageclass.kubernetes.io/is-default-class=true
    kubectl annotate storageclass $(old) storageclass.kubernetes.io/is-default-class-
walkthrough:
- fix: The parameters go to the driver. An annotation marks the default, so move it from the old class to the new one.
- verify: There is one default.
  run: kubectl get storageclass
  shows: encrypted (default)
