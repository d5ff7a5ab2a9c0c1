title: Upgrade without losing settings
type: practice
task: Theo installed the release `shop` with several values, and kept no file. Move it to version 1.2.0 of `course/website`, and give it a third replica.
setup:
- shell: helm repo add course https://charts.k8scourse.example
- kubectl: run client --image=busybox:1.37 -- sleep infinity
- shell: helm install shop course/website --version 1.0.0 --set replicaCount=2,message=Photos,service.port=8080 --wait
opening: [helm list]
rules:
  allow: [{kind: Deployment, name: shop-website}, {kind: Service, name: shop-website}, {kind: ConfigMap, name: shop-website}, {kind: Secret}]
goals:
- goal: The release `shop` uses version 1.2.0, and still has its first revision.
  feedback: Helm takes the newest chart unless you name a version. `helm history shop` lists the revisions. Uninstalling a release deletes them.
  causes:
  - when:
    - count: {kind: Deployment, selector: helm.sh/chart=website-1.2.0, equals: 1}
    - absent: {kind: Secret, name: sh.helm.release.v1.shop.v2}
    text: The release has only one revision, which already has version 1.2.0. Installing it again has deleted its history.
  do:
  - shell: |
      versions=$(helm history shop 2>/dev/null | grep -E -o website-.....)
      echo first $(echo "$versions" | head -n 1), now $(echo "$versions" | tail -n 1)
  expect: [{output: {stdout: "first website-1.0.0, now website-1.2.0"}}]
  hints:
  - &hint-1 "`helm get values shop -o yaml > shop-values.yaml` saves the present values."
  - Run `helm upgrade` with `--version 1.2.0` and that file.
- goal: It has three ready Pods, and its values say so.
  feedback: Helm silently ignores a value that the chart does not read, and does not record what kubectl changes.
  do: [{shell: "helm get values shop --all -o json | jq -r .replicaCount"}]
  expect:
  - field: {kind: Deployment, name: shop-website, path: status.readyReplicas, equals: 3}
  - output: {stdout: "3"}
  hints:
  - *hint-1
  - Change `replicaCount` in that file, and pass it to `helm upgrade` with `-f`.
- goal: Theo's page and port still work.
  after: [1]
  feedback: An upgrade with values of its own replaces all earlier ones. `helm get values shop --revision 1` shows the first values.
  do: [{shell: "kubectl exec client -- wget -qO- -T 2 http://shop-website:8080 2>&1; true"}]
  expect: [{output: {contains: Photos}}]
  hints:
  - An upgrade with new values forgets the old ones. `helm get values shop --revision 1` still shows them.
  - Put all of them into your file, and upgrade again.
solution: |
  helm get values shop -o yaml > shop-values.yaml
  # --force-conflicts is needed only if you have changed a field with kubectl.
  helm upgrade shop course/website --version 1.2.0 -f shop-values.yaml --set replicaCount=3 --force-conflicts
walkthrough:
- diagnose: An upgrade with new values would forget these.
  run: helm get values shop
  shows: ["message:", "port:"]
- fix: Save them in a file, and pass it together with your change.
  run: |
    helm get values shop -o yaml > shop-values.yaml
    helm upgrade shop course/website --version 1.2.0 -f shop-values.yaml --set replicaCount=3
- verify: The release has the old values and the new one.
  run: helm get values shop
  shows: "replicaCount: 3"
alternatives:
- answer: helm upgrade shop course/website --version 1.2.0 --reuse-values --set replicaCount=3
wrong_answers:
- answer: helm upgrade shop course/website --version 1.2.0 --set replicaCount=3
  fails: [3]
  misconception: An upgrade adds to the earlier values.
  outcome: With `--set`, an upgrade starts again from the chart's defaults. Theo's page and port are lost, so clients of port 8080 time out.
- answer: |
    helm uninstall shop
    helm install shop course/website --version 1.2.0 --set replicaCount=3,message=Photos,service.port=8080
  fails: [1]
  misconception: Installing again is the same as upgrading.
  outcome: The site runs, but uninstalling has deleted the release's history. There is no earlier revision to roll back to.
takeaway: With the values in a file, the next upgrade is one command that anyone can review.
