title: Ready, but refused
type: diagnosis
variables:
  fault:
  - name: target
    plant: kubectl set env deployment/web PORT=9000
    fix: kubectl patch service web -p '{"spec":{"ports":[{"port":80,"targetPort":9000}]}}'
    look: kubectl logs deployment/web
    shows: "9000"
    why: The Service has endpoints, but the program listens on another port than `targetPort`.
  - name: selector
    plant: kubectl set selector service web app=web,tier=front
    fix: kubectl set selector service web app=web
    look: kubectl describe service web
    shows: "Selector:"
    why: The selector asks for a label that the Pods do not have.
  - name: port
    plant: kubectl patch service web --type=merge -p '{"spec":{"ports":[{"port":8080,"targetPort":8080}]}}'
    fix: kubectl patch service web --type=merge -p '{"spec":{"ports":[{"port":80,"targetPort":8080}]}}'
    look: kubectl describe service web
    shows: "Port:"
    why: Visitors connect to port 80, and the Service does not have that port.
task: >-
  Both Pods are ready, and yet no visitor has got a page since the latest change. The Deployment is as its developers want it, so repair the
  Service, for example with `kubectl edit service web`.
stage: front-page
cluster: {nodes: 2}
setup: [{shell: $(fault.plant)}, {run: 30s}]
opening: ["kubectl get pods,services"]
rules:
  allow: [{kind: Service, name: web}, {kind: Pod}]
  limits:
  - {says: The Deployment is as its developers want it, kind: Deployment, name: web}
  - {says: repair the Service, rule: decoys}
panels: [Cluster+labels+ports+basics]
goals:
- goal: Visitors see the gallery, also after the Pods are replaced.
  feedback: >-
    A Service accepts requests on its `port`, and forwards them to the `targetPort` of the Pods that its selector matches. Begin with
    `Endpoints` in `kubectl describe service web`. The logs of a Pod say where its program listens.
  test: Replace the Pods
  do:
  - show: Visitors ask for the gallery.
  - shell: kubectl rollout restart deployment web; kubectl delete pods --all; sleep 20
  - show: The Pods of **web** are replaced.
  expect: [{gallery: 6}]
  hints:
  - If the Service has no endpoints, compare its selector with the Pods' labels. Otherwise, compare its ports with `kubectl logs deployment/web`.
  - {when: target, hint: "Set `targetPort` to the port that the log names."}
  - {when: selector, hint: The selector must have only labels that the Pods have.}
  - {when: port, hint: "Visitors connect to port 80, so that must be `port`."}
takeaway: >-
  The shop is open. A request needs three things to fit: the Service's port, its selector, and the port on which the program listens. Kubernetes
  checks none of them for you.
solution: $(fault.fix)
walkthrough:
- symptom: The Pods are ready, so the fault is on the way to them.
  run: kubectl get pods
  shows: 1/1 Running
- diagnose: $(fault.why)
  run: $(fault.look)
  shows: $(fault.shows)
- when: target
  fix: Send the requests to the port on which the program listens.
  run: kubectl edit service web
  replace: {"targetPort: 8080": "targetPort: 9000"}
- when: selector
  fix: Remove that label from the selector.
  run: kubectl edit service web
  replace: {"    tier: front\n": ""}
- when: port
  fix: Give the Service the port that visitors use.
  run: kubectl edit service web
  replace: {"- port: 8080": "- port: 80"}
- verify: The Service leads to the Pods.
  run: kubectl describe service web
  shows: "Endpoints: 10.*"
wrong_answers:
- answer: kubectl delete pods -l app=web
  fails: [1]
  misconception: If visitors get no page, the Pods are at fault.
  outcome: The new Pods are as healthy as the old ones. The mistake is in the Service, which still does not lead visitors to the program.
