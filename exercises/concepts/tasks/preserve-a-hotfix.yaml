title: Keep Theo's hotfix
type: discovery
variables:
  title: [Summer sale, Free shipping, Two for one]
task: >-
  Version 2.0 is ready for release, from `web.yaml`. But Theo has just been on call, and says that he "changed a few things by hand". He is
  asleep now. Find out what applying the file would undo, before you apply it.
stage: front-page
cluster: {nodes: 2}
changes:
  web.yaml: {"photo-shop:1.0\n": "photo-shop:1.0\n          env:\n            - name: SHOP_TITLE\n              value: Aurora Prints\n"}
setup:
- shell: |
    kubectl set env deployment/web 'SHOP_TITLE=$(title)'
    kubectl scale deployment web --replicas=4
    sleep 30
files:
  web.yaml: {}
rules:
  allow: [{kind: Deployment, name: web}, {rule: containers}]
goals:
- goal: Visitors get version 2.0, and both of Theo's changes are still in effect.
  feedback: "`kubectl apply` sets every field that the file has. `kubectl diff -f web.yaml` shows what that would change, and **Undo** takes it back."
  expect: &released [{page: {contains: v2}}, {page: {contains: $(title)}}, {replicas: {kind: Deployment, name: web, equals: 4}}]
  hints: ["Run `kubectl diff -f web.yaml`. The lines with a minus sign are what the cluster has now."]
- goal: Applying `web.yaml` again would keep all of that.
  after: [1]
  feedback: A change that is only in the cluster lasts until somebody applies the file.
  test: Apply the file again
  do: [{shell: kubectl apply -f web.yaml || true; sleep 60}, {show: "**web.yaml** has been applied again."}]
  expect: *released
  hints: ["Write the heading, the number of replicas and the new image into the file."]
takeaway: The release is out, and the file tells the truth again. Without the diff, it would have halved the shop and taken down the offer, with no error.
solution:
  files:
    web.yaml: {"photo-shop:1.0": "photo-shop:2.0", "replicas: 2": "replicas: 4", Aurora Prints: $(title)}
  run: kubectl apply -f web.yaml
wrong_answers:
- answer: kubectl set image deployment/web photo-shop=photo-shop:2.0
  fails: [2]
  misconception: A change in the cluster also changes the file.
