title: Undo two bad upgrades
type: diagnosis
task: The front page, a release in some namespace, has just been upgraded twice. Return it to the newest revision that showed `Spring sale` and ran.
setup:
- shell: helm repo add course https://charts.k8scourse.example
- kubectl: run client --image=busybox:1.37 -- sleep infinity
- shell: |
    helm install front course/website -n shop --create-namespace --version 1.0.0 --set message=Welcome --wait
    helm upgrade front course/website -n shop --version 1.1.0 --set message='Spring sale' --wait
    helm upgrade front course/website -n shop --version 1.1.0 --set message=TODO --wait
    helm upgrade front course/website -n shop --version 1.1.0 --set message='Spring sale' --set image.tag=1.288
- run: 1m
opening: [helm list]
rules:
  allow: [{kind: Deployment, name: front-website}, {kind: Service, name: front-website}, {kind: ConfigMap, name: front-website}, {kind: Secret}]
goals:
- goal: All Pods of the release are ready, and the page shows `Spring sale`.
  feedback: >-
    `helm rollback` goes back by one revision unless you name another. `helm get values NAME -n NAMESPACE --revision N` shows the values of each
    revision.
  do: [{shell: "kubectl exec client -- wget -qO- -T 2 http://front-website.shop 2>&1; true"}]
  expect:
  - output: {contains: Spring sale}
  - field: {kind: Deployment, namespace: shop, name: front-website, path: status.unavailableReplicas, absent: true}
  hints:
  - "`helm list -A` finds the release, and `helm history` lists its revisions."
  - The status `deployed` only means that Helm applied the objects. It does not mean that the Pods run.
  - Read each revision with `helm get values --revision`, and pass the right number to `helm rollback`.
- goal: The release's values are those of that revision, so Helm knows about the repair.
  after: [1]
  feedback: Helm does not record what kubectl changes, so its next upgrade would use the old values.
  do: [{shell: "helm get values front -n shop -o json | jq -c . 2>&1; true"}]
  expect: [{output: {stdout: '{"message":"Spring sale"}'}}]
  hints:
  - Helm does not know about changes that you make with kubectl. Use `helm rollback`.
solution: |
  # --force-conflicts is needed only if you have changed a field with kubectl.
  helm rollback front 2 -n shop --force-conflicts
walkthrough:
- symptom: Find the release. Helm calls revision 4 `deployed`, but its Pod does not start.
  run: |
    helm list -A
    kubectl get pods -n shop
  shows: ["deployed", "0/1"]
- diagnose: Go back through the values. Revision 3 has the wrong message, and revision 2 the right one.
  run: |
    helm get values front -n shop --revision 3
    helm get values front -n shop --revision 2
  shows: "message:"
- fix: Roll back with Helm, so that its record matches the cluster.
  run: helm rollback front 2 -n shop
- verify: The values are back, and the Pod is ready.
  run: |
    helm get values front -n shop
    kubectl get pods -n shop
  shows: ["Spring sale", "1/1 Running"]
wrong_answers:
- answer: helm rollback front -n shop
  fails: [1]
  misconception: The previous revision is the last good one.
  outcome: Without a number, Helm goes back by one revision. That one runs, but its page says `TODO`.
- answer: kubectl rollout undo deployment/front-website -n shop
  fails: [2]
  misconception: "`kubectl rollout undo` also rolls back a Helm release."
  outcome: The Pods run again, but the release's values still name the broken image. An upgrade that reuses them brings it back.
takeaway: One command restored the Deployment and the ConfigMap together.
