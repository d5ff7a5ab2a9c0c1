title: Stop losing the uploads
variables:
  name: [uploads, imports, inbox]
  claim: [photos, pictures, images]
task: >-
  Customers' photos disappear at every release. The `$(name)` server keeps them in `/srv/$(claim)`. The claim `$(claim)` is bound and ready
  for use.
cluster: {nodes: 1}
given:
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: disk-1}
  spec:
    capacity: {storage: 25Gi}
    accessModes: [ReadWriteOnce]
    storageClassName: manual
    hostPath: {path: /mnt/disk-1}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: $(claim)}
  spec:
    accessModes: [ReadWriteOnce]
    storageClassName: manual
    resources:
      requests: {storage: 20Gi}
files:
  $(name).yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: $(name)
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: $(name)
      template:
        metadata:
          labels:
            app: $(name)
        spec:
          containers:
            - name: nginx
              image: nginx:1.27
opening:
- kubectl apply -f $(name).yaml
- kubectl get pvc
rules:
  allow:
  - {kind: Pod}
goals:
- goal: A file in `/srv/$(claim)` survives the replacement of the `$(name)` Pod.
  feedback: The Pod template needs a volume, and the container must mount it at this path.
  do:
  - shell: |
      kubectl exec deploy/$(name) -- sh -c 'echo sunset > /srv/$(claim)/check.jpg' 2>&1
      kubectl delete pods -l app=$(name) > /dev/null
      sleep 20
      kubectl exec deploy/$(name) -- cat /srv/$(claim)/check.jpg 2>&1 || true
  expect:
  - output: {contains: sunset}
  hints:
  - "Two blocks are missing: `volumes` next to `containers`, and `volumeMounts` inside the container. The name of the volume links them."
  - >-
    Copy both from `albums-pod.yaml` in the lesson, and change the path and the name of the claim. In a Deployment, they are indented
    by four more spaces.
- goal: The files are stored in the claim `$(claim)`.
  after: [1]
  do:
  - shell: |
      kubectl get deployment $(name) -o json | jq -r '.spec.template.spec
        | [.containers[0].volumeMounts[]? | select(.mountPath | test("^/srv(/$(claim))?/?$")) | .name] as $mounts
        | [.volumes[]? | select(.name == $mounts[-1])][0].persistentVolumeClaim.claimName // "no claim is mounted there"'
  expect:
  - output: {stdout: $(claim)}
  hints:
  - "The volume must be a `persistentVolumeClaim` with `claimName: $(claim)`."
solution:
  files:
    $(name).yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: $(name)
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: $(name)
        template:
          metadata:
            labels:
              app: $(name)
          spec:
            containers:
              - name: nginx
                image: nginx:1.27
                volumeMounts:
                  - name: data
                    mountPath: /srv/$(claim)
            volumes:
              - name: data
                persistentVolumeClaim:
                  claimName: $(claim)
  run: kubectl apply -f $(name).yaml
walkthrough:
- fix: "`volumes` gives the claim to the Pod, and `volumeMounts` puts it at a path in the container. The name links the two."
- verify: The claim is in use.
  run: kubectl describe pvc $(claim)
  shows: "Used By: $(name)"
wrong_answers:
- replace: ["volumes:\n        - name: data", "volumes:\n        - {name: data, hostPath: {path: /mnt/other}}\n        - name: unused"]
  fails: [2]
  misconception: Listing a claim under `volumes` mounts it.
