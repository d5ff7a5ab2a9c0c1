title: Print every calendar, a few at a time
type: practice
task: Six orders for calendars wait in the queue `calendars`. The printer can handle four at a time. Complete the ScaledJob, which was copied from the one for books, and apply it.
addons: [keda]
cluster:
  nodes: 2
  metrics: [{kind: ScaledJob, name: calendars, trigger: 0, value: 6}]
files:
  calendars.yaml: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledJob
    metadata:
      name: calendars
    spec:
      jobTargetRef:  # the spec of each Job
        template:
          spec:
            restartPolicy: Never
            containers:
              - name: render
                image: busybox:1.37
                command:  # a placeholder for two hours of work
                  - sleep
                  - "7200"
      triggers:
        - type: rabbitmq
          metadata:
            host: amqp://guest:guest@rabbitmq.default:5672/
            queueName: books
            mode: QueueLength
            value: "10"
goals:
- goal: The ScaledJob `calendars` reads the queue `calendars`, and asks for one Job for each message.
  feedback: The trigger's `value` is the number of messages for each Job, and `queueName` says which queue it counts.
  expect:
  - field: {kind: ScaledJob, name: calendars, path: "spec.triggers[0].metadata.queueName", equals: calendars}
  - field: {kind: ScaledJob, name: calendars, path: "spec.triggers[0].metadata.value", equals: "1"}
  hints:
  - "`value` is the number of messages for each Job."
  - 'Set `queueName: calendars` and `value: "1"`.'
- goal: Exactly four Jobs run.
  after: [1]
  feedback: >-
    KEDA starts Jobs up to the maximum of the ScaledJob, and a lower maximum does not stop those that already run. Count them with `kubectl get
    jobs`.
  expect: [{count: {kind: Job, where: {status.active: 1}, equals: 4}}]
  hints:
  - A ScaledJob has the same field for its maximum as a ScaledObject.
  - "Add `maxReplicaCount: 4` to `spec`."
solution:
  files:
    calendars.yaml: |
      apiVersion: keda.sh/v1alpha1
      kind: ScaledJob
      metadata:
        name: calendars
      spec:
        jobTargetRef:  # the spec of each Job
          template:
            spec:
              restartPolicy: Never
              containers:
                - name: render
                  image: busybox:1.37
                  command:  # a placeholder for two hours of work
                    - sleep
                    - "7200"
        maxReplicaCount: 4
        triggers:
          - type: rabbitmq
            metadata:
              host: amqp://guest:guest@rabbitmq.default:5672/
              queueName: calendars
              mode: QueueLength
              value: "1"
  run: kubectl apply -f calendars.yaml
walkthrough:
- fix: "`value` is the number of messages for each Job, and `maxReplicaCount` limits the Jobs at a time."
- verify: Four Jobs run.
  run: kubectl get jobs
  shows: Running
