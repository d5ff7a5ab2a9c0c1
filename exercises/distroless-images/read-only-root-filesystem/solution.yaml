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
