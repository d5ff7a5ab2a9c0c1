title: Tie a Secret to a Job
variables:
  name: [import, migrate, export]
task: The Job `$(name)` uses a temporary password in the Secret `$(name)-token`. The Secret should disappear whenever the Job is deleted. The file in the editor is the beginning of a patch for it.
setup:
- kubectl: create job $(name) --image=busybox:1.37 -- echo finished
- kubectl: create secret generic $(name)-token --from-literal=token=tulip-42
- run: 1m
files:
  owner.yaml: |
    metadata:
      ownerReferences:
        - apiVersion: batch/v1
          kind: Job
rules:
  allow: [{kind: Secret, name: $(name)-token, fields: [metadata.ownerReferences]}]
goals:
- goal: The Secret exists now, and is deleted automatically when the Job is deleted.
  feedback: A reference needs the owner's name and UID. With a wrong UID, the Secret is deleted at once; select Undo then.
  do:
  - check: [{exists: {kind: Secret, name: $(name)-token}}]
  - kubectl: delete job $(name)
  - run: 10s
  expect: [{absent: {kind: Secret, name: $(name)-token}}]
  hints:
  - "`kubectl get job $(name) -o jsonpath='{.metadata.uid}'` prints the UID. Add `name` and `uid` to the file."
  - The file is a patch, not a manifest. Run `kubectl patch secret $(name)-token --patch-file owner.yaml`.
solution: |
  OWNER=$(kubectl get job $(name) -o jsonpath='{.metadata.uid}')
  cat > owner.yaml <<EOF
  metadata:
    ownerReferences:
      - apiVersion: batch/v1
        kind: Job
        name: $(name)
        uid: $OWNER
  EOF
  kubectl patch secret $(name)-token --patch-file owner.yaml
walkthrough:
- fix: A reference needs the name and the UID of the owner. These commands put the UID into the file; you can also paste it in the editor.
- verify: The Secret has an owner, and has not been collected.
  run: kubectl get secret $(name)-token -o yaml
  shows: ["ownerReferences:", "kind: Job"]
