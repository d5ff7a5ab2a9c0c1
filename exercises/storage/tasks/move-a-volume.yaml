title: Move a volume to another namespace
variables:
  name: [finance, accounting, audit]
task: >-
  The accountants need the old shop's invoices. The old claim is gone, and its volume is `Released`. Their Pod `reader`, in the namespace
  `$(name)`, is waiting for a claim named `invoices`.
addons: [aws-ebs-csi-driver]
cluster: {nodes: 1}
given:
- apiVersion: v1
  kind: Namespace
  metadata: {name: $(name)}
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: {name: standard}
  provisioner: ebs.csi.aws.com
  reclaimPolicy: Retain
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: invoices}
  spec:
    accessModes: [ReadWriteOnce]
    storageClassName: standard
    resources:
      requests: {storage: 5Gi}
- apiVersion: v1
  kind: Pod
  metadata: {name: writer}
  spec:
    containers:
    - name: nginx
      image: nginx:1.27
      volumeMounts:
      - {name: data, mountPath: /data}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: invoices}
setup:
- run: 20s
- kubectl: exec writer -- sh -c 'echo invoice 2025-0417 > /data/invoices.txt'
- kubectl: delete pod/writer pvc/invoices
- apply:
    apiVersion: v1
    kind: Pod
    metadata: {name: reader, namespace: $(name)}
    spec:
      containers:
      - name: nginx
        image: nginx:1.27
        volumeMounts:
        - {name: data, mountPath: /data}
      volumes:
      - name: data
        persistentVolumeClaim: {claimName: invoices}
- run: 1m
files:
  claim.yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: invoices
      namespace: $(name)
    spec:
      accessModes:
        - ReadWriteOnce
      storageClassName: standard
      resources:
        requests:
          storage: 5Gi
opening:
- kubectl get pv
rules:
  allow:
  - kind: PersistentVolume
    fields: [spec.claimRef]
goals:
- goal: The Pod `reader` can read the old file `/data/invoices.txt`.
  feedback: >-
    A `Released` volume is still reserved for its old claim, by namespace, name and UID, so a new claim gets a new, empty disk. `kubectl get pv`
    shows the claim of each volume.
  do:
  - shell: kubectl exec -n $(name) reader -- cat /data/invoices.txt 2>&1 || true
  expect:
  - output: {contains: 2025-0417}
  hints:
  - The `claimRef` of the PV names the old claim by namespace, name and UID. Two of them are now wrong.
  - Set `claimRef.namespace` to `$(name)` and remove `claimRef.uid`. Only then apply the claim.
solution: |-
  PV=$(kubectl get pv -o name)
  kubectl patch $PV -p '{"spec":{"claimRef":{"namespace":"$(name)","uid":null}}}'
  kubectl apply -f claim.yaml
walkthrough:
- diagnose: The volume still refers to the deleted claim.
  run: kubectl get pv
  shows: Released
- fix: "Reserve it for the new claim: change the namespace in `claimRef`, and remove the old UID. Then create the claim."
- verify: The claim is bound, and the Pod runs.
  run: kubectl get pvc,pods -n $(name)
  shows: ["Bound", "Running"]
wrong_answers:
- answer: kubectl apply -f claim.yaml
  fails: [1]
  misconception: A claim with the same name gets the old volume.
unsafe_detours:
  wrong answer 1: The Pod `reader` starts with the empty disk, and holds on to its claim.
