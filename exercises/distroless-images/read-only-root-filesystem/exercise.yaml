title: Provide a writable directory
kind: repair
minutes: 10
objectives:
- Run a program that writes files with a read-only root filesystem.
variables:
  app: [weather, rates, scores]
  folder: [/var/cache, /var/lib, /data]
task: |
  The Pod `$(app)` regularly writes the file `$(folder)/$(app)`. Since `readOnlyRootFilesystem` was enabled, its container exits
  immediately. The file does not have to outlive the Pod.
starter: |
  apiVersion: v1
  kind: Pod
  metadata:
    name: $(app)
  spec:
    containers:
      - name: app
        image: busybox:1.37
        command:
          - sh
          - -c
          - while true; do echo 42 > $(folder)/$(app) || exit 1; sleep 5; done
        securityContext:
          readOnlyRootFilesystem: true
opening:
- kubectl apply -f answer.yaml
- kubectl get pods
cluster: {nodes: 1, start_delays: false}
parts:
- type: manifest
  kinds: [Pod]
rules:
  strict: true
goals:
- id: running
  points: 6
  goal: The container `app` keeps running its command, and writes its file.
  field: spec.containers[0].volumeMounts
  explanation: The program runs and writes its file.
  feedback: With a read-only root filesystem, a container can write only to its volumes. Read its log.
  do:
  - kubectl: exec $(app) -- cat $(folder)/$(app)
  expect:
  - container:
      pod: $(app)
      container: app
      state: running
      restarts: 0
      argv: [sh, -c, while true; do echo 42 > $(folder)/$(app) || exit 1; sleep 5; done]
  - output: {stdout: '42'}
  hints:
  - "`readOnlyRootFilesystem` does not apply to mounted volumes."
  - Declare the volume in `spec.volumes`, and mount it with `volumeMounts` in the container.
  - &hint-1 "Mount a volume with `emptyDir: {}` at `$(folder)`."
- id: read-only
  points: 4
  goal: The root filesystem is still read-only, and the Pod has only one additional volume, which is not a directory of the node.
  field: spec.containers[0].securityContext
  after: [running]
  do:
  - kubectl: {command: exec $(app) -- touch /etc/changed, may_fail: true}
  explanation: The root filesystem is still read-only.
  feedback: The root filesystem must stay read-only, and the only volume must be an emptyDir.
  expect:
  - output: {contains: Read-only file system}
  - field: {kind: Pod, name: $(app), path: 'spec.containers[0].securityContext.readOnlyRootFilesystem', equals: true}
  - field: {kind: Pod, name: $(app), path: 'spec.volumes[0].hostPath', absent: true}
  - field: {kind: Pod, name: $(app), path: 'spec.volumes[1].hostPath', absent: true}
  - field: {kind: Pod, name: $(app), path: 'spec.volumes[2]', absent: true}
  hints:
  - "Keep `readOnlyRootFilesystem: true`."
  - *hint-1

solution: |
  apiVersion: v1
  kind: Pod
  metadata:
    name: $(app)
  spec:
    containers:
      - name: app
        image: busybox:1.37
        command:
          - sh
          - -c
          - while true; do echo 42 > $(folder)/$(app) || exit 1; sleep 5; done
        securityContext:
          readOnlyRootFilesystem: true
        volumeMounts:
          - name: data
            mountPath: $(folder)
    volumes:
      - name: data
        emptyDir: {}
walkthrough:
- symptom: The log names the path that the program cannot write.
  run: kubectl logs $(app)
  shows: Read-only
- fix: A volume stays writable, so mount an `emptyDir` at that directory.
- verify: The container keeps running.
  run: kubectl get pods
  shows: 1/1 Running 0
alternatives:
- description: An emptyDir volume can be kept in memory.
  answer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: $(app)}
    spec:
      containers:
      - name: app
        image: busybox:1.37
        command: ["sh", "-c", "while true; do echo 42 > $(folder)/$(app) || exit 1; sleep 5; done"]
        securityContext: {readOnlyRootFilesystem: true}
        volumeMounts: [{name: memory, mountPath: $(folder)}]
      volumes: [{name: memory, emptyDir: {medium: Memory}}]
- description: An emptyDir volume can have a size limit.
  answer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: $(app)}
    spec:
      containers:
      - name: app
        image: busybox:1.37
        command: ["sh", "-c", "while true; do echo 42 > $(folder)/$(app) || exit 1; sleep 5; done"]
        securityContext: {readOnlyRootFilesystem: true}
        volumeMounts: [{name: numbers, mountPath: $(folder)}]
      volumes: [{name: numbers, emptyDir: {sizeLimit: 10Mi}}]
wrong_answers:
- answer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: $(app)}
    spec:
      containers:
      - name: app
        image: busybox:1.37
        command: ["sh", "-c", "while true; do echo 42 > $(folder)/$(app) || exit 1; sleep 5; done"]
        volumeMounts: [{name: numbers, mountPath: $(folder)}]
      volumes: [{name: numbers, emptyDir: {}}]
  fails: read-only
  misconception: The security setting must be removed.
- answer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: $(app)}
    spec:
      containers:
      - name: app
        image: busybox:1.37
        command: ["sh", "-c", "while true; do echo 42 > $(folder)/$(app) || exit 1; sleep 5; done"]
        securityContext: {readOnlyRootFilesystem: true}
        volumeMounts: [{name: tmp, mountPath: /tmp}]
      volumes: [{name: tmp, emptyDir: {}}]
  fails: running
  misconception: A writable /tmp is sufficient for every program.
- answer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: $(app)}
    spec:
      containers:
      - name: app
        image: busybox:1.37
        command: ["sh", "-c", "while true; do echo 42 > $(folder)/$(app) || exit 1; sleep 5; done"]
        securityContext: {readOnlyRootFilesystem: true}
        volumeMounts: [{name: numbers, mountPath: $(folder)/$(app)}]
      volumes: [{name: numbers, emptyDir: {}}]
  fails: running
  misconception: The volume is mounted at the path of the file.
- answer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: $(app)}
    spec:
      containers:
      - name: app
        image: busybox:1.37
        command: ["sh", "-c", "while true; do echo 42 > $(folder)/$(app) || exit 1; sleep 5; done"]
        securityContext: {readOnlyRootFilesystem: true}
        volumeMounts: [{name: numbers, mountPath: $(folder), readOnly: true}]
      volumes: [{name: numbers, emptyDir: {}}]
  fails: running
  misconception: A volume is always writable.
- answer: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: $(app)
    spec:
      containers:
        - name: app
          image: busybox:1.37
          command:
            - sh
            - -c
            - while true; do echo 42 > $(folder)/$(app) || exit 1; sleep 5; done
          securityContext:
            readOnlyRootFilesystem: true
          volumeMounts:
            - name: numbers
              mountPath: $(folder)
      volumes:
        - name: numbers
          hostPath: {path: /tmp}
  fails: read-only
  misconception: A directory of the node is as safe as an emptyDir volume.
- answer: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: $(app)
    spec:
      containers:
        - name: app
          image: busybox:1.37
          command:
            - sh
            - -c
            - echo 42 > $(folder)/$(app); sleep 3600
          securityContext:
            readOnlyRootFilesystem: true
          volumeMounts:
            - name: numbers
              mountPath: $(folder)
      volumes:
        - name: numbers
          emptyDir: {}
  fails: running
  misconception: The program may be changed.
equivalent_mutants:
- mutation: drop spec.volumes[0].emptyDir
  reason: A volume without a source is an emptyDir.
