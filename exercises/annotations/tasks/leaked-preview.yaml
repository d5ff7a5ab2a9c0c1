title: The leaked preview
diagnosis: true
variables:
  fault:
  - name: object
    network: 10.0.0.0/8
    laptop: 403 Forbidden
    plant: kubectl annotate service web nginx.ingress.kubernetes.io/allowlist-source-range=10.0.0.0/8
    fix: kubectl annotate ingress preview nginx.ingress.kubernetes.io/allowlist-source-range=10.0.0.0/8
    why: The annotation is on the Service, and the controller reads it only on an Ingress.
  - name: range
    network: 10.0.0.0/8,172.18.0.0/16
    laptop: "Pictures: alps"
    plant: kubectl annotate ingress preview nginx.ingress.kubernetes.io/allowlist-source-range=10.0.0.0/0,172.18.0.0/16
    fix: kubectl annotate ingress preview nginx.ingress.kubernetes.io/allowlist-source-range=10.0.0.0/8,172.18.0.0/16 --overwrite
    why: With `/0`, no bit has to be the same, so the range has every address.
  - name: opposite
    network: 10.0.0.0/8
    laptop: 403 Forbidden
    plant: kubectl annotate ingress preview nginx.ingress.kubernetes.io/denylist-source-range=10.0.0.0/8
    fix: kubectl annotate ingress preview nginx.ingress.kubernetes.io/denylist-source-range- nginx.ingress.kubernetes.io/allowlist-source-range=10.0.0.0/8
    why: This key refuses the staff, and admits everyone else.
task: >-
  Pictures of the new design are all over the internet. Your colleague insists that they limited the preview to the company network,
  `$(fault.network)`. Find what they did, and make it work.
stage: preview
cluster: {nodes: 1}
panels: [Cluster, Metadata]
setup:
- shell: |
    kubectl run laptop --image=curlimages/curl:8.11.1 --overrides='{"spec":{"hostNetwork":true}}' -- sleep infinity
    $(fault.plant)
- run: 10s
opening: ["kubectl get ingresses,services"]
rules:
  allow: [{kind: Ingress, name: preview, fields: [metadata.annotations]}, {kind: Service, name: web, fields: [metadata.annotations]}]
goals:
- goal: Strangers get `403 Forbidden`.
  feedback: >-
    ingress-nginx reads only the annotations of the Ingress, and silently ignores a key that it does not know. Look with `kubectl describe
    ingress,service`.
  do: [{show: "**Strangers** ask for the preview."}]
  expect: [{page: {status: 403}}, {traffic: {url: "http://preview.example/", status: 403}}]
  hints:
  - Three things must be right, the object, the key and the value. `kubectl describe ingress,service` shows all of them.
  - The Ingress needs `nginx.ingress.kubernetes.io/allowlist-source-range` with the value `$(fault.network)`.
- goal: The staff still see the preview, for example from the Pod `office`.
  after: [1]
  feedback: Only clients whose address is in one of the listed ranges get in. Try `kubectl exec office -- curl -sS http://preview.example`.
  do: [{kubectl: {command: "exec office -- curl -sS -m 3 http://preview.example", may_fail: true}}]
  expect: [{output: {contains: "Pictures: alps"}}]
  hints: ["The Pod's address begins with 10, so no rule may refuse that range."]
- goal: The Pod `laptop`, which stands for a guest's computer, gets in only if its address is in the company network.
  after: [1]
  feedback: The number after the slash says how many bits of an address must match. `kubectl get pods -o wide` shows the Pod's address.
  do: [{kubectl: {command: "exec laptop -- curl -sS -m 3 http://preview.example", may_fail: true}}]
  expect: [{output: {contains: $(fault.laptop)}}]
  hints: ["Allow exactly `$(fault.network)`."]
takeaway: >-
  Strangers are refused, and the staff are not. This is what had been wrong: $(fault.why) That caused no error, so only a request could
  have revealed it.
solution: $(fault.fix)
walkthrough:
- symptom: The Ingress exists, and nothing reports an error.
  run: kubectl get ingress
  shows: preview
- diagnose: $(fault.why)
  run: kubectl describe ingress,service
  shows: source-range
- fix: Give the Ingress the right key and value.
- verify: The staff still get in.
  run: kubectl exec office -- curl -sS http://preview.example
  shows: Pictures
wrong_answers:
- answer: kubectl annotate ingress preview nginx.ingress.kubernetes.io/allowlist-source-range=10.0.0.0/32 --overwrite
  misconception: A rule works if it keeps strangers out.
