title: Save and preview, but do not change
type: practice
variables:
  name: [photos-disk, originals-disk, media-disk]
task: The volume `$(name)` holds the only copy of the photos, and its reclaim policy is `Delete`. It should be `Retain`. Changes to volumes need a colleague's approval, so prepare two files for the review.
given:
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: $(name)}
  spec: {capacity: {storage: 10Gi}, accessModes: [ReadWriteOnce], persistentVolumeReclaimPolicy: Delete, hostPath: {path: /mnt/photos}}
opening: [kubectl get pv]
goals:
- goal: "`before.yaml` contains the volume as it is now."
  feedback: "`kubectl get` prints a table unless you ask for another format, and `>` saves what it prints."
  do: [{shell: cat before.yaml 2>&1 || true}]
  expect: [{output: {contains: ["name: $(name)", "persistentVolumeReclaimPolicy: Delete"]}}]
  hints:
  - Save the object with `kubectl get pv $(name) -o yaml`. It shows you the name of the field.
- goal: "`after.yaml` contains the volume as it would be after the change."
  feedback: A dry run prints only a short message, unless `-o yaml` asks for the resulting object.
  do: [{shell: cat after.yaml 2>&1 || true}]
  expect: [{output: {contains: ["name: $(name)", "persistentVolumeReclaimPolicy: Retain"]}}]
  hints:
  - A dry run prints the result of a change without storing it.
  - Add `--dry-run=server -o yaml > after.yaml` to a `kubectl patch` command.
- goal: The volume itself is unchanged.
  after: [2]
  feedback: Only a command with `--dry-run` leaves the object as it is. **Undo** takes back a change.
  expect: [{field: {kind: PersistentVolume, name: $(name), path: spec.persistentVolumeReclaimPolicy, equals: Delete}}]
  hints:
  - Without `--dry-run`, a patch changes the volume. Select Undo.
takeaway: "**Solved.** `diff before.yaml after.yaml` shows your colleague exactly what will change."
solution: |
  kubectl get pv $(name) -o yaml > before.yaml
  kubectl patch pv $(name) -p '{"spec": {"persistentVolumeReclaimPolicy": "Retain"}}' --dry-run=server -o yaml > after.yaml
walkthrough:
- fix: With `--dry-run=server`, the API server validates the change and prints the result, but stores nothing.
- verify: The files differ in one line, and the volume is unchanged.
  minutes: 0
  run: |
    diff before.yaml after.yaml
    kubectl get pv
  shows: ["Retain", "Delete"]
