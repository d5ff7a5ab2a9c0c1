title: Reopen without root
type: practice
variables:
  path: [/tmp/miner, /tmp/backdoor, /var/tmp/scanner]
task: >-
  The namespace now enforces the `restricted` standard. The Pods of `web` have just been deleted, and no new ones came.
  The label must stay. You may change the manifest, the image (**Build** tags it `my-shop:1.1`), or both.
stage: built-front-page
cluster: {nodes: 1, images: {my-shop: {pull: fails}}}
panels: [Pod+files, Cluster, Layers]
image_tag: my-shop:1.1
setup:
- shell: |
    kubectl label namespace default pod-security.kubernetes.io/enforce=restricted
    kubectl delete pods -l app=web
    sleep 20
files:
  web.yaml: {}
  app/Dockerfile: {}
opening: [kubectl get deployments]
rules:
  allow: [{kind: Deployment, name: web}, {kind: Pod}, {rule: containers}, {rule: security}]
  limits:
  - {says: The label must stay, kind: Namespace, name: default}
goals:
- goal: Visitors see the gallery, also after the Pods are replaced, and the namespace still enforces `restricted`.
  feedback: >-
    The standard rejects a Pod that lacks any of its settings, and the kubelet then checks the user that the container would run as. `kubectl
    events --types=Warning` says why there are no Pods, or why their containers do not start.
  feedback_fields: [securityContext]
  test: Start new Pods
  do: [{shell: kubectl delete pods -l app=web; sleep 30}, {show: The Pods of **web** are replaced.}]
  expect:
  - gallery: 6
  - field: {kind: Namespace, name: default, path: "metadata.labels['pod-security.kubernetes.io/enforce']", equals: restricted}
  hints:
  - The warning in `kubectl events` lists four settings. They belong in the container's `securityContext`.
  - "`runAsNonRoot` only checks the user, and the image runs as root. Add `runAsUser: 10001`, or build and release an image with `USER 10001`."
- goal: An intruder in `web` cannot save a tool as `$(path)`.
  after: [1]
  feedback: Every user may write to that directory, and to an `emptyDir` that is mounted there. The `restricted` standard does not change this.
  expect: [{intruder: {selector: app=web, cannot_write: $(path)}}]
  hints: ["One more setting in `securityContext` makes all files of the image read-only."]
takeaway: >-
  The shop is open again. The API server admits the Pods because their manifest promises not to be root, and the kubelet starts them because
  their UID keeps that promise. An intruder cannot change the files of the image either, although `/dev/shm` and any volumes stay writable.
solution:
  files:
    web.yaml:
      "my-shop:1.0\n": |
        my-shop:1.0
                  securityContext:
                    runAsUser: 10001
                    runAsNonRoot: true
                    readOnlyRootFilesystem: true
                    allowPrivilegeEscalation: false
                    capabilities:
                      drop: [ALL]
                    seccompProfile:
                      type: RuntimeDefault
  run: kubectl apply -f web.yaml
walkthrough:
- diagnose: The API server rejects the new Pods, and lists what they lack.
  run: kubectl events --types=Warning
  shows: violates PodSecurity
- fix: Add these settings. The image has no `USER`, so also select a UID, and make the files read-only.
- verify: Both Pods are ready.
  run: kubectl get deployment web
  shows: 2/2
alternatives:
- description: Select the user in the image.
  answer:
    files:
      app/Dockerfile: {ENTRYPOINT: "USER 10001\nENTRYPOINT"}
      web.yaml:
        "my-shop:1.0\n": |
          my-shop:1.1
                    securityContext:
                      runAsNonRoot: true
                      readOnlyRootFilesystem: true
                      allowPrivilegeEscalation: false
                      capabilities: {drop: [ALL]}
                      seccompProfile: {type: RuntimeDefault}
    run: |
      docker build -t my-shop:1.1 app
      kubectl apply -f web.yaml
wrong_answers:
- replace: ["            runAsUser: 10001\n", ""]
  fails: [1]
  misconception: "`runAsNonRoot` selects a user."
  outcome: "`runAsNonRoot` only makes the kubelet check the user. This image runs as root, so the kubelet refuses to start its container."
- replace: ["            readOnlyRootFilesystem: true\n", ""]
  fails: [2]
  misconception: A user other than root cannot write anywhere.
  outcome: The container's user can still write to `/tmp`, and so can an intruder.
