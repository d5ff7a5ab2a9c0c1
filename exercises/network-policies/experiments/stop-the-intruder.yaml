title: Can you stop the intruder, and not the visitors?
type: experiment
task: >-
  Visitors call the program `web`, which fetches the pictures from `albums`. An intruder controls the old `blog`, and has hidden code in `web`.
  A **NetworkPolicy** **isolates** a program behind a wall, which has a door for each call that it allows in (**ingress**) or out (**egress**).
stage: gallery-and-blog
cluster: {nodes: 1}
changes:
  web.yaml: {"replicas: 2": "replicas: 1"}
panels: [Connections+focus=web]
files:
  policies.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: albums-policy
    spec:
      podSelector: {matchLabels: {app: albums}}
      policyTypes: [Ingress]
      ingress:
        - {}
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: web-policy
    spec:
      podSelector: {matchLabels: {app: web}}
      policyTypes: [Egress]
      egress:
        - {}
controls:
- label: Who may call albums
  of: albums-policy
  field: spec.ingress
  options:
    anyone: [{}]
    nobody: []
    web: [{from: [{podSelector: {matchLabels: {app: web}}}]}]
- label: web may call
  of: web-policy
  field: spec.egress
  options:
    anyone: [{}]
    nobody: []
    albums: [&albums {to: [{podSelector: {matchLabels: {app: albums}}}]}]
    albums and DNS: [*albums, {to: [{namespaceSelector: {}, podSelector: {matchLabels: {k8s-app: kube-dns}}}]}]
wait: 0s
goals:
- goal: Are the pictures safe from `blog`?
  panel: Connections+focus=albums
  do:
  - show: The wall in front of `albums` has the doors that you chose.
  - shell: |
      kubectl exec blog -- curl -sS -m 2 -X PUT http://albums/pictures/alps.svg -d '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 40 30">
      <path d="M0 0h40v30H0z" fill="#b00"/><path d="M12 7l16 16m0-16L12 23" stroke="#fff" stroke-width="4"/></svg>' || true
  - run: 1s
  - show: From `blog`, the **intruder** tries to replace a picture in `albums`.
  expect: [{connect: {from: default/blog, to: svc/default/albums, port: 80, allowed: false}}]
  explanation: No ingress rule of `albums` includes `blog`, so its call is dropped.
  causes:
  - when: [{field: {kind: NetworkPolicy, name: albums-policy, path: spec.ingress, equals: [{}]}}]
    text: The empty rule `{}` lets anyone in, just as if there were no policy.
- goal: Is `web` kept from sending data to the internet?
  do:
  - show: The wall behind `web` has the doors that you chose.
  - shell: kubectl exec deployment/web -- nc -z -w 2 198.51.100.7 443 && echo sent || echo dropped
  - show: The **hidden code** in `web` calls a server on the internet.
  expect: [{output: {contains: dropped}}]
  explanation: No egress rule of `web` includes the internet, so the call is dropped.
  causes:
  - when: [{field: {kind: NetworkPolicy, name: web-policy, path: spec.egress, equals: [{}]}}]
    text: The empty rule `{}` lets every call out.
- goal: Do visitors still see the pictures?
  do:
  - show: The wall behind `web` has the doors that you chose.
  - run: 10s
  - show: For each **visitor**, `web` asks DNS for the address of `albums`, and then calls it.
  expect: [{gallery: 6}]
  explanation: "`web` can ask **DNS**, the name server, where `albums` is, and both walls let its call pass."
  causes:
  - when: [{field: {kind: NetworkPolicy, name: web-policy, path: spec.egress, absent: true}}]
    text: "`web` may call nobody, so it cannot fetch them."
  - when: [{field: {kind: NetworkPolicy, name: web-policy, path: spec.egress, equals: [*albums]}}]
    text: "`web` cannot find `albums`. Asking **DNS**, the name server, for its address is a call too, and has no door."
  - when: [{field: {kind: NetworkPolicy, name: albums-policy, path: spec.ingress, absent: true}}]
    text: The call may leave `web`, but `albums` lets nobody in. Both sides must allow a call.
takeaway: A policy lists what is allowed. Everything else is dropped, even a name lookup. It does not look into an allowed call, so the code in `web` can still reach `albums`.
