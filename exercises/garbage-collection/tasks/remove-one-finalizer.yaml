title: Remove the right finalizer
type: practice
variables:
  finalizer: [old-vault, key-store, legacy-sync]
task: >-
  The Secret `preview-tls` has the certificate of the shop's old preview. It was deleted, but still exists, because two controllers had work to do.
  The one for `example.com/$(finalizer)` has been uninstalled for good, and its work is done. The other is being upgraded, and will return.
stage: front-page
cluster: {nodes: 1}
given:
- apiVersion: v1
  kind: Secret
  metadata: {name: preview-tls, finalizers: [example.com/revoke-certificate, example.com/$(finalizer)]}
setup:
- kubectl: delete secret preview-tls --wait=false
- run: 1m
opening: [kubectl get secrets]
rules:
  allow: [{kind: Secret, name: preview-tls, fields: [metadata.finalizers]}]
goals:
- goal: The Secret waits only for the controller that will return.
  feedback: >-
    A deleted object stays exactly as long as `metadata.finalizers` has an entry, even with `--force`. `kubectl edit` can remove an entry, but the
    default type of patch only adds to this list.
  feedback_fields: [force]
  causes:
  - when: [{absent: {kind: Secret, name: preview-tls}}]
    text: A deleted object disappears with its last finalizer, so the controller that will return can no longer do its work.
  - when: [{field: {kind: Secret, name: preview-tls, path: metadata.finalizers, equals: [example.com/old-vault]}}]
    text: That is the finalizer of the uninstalled controller, so the other one was removed.
  expect:
  - field: {kind: Secret, name: preview-tls, path: metadata.finalizers, equals: [example.com/revoke-certificate]}
  - field: {kind: Secret, name: preview-tls, path: metadata.creationTimestamp, equals: "2026-01-01T00:00:00Z"}
  hints:
  - "`kubectl get secret preview-tls -o yaml` shows the finalizers in their order."
  - Delete one line with `kubectl edit secret preview-tls`, or use a JSON patch. The second item has the number 1.
takeaway: >-
  The Secret will go as soon as its certificate has been revoked. Emptying the whole list would have left that certificate valid, with nothing to remind anyone of it.
solution: |
  kubectl patch secret preview-tls --type=json -p '[{"op": "remove", "path": "/metadata/finalizers/1"}]'
walkthrough:
- diagnose: The finalizer to remove is the second in the list.
  run: kubectl get secret preview-tls -o yaml
  shows: "- example.com/"
- fix: A JSON patch counts from 0.
- verify: The Secret still waits for the other controller.
  run: kubectl get secret preview-tls -o yaml
  shows: "- example.com/"
wrong_answers:
- {answer: kubectl delete secret preview-tls --force --wait=false, fails: [1], misconception: "`--force` removes finalizers."}
equivalent_mutants:
- {mutation: "append kubectl delete secret/preview-tls*", reason: The Secret has already been deleted.}
