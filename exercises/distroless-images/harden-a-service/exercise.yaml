title: Harden the service that writes
type: exercise
minutes: 20
objectives:
- Run an image whose user has only a name under the `restricted` standard.
- Give a process that is not root access to its volume.
variables:
  user: [nonroot, "nonroot:nonroot"]
  path: [/tmp/miner, /var/tmp/scanner]
task: |
  The namespace now enforces the `restricted` Pod Security Standard, and the gallery has been closed ever since the Pod of `albums` was
  replaced. Its distroless image comes from another team, so you cannot rebuild it. Their Dockerfile has `USER $(user)`, which stands for
  the UID and GID 65532. The disk is new, and its directory belongs to root.

  Change no object other than the Deployment `albums`, and keep its image and its command.
stage: distroless-gallery
cluster: {nodes: 1}
panels: [Pod+files, Cluster, Storage]
changes:
  app/Dockerfile: {"USER 10001:10001": "USER $(user)"}
  albums.yaml: {"      securityContext:\n        fsGroup: 10001\n": ""}
  web.yaml:
    "my-shop:1.0\n": |
      my-shop:1.0
                securityContext:
                  runAsUser: 65532
                  runAsNonRoot: true
                  allowPrivilegeEscalation: false
                  capabilities: {drop: [ALL]}
                  seccompProfile: {type: RuntimeDefault}
prepare: ["kubectl wait --for=condition=Ready pod -l 'app in (web,albums)' --timeout=2m"]
setup:
- shell: |
    kubectl label namespace default pod-security.kubernetes.io/enforce=restricted
    kubectl delete pods -l app=albums
    sleep 20
files:
  albums.yaml: {}
opening: [kubectl get deployments]
rules:
  allow: [{kind: Deployment, name: albums}]
  limits:
  - {says: "Change no object other than the Deployment `albums`", rule: scope}
  - {says: "keep its image and its command", rule: [containers, command]}
goals:
- id: running
  points: 4
  goal: "`albums` has a ready Pod, and the namespace still enforces `restricted`."
  feedback: "`kubectl events --types=Warning` says why there is no Pod, or why its container does not start. The kubelet can verify only a numeric user."
  expect:
  - field: {kind: Deployment, name: albums, path: status.readyReplicas, equals: 1}
  - field: {kind: Namespace, name: default, path: "metadata.labels['pod-security.kubernetes.io/enforce']", equals: restricted}
  hints: ["Add the four settings that the warning lists, and `runAsUser: 65532`."]
- id: upload
  points: 4
  goal: The photographer can upload with `curl -X POST http://albums/samples`, and visitors then see the pictures.
  after: [running]
  feedback: A process can write only to a directory that its user or one of its groups may write to. The log of `albums` shows the error.
  test: Upload the pictures
  do:
  - shell: kubectl exec photographer -- curl -s -m 3 -X POST http://albums/samples || true
  - show: The **photographer** tries to upload six pictures.
  expect: [{gallery: 6}, {on_volume: {pictures: 6}}]
  hints: ["`fsGroup` in the Pod's `securityContext` gives a group access to its volumes, and adds the process to that group."]
- id: read-only
  points: 2
  goal: The container of `albums` cannot change the files of its image, or add one such as `$(path)`.
  feedback: The `restricted` standard does not require this. One more setting of the container does.
  expect: [{field: {kind: Deployment, name: albums, path: "spec.template.spec.containers[0].securityContext.readOnlyRootFilesystem", equals: true}}]
  hints: ["Set `readOnlyRootFilesystem: true`. Volumes stay writable."]
takeaway: >-
  `albums` runs without root, and can still store pictures. The kubelet needed a number, because it does not read the image's list of users,
  and the volume needed `fsGroup`, because a new disk belongs to root.
solution:
  files:
    albums.yaml:
      "claimName: pictures\n": "claimName: pictures\n      securityContext:\n        fsGroup: 65532\n"
      "args: [albums]\n": |
        args: [albums]
                  securityContext:
                    runAsUser: 65532
                    runAsNonRoot: true
                    readOnlyRootFilesystem: true
                    allowPrivilegeEscalation: false
                    capabilities:
                      drop: [ALL]
                    seccompProfile:
                      type: RuntimeDefault
  run: kubectl apply -f albums.yaml
alternatives:
- description: Any UID other than 0 satisfies runAsNonRoot.
  replace: ["runAsUser: 65532", "runAsUser: 1000"]
- description: The process joins whichever group fsGroup names.
  replace: ["fsGroup: 65532", "fsGroup: 2000"]
wrong_answers:
- replace: ["            runAsUser: 65532\n", ""]
  fails: running
  misconception: The kubelet can tell from a user's name that it is not root.
- replace: ["      securityContext:\n        fsGroup: 65532\n", ""]
  fails: upload
  misconception: A volume belongs to the user of its container.
- replace: ["            readOnlyRootFilesystem: true\n", ""]
  fails: read-only
  misconception: The restricted standard makes the file system read-only.
equivalent_mutants:
- {mutation: "Deployment: drop spec.replicas", reason: The default is one replica.}
- {mutation: "Deployment: set *containers[0].name to *", reason: The name of the container does not matter.}
- {mutation: "Deployment: set * to 65533", reason: "Any user but root can run the program, and any `fsGroup` becomes a group of the process."}
- {mutation: "Deployment: *lifecycle*", reason: "The pause before a Pod stops matters only during a rollout, which the task is not about."}
