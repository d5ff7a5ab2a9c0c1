title: Mount a tool from another image
kind: repair
minutes: 10
objectives:
- Use an image volume to add a program to a distroless container.
variables:
  app: [orders, prices, stock]
  tool: [ask, check, probe]
task: |
  Only the program `$(tool)` can determine whether the application `$(app)` is ready. The image `$(app):1` does not contain it, and
  you cannot rebuild that image. The image `tools:1` contains it as `/bin/$(tool)`.
starter: |
  apiVersion: v1
  kind: Pod
  metadata:
    name: $(app)
  spec:
    containers:
      - name: app
        image: $(app):1
        readinessProbe:
          exec:
            command:
              - $(tool)
opening:
- kubectl apply -f answer.yaml
- kubectl get pods
cluster:
  nodes: 1
  images:
    $(app):1:
      entrypoint: [/$(app)]
      files: {/$(app): ELF}
    tools:1:
      files: {/bin/$(tool): ELF}
  start_delays: false
parts:
- type: manifest
  kinds: [Pod]
rules:
  strict: true
  allow:
  - {rule: probes}
wait: 30s
goals:
- id: ready
  points: 8
  goal: The Pod `$(app)` is ready, and its readiness probe runs `$(tool)` from an image volume.
  field: spec.containers[0].readinessProbe
  explanation: The probe runs the tool from the image volume.
  feedback: A volume's files appear only where the container mounts it, each with the whole path that it has in the image. Read the Pod's events.
  expect:
  - condition: {kind: Pod, name: $(app), type: Ready, status: 'True'}
  - field: {kind: Pod, name: $(app), path: 'spec.containers[0].readinessProbe.exec.command[0]', matches: .*/$(tool)}
  - field: {kind: Pod, name: $(app), path: 'spec.volumes[0].image.reference', equals: 'tools:1'}
  hints:
  - An image volume mounts the files of another image into a container.
  - "The volume has the field `image`, with `reference: tools:1`."
  - If the volume is mounted at `/tools`, the program is `/tools/bin/$(tool)`. That directory is not in `PATH`.
- id: application-unchanged
  points: 2
  goal: The Pod still has the single container `app`, which runs the same command.
  field: spec.containers
  after: [ready]
  explanation: The application is unchanged.
  feedback: The Pod must have one container, which runs `/$(app)` without arguments.
  expect:
  - container:
      pod: $(app)
      container: app
      state: running
      argv: [/$(app)]
  - field: {kind: Pod, name: $(app), path: 'spec.containers[1]', absent: true}
  hints:
  - The volume needs no container of its own. Change only the volumes, the mounts and the probe.

solution: |
  apiVersion: v1
  kind: Pod
  metadata:
    name: $(app)
  spec:
    containers:
      - name: app
        image: $(app):1
        readinessProbe:
          exec:
            command:
              - /tools/bin/$(tool)
        volumeMounts:
          - name: tools
            mountPath: /tools
    volumes:
      - name: tools
        image:
          reference: tools:1
walkthrough:
- symptom: The probe's program is not in the image.
  run: kubectl describe pod $(app)
  shows: Readiness probe
- fix: Mount the other image as a volume. Its directory is not in `PATH`, so the probe needs the whole path.
- verify: The Pod is ready.
  run: kubectl get pods
  shows: 1/1 Running
alternatives:
- description: A subPath mounts only one directory of the image.
  answer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: $(app)}
    spec:
      containers:
      - name: app
        image: $(app):1
        readinessProbe: {exec: {command: [/opt/$(tool)]}}
        volumeMounts: [{name: tools, mountPath: /opt, subPath: bin}]
      volumes: [{name: tools, image: {reference: "tools:1", pullPolicy: IfNotPresent}}]
- description: The probe can run more often, and the mount can be marked as read-only.
  answer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: $(app)}
    spec:
      containers:
      - name: app
        image: $(app):1
        readinessProbe: {exec: {command: [/tools/bin/$(tool)]}, periodSeconds: 5}
        volumeMounts: [{name: tools, mountPath: /tools, readOnly: true}]
      volumes: [{name: tools, image: {reference: "tools:1"}}]
wrong_answers:
- answer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: $(app)}
    spec:
      containers:
      - name: app
        image: $(app):1
        readinessProbe: {exec: {command: [$(tool)]}}
        volumeMounts: [{name: tools, mountPath: /tools}]
      volumes: [{name: tools, image: {reference: "tools:1"}}]
  fails: ready
  misconception: A mounted program is found without its path.
- answer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: $(app)}
    spec:
      containers: [{name: app, image: "$(app):1"}]
  fails: ready
  misconception: Removing the probe is an acceptable fix.
- answer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: $(app)}
    spec:
      containers:
      - name: app
        image: $(app):1
        readinessProbe: {exec: {command: [/bin/$(tool)]}}
      - {name: tools, image: "tools:1", command: [/bin/$(tool)]}
  fails: ready
  misconception: The containers of a Pod share their files.
- answer: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: $(app)
    spec:
      containers:
        - name: app
          image: $(app):1
          args: [--help]
          readinessProbe:
            exec:
              command:
                - /tools/bin/$(tool)
          volumeMounts:
            - name: tools
              mountPath: /tools
      volumes:
        - name: tools
          image:
            reference: tools:1
  fails: application-unchanged
  misconception: The command of the application may be changed.
- answer: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: $(app)
    spec:
      containers:
        - name: app
          image: $(app):1
          readinessProbe:
            exec:
              command:
                - /tools/bin/$(tool)
          volumeMounts:
            - name: tools
              mountPath: /tools
      volumes:
        - name: tools
          image:
            reference: other:1
  fails: ready
  misconception: Any image provides the tool.
