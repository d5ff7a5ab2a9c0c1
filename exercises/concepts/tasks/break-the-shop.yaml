title: Break the shop
type: practice
task: |
  Type this command into the terminal below the live view, and press Enter. It deletes both Pods. Watch what happens to your visitors.

  `kubectl delete pods --all`

  Each box in the live view is an **object**. The **Service** is the shop's address, a **node** is a machine, and the **Deployment** asks for two Pods.
stage: front-page
cluster: {nodes: 2}
setup: [{kubectl: label pods --all original=true}]
rules:
  allow: [{kind: Pod}]
panels: [Cluster+plain]
goals:
- goal: Both of the shop's Pods have been deleted.
  feedback: Type the command into the terminal, and press Enter. `--all` begins with two hyphens.
  expect: [{count: {kind: Pod, selector: original=true, equals: 0}}]
  causes:
  - when: [{count: {kind: Pod, selector: original=true, equals: 2}}]
    text: Both Pods are still there. Type `kubectl delete pods --all` into the terminal, and press Enter.
  - when: [{count: {kind: Pod, selector: original=true, equals: 1}}]
    text: One of the two original Pods is still there. `kubectl delete pods --all` deletes every Pod.
  hints:
  - The terminal is the dark area below the live view. Select it, and type.
  - "`kubectl delete pods --all` deletes every Pod. `kubectl get pods` lists them."
- goal: Visitors get the page again.
  after: [1]
  feedback: Deleted Pods return only as long as their Deployment exists, and visitors need the Service too. **Undo** takes back your last command.
  expect: [{gallery: 6}]
  causes:
  - when: [{absent: {kind: Deployment, name: web}}]
    text: The Deployment `web` is gone, so nothing asks for new Pods.
  - when: [{absent: {kind: Service, name: web}}]
    text: The Service `web` is gone, so the shop has no address.
  hints: [You only need to delete the two Pods. Select **Undo** to take back any other command.]
takeaway: >-
  The red bars are the requests that failed. Then the shop came back, although you did nothing: Kubernetes knows that two Pods should run, and
  creates new ones whenever it counts fewer.
solution: kubectl delete pods --all
walkthrough:
- fix: "`--all` selects every Pod, so that you need not type their names."
- verify: Two Pods run again. They have new names.
  run: kubectl get pods
  shows: Running
wrong_answers:
- answer: kubectl delete deployment web
  fails: [2]
  misconception: Kubernetes brings back whatever is deleted.
  outcome: It was the Deployment that replaced deleted Pods. Its Pods are deleted with it, and nothing creates it again.
