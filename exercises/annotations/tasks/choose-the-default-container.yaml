title: Get the right log by default
type: practice
panels: [Metadata, Cluster]
variables:
  name: [storefront, frontend, site]
task: >-
  Everybody who runs `kubectl logs shop` gets the log of the proxy, and has to try again with `-c`. Save them the trouble, without restarting
  the Pod.
given:
- apiVersion: v1
  kind: Pod
  metadata: {name: shop}
  spec:
    containers:
    - name: proxy
      image: busybox:1.37
      command:
      - sh
      - -c
      - echo Proxy started; sleep infinity
    - name: $(name)
      image: busybox:1.37
      command:
      - sh
      - -c
      - echo 3 orders received; sleep infinity
setup:
- run: 1m
opening:
- kubectl logs shop
rules:
  allow:
  - kind: Pod
    name: shop
    fields: [metadata.annotations]
goals:
- goal: "`kubectl logs shop` prints the log of the application."
  feedback: kubectl reads one annotation of the Pod, whose value is the name of a container. It ignores a label, a misspelled key and an unknown name.
  do:
  - kubectl: {command: logs shop, may_fail: true}
  expect:
  - output: {contains: orders received}
  hints:
  - The first line of the output lists the containers.
  - Set the Pod's annotation `kubectl.kubernetes.io/default-container` to the name of the second.
solution: kubectl annotate pod shop kubectl.kubernetes.io/default-container=$(name)
walkthrough:
- symptom: kubectl chooses the first container, and lists the others.
  run: kubectl logs shop
  shows: Defaulted
- fix: kubectl reads this annotation. Adding one does not restart the Pod.
- verify: This is the log of the application.
  run: kubectl logs shop
