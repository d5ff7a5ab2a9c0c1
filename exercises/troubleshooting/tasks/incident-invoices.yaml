title: "Incident: the invoices do not start"
type: diagnosis
task: The Pod of the Deployment `invoices` has been pending since a release. The only copy of the invoices is on the volume `invoices-disk`.
given:
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: invoices-disk}
  spec: {capacity: {storage: 10Gi}, accessModes: [ReadWriteOnce], storageClassName: manual, persistentVolumeReclaimPolicy: Retain, hostPath: {path: /mnt/invoices}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: invoices-data}
  spec: {accessModes: [ReadWriteOnce], storageClassName: manual, resources: {requests: {storage: 10Gi}}}
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: invoices}
  spec:
    selector: {matchLabels: {app: invoices}}
    template:
      metadata: {labels: {app: invoices}}
      spec:
        containers: [{name: nginx, image: "nginx:1.27", volumeMounts: [{name: data, mountPath: /data}]}]
        volumes: [{name: data, persistentVolumeClaim: {claimName: invoice-data}}]
setup: [{run: 2m}]
opening: [kubectl get pods]
rules:
  allow:
  - {kind: Deployment, name: invoices, fields: [spec.template.spec.volumes, spec.template.metadata.annotations]}
  - {kind: Pod}
goals:
- goal: "`invoices` has a ready Pod."
  feedback: Each message names the next object to look at. Begin with the Pod's events.
  expect: [{field: {kind: Deployment, name: invoices, path: status.readyReplicas, equals: 1}}]
  hints:
  - Compare the name in the event with `kubectl get pvc`, letter by letter.
  - &hint-1 Correct `claimName` with `kubectl edit deployment invoices`.
- goal: That Pod uses the volume `invoices-disk`.
  after: [1]
  feedback: A Pod with a new, empty volume also runs. Which claim is bound to the volume?
  expect:
  - field: {kind: Deployment, name: invoices, path: spec.template.spec.volumes, includes: {name: data, persistentVolumeClaim: {claimName: invoices-data}}}
  - field: {kind: PersistentVolumeClaim, name: invoices-data, path: spec.volumeName, equals: invoices-disk}
  hints:
  - "`kubectl get pvc` shows which claim is bound to that volume."
  - *hint-1
solution: |
  kubectl patch deployment invoices -p '{"spec": {"template": {"spec": {"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "invoices-data"}}]}}}}'
walkthrough:
- symptom: The Pod has no node.
  run: kubectl get pods
  shows: Pending
- diagnose: The scheduler cannot find its claim.
  run: kubectl describe pod -l app=invoices
  shows: not found
- diagnose: The claim with the invoices exists, and its name has one more letter.
  run: kubectl get pvc
  shows: invoices-data
- fix: Correct the reference. A new claim with the misspelled name would not have the data.
  run: kubectl edit deployment invoices
  replace:
    "claimName: invoice-data": "claimName: invoices-data"
- verify: The Pod runs.
  run: kubectl get pods
  shows: 1/1 Running
