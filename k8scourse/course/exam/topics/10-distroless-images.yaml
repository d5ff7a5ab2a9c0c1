title: Print service
variables:
  prints: [prints, printing, posters, calendars]
goal: >-
  The Service `$(prints)` must respond on port 80, from the Deployment `$(prints)`. Its distroless image
  `registry.example/prints:5` has the entrypoint `/nodejs/bin/node`, the default argument `server.js` and the user
  `nonroot` (UID 65532), and it listens on port 8080. The Deployment must have one ready Pod with a single container that
  does not crash. Keep the image, the Service's selector, `runAsNonRoot` and a readiness probe.
rules:
  allow:
  - {kind: Deployment, name: $(prints)}
  - {kind: Service, name: $(prints)}
  - {rule: command, name: $(prints)}
  - {rule: probes, name: $(prints)}
objects:
  deployment:
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(prints)}
    spec:
      strategy: {type: Recreate}
      selector: {matchLabels: {app: $(prints)}}
      template:
        metadata: {labels: {app: $(prints)}}
        spec:
          securityContext: {runAsNonRoot: true, runAsUser: 65532}
          containers:
          - name: main
            image: registry.example/prints:5
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {port: 8080}}
  service:
    apiVersion: v1
    kind: Service
    metadata: {name: $(prints)}
    spec: {selector: {app: $(prints)}, ports: [{port: 80, targetPort: 8080}]}
do:
- kubectl: run grading-client --image=curlimages/curl:8.11.1 --command -- sleep 3600
- kubectl: exec grading-client -- curl -sSf -m 5 http://$(prints)/
- check:
  - output: {exit: 0}
  - field: {kind: Service, name: $(prints), path: spec.selector, equals: {app: $(prints)}}
  - field: {kind: Deployment, name: $(prints), path: status.readyReplicas, equals: 1}
  - field: {kind: Deployment, name: $(prints), path: "spec.template.spec.containers[0].image", equals: "registry.example/prints:5"}
  - field: {kind: Deployment, name: $(prints), path: "spec.template.spec.containers[1]", absent: true}
  - field: {kind: Deployment, name: $(prints), path: "spec.template.spec.initContainers[0].restartPolicy", absent: true}
  - field: {kind: Deployment, name: $(prints), path: "spec.template.spec.containers[0].readinessProbe.periodSeconds", greater_than: 0}
  - count: {kind: Pod, selector: app=$(prints), where: {"status.containerStatuses[0].restartCount": 0}, equals: 1}
# The container's runAsNonRoot, printed first, takes precedence over the Pod's.
- kubectl: >-
    get deployment $(prints) -o
    jsonpath='runAsNonRoot={.spec.template.spec.containers[0].securityContext.runAsNonRoot}{.spec.template.spec.securityContext.runAsNonRoot}'
expect:
- output: {stdout_contains: runAsNonRoot=true}
faults:
- id: shell-wrapper
  difficulty: easy
  cause: The container's command started `/bin/sh`, which a distroless image does not contain.
  set: {"objects.deployment.spec.template.spec.containers[0].command": [/bin/sh, -c, node server.js]}
  diagnosis: {command: kubectl describe pods -l app=$(prints), shows: no such file or directory}
  fix: &remove_command |
    kubectl patch deployment $(prints) --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/command"}]'
- id: not-on-path
  difficulty: easy
  cause: The container's command replaced the entrypoint with `node`, which is not on the image's `PATH`.
  set: {"objects.deployment.spec.template.spec.containers[0].command": [node, server.js]}
  diagnosis: {command: kubectl describe pods -l app=$(prints), shows: executable file not found}
  fix: *remove_command
- id: root-user
  difficulty: easy
  cause: "`runAsUser` was 0, which `runAsNonRoot` forbids."
  set: {objects.deployment.spec.template.spec.securityContext.runAsUser: 0}
  diagnosis: {command: kubectl describe pods -l app=$(prints), shows: breaks non-root policy}
  fix: &set_user |
    kubectl patch deployment $(prints) -p '{"spec":{"template":{"spec":{"securityContext":{"runAsUser":65532}}}}}'
- id: named-user
  difficulty: hard
  cause: The image's user is a name. The kubelet needs a numeric UID to enforce `runAsNonRoot`.
  unset: [objects.deployment.spec.template.spec.securityContext.runAsUser]
  diagnosis: {command: kubectl describe pods -l app=$(prints), shows: non-numeric user}
  fix: *set_user
- id: exec-probe
  difficulty: hard
  cause: The readiness probe ran `curl`, which a distroless image does not contain.
  set: {"objects.deployment.spec.template.spec.containers[0].readinessProbe": {exec: {command: [curl, -f, "http://localhost:8080/"]}}}
  diagnosis: {command: kubectl describe pods -l app=$(prints), shows: Readiness probe errored}
  fix: |
    kubectl patch deployment $(prints) --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/readinessProbe","value":{"httpGet":{"port":8080}}}]'
- id: interpreter-in-args
  difficulty: hard
  cause: "`args` began with `node`. Arguments are appended to the entrypoint, so Node.js looked for a script named `node`."
  set: {"objects.deployment.spec.template.spec.containers[0].args": [node, server.js]}
  diagnosis: {command: kubectl logs deploy/$(prints), shows: Cannot find module}
  fix: |
    kubectl patch deployment $(prints) --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/args"}]'
shortcuts:
- |
  kubectl patch deployment $(prints) -p '{"spec":{"template":{"spec":{"securityContext":{"runAsNonRoot":false}}}}}'
- |
  kubectl patch deployment $(prints) --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/readinessProbe"}]'
- |
  kubectl patch deployment $(prints) -p '{"spec":{"template":{"spec":{"containers":[{"name":"main","securityContext":{"runAsNonRoot":false}}]}}}}'
- |
  kubectl patch deployment $(prints) --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/-","value":{"name":"other","image":"registry.example/albums:3"}}]'
alternatives:
- |
  kubectl patch deployment $(prints) -p '{"spec":{"template":{"spec":{"securityContext":null,"containers":[{"name":"main","securityContext":{"runAsNonRoot":true,"runAsUser":65532}}]}}}}'
