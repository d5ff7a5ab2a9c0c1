title: Follow the chain from Pod to driver
type: diagnosis
variables:
  name: [photo-disk, media-disk, image-disk]
task: >-
  A Pod names a claim, the claim names a class, and the class names a driver. The Pod `uploads` has been `Pending` for ten minutes,
  because one of these links is broken.
addons: [aws-ebs-csi-driver]
given:
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: {name: cloud-disk}
  provisioner: ebs.csi.aws.com
  volumeBindingMode: WaitForFirstConsumer
files:
  uploads.yaml: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata:
      name: $(name)
    provisioner: ebs.csi.amazon.com
    parameters:
      type: gp3
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: uploads
    spec:
      accessModes:
        - ReadWriteOnce
      storageClassName: $(name)
      resources:
        requests:
          storage: 5Gi
    ---
    apiVersion: v1
    kind: Pod
    metadata:
      name: uploads
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          volumeMounts:
            - name: data
              mountPath: /data
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: uploads
opening:
- kubectl apply -f uploads.yaml
- sleep 600
- kubectl get pods
goals:
- goal: The Pod `uploads` runs, with a volume that the driver has created for the class `$(name)`.
  feedback: >-
    Each link needs the exact name, and neither a claim's class nor a class's driver can be changed afterward. Read the events of the claim, and
    compare them with `kubectl get csidrivers`.
  expect:
  - condition: {kind: Pod, name: uploads, type: Ready}
  - field: {kind: PersistentVolumeClaim, name: uploads, path: spec.storageClassName, equals: $(name)}
  - field: {kind: PersistentVolumeClaim, name: uploads, path: status.phase, equals: Bound}
  - field: {kind: Pod, name: uploads, path: spec.volumes, includes: {persistentVolumeClaim: {claimName: uploads}}}
  - field: {kind: StorageClass, name: $(name), path: provisioner, equals: ebs.csi.aws.com}
  hints:
  - Which provisioner is the claim waiting for, and which one is installed?
  - >-
    The provisioner of a class is immutable. There is no data yet, so `kubectl delete -f uploads.yaml` is safe. Then apply the
    corrected file.
solution:
  files:
    uploads.yaml: |
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata:
        name: $(name)
      provisioner: ebs.csi.aws.com
      parameters:
        type: gp3
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: uploads
      spec:
        accessModes:
          - ReadWriteOnce
        storageClassName: $(name)
        resources:
          requests:
            storage: 5Gi
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: uploads
      spec:
        containers:
          - name: nginx
            image: nginx:1.27
            volumeMounts:
              - name: data
                mountPath: /data
        volumes:
          - name: data
            persistentVolumeClaim:
              claimName: uploads
  run: |-
    kubectl delete -f uploads.yaml
    kubectl apply -f uploads.yaml
walkthrough:
- symptom: The Pod waits for its claim, which exists but is not bound.
  run: kubectl get pods,pvc
  shows: Pending
- diagnose: The claim has found its class, and waits for the provisioner that the class names.
  run: kubectl describe pvc uploads
  shows: ExternalProvisioning
- diagnose: The installed driver has another name.
  run: kubectl get csidrivers
  shows: ebs.csi.aws.com
- fix: The provisioner of a class is immutable. There is no data yet, so delete the objects and create them again.
- verify: The claim is bound, and the Pod runs.
  run: kubectl get pods,pvc
  shows: ["Running", "Bound"]
wrong_answers:
- replace: ["persistentVolumeClaim:\n        claimName: uploads", "emptyDir: {}"]
  fails: [1]
  misconception: A Pod that runs has its volume.
