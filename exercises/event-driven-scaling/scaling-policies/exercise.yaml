title: Limit the rate of scaling
type: exercise
minutes: 20
objectives:
- Write scaling policies and set the stabilization window of an HPA.
variables:
  q:
  - {app: shop, up: 3, one: 5, two: 8, most: 9, then: 8, last: 7}
  - {app: bank, up: 2, one: 4, two: 6, most: 7, then: 6, last: 5}
  - {app: port, up: 2, one: 4, two: 6, most: 8, then: 7, last: 6}
task: |
  An HPA scales the Deployment `$(q.app)` on the length of a queue. Every new Pod opens connections to a database that accepts them
  slowly, so the HPA's default `behavior` overloads the database.
starter: |
  apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  metadata:
    name: $(q.app)
  spec:
    scaleTargetRef:
      apiVersion: apps/v1
      kind: Deployment
      name: $(q.app)
    minReplicas: 2
    maxReplicas: $(q.most)
    metrics:
      - type: External
        external:
          metric:
            name: queue
          target:
            type: AverageValue
            averageValue: "10"
opening:
- kubectl apply -f answer.yaml
- kubectl get hpa,deployments
cluster:
  nodes: 2
  metrics:
  - {external: queue, value: 20}
  start_delays: false
given:
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: $(q.app)}
  spec:
    replicas: 2
    selector:
      matchLabels: {app: $(q.app)}
    template:
      metadata:
        labels: {app: $(q.app)}
      spec:
        containers:
        - {name: main, image: nginx}
parts:
- type: manifest
  kinds: [HorizontalPodAutoscaler]
  subject: objects
  then:
  - run: 1m
  - metric: {external: queue, value: 900}
rules:
  allow: [{kind: Deployment, name: $(q.app), fields: [spec.replicas]}]
wait: 55s
goals:
- id: scale-up
  points: 5
  goal: When the queue is long, the HPA adds $(q.up) Pods per minute, and no more.
  field: spec.behavior.scaleUp
  do:
  - check:
    - replicas: {kind: Deployment, name: $(q.app), equals: $(q.one)}
  - run: 1m
  explanation: The HPA adds $(q.up) Pods per minute.
  feedback: With a long queue, there must be $(q.one) Pods after one minute and $(q.two) after two.
  expect:
  - replicas: {kind: Deployment, name: $(q.app), equals: $(q.two)}
  hints:
  - "`spec.behavior` has separate rules for `scaleUp` and `scaleDown`."
  - "Under `scaleUp`, use one policy with `type: Pods`, `value: $(q.up)` and `periodSeconds: 60`."
- id: limits
  points: 2
  goal: The HPA keeps its minimum of 2, its maximum of $(q.most), and its metric with the target 10.
  after: [scale-up]
  field: spec.maxReplicas
  do:
  - run: 5m
  explanation: The minimum, the maximum and the target are unchanged.
  feedback: The HPA must keep its minimum of 2, its maximum of $(q.most) and its target of 10.
  expect:
  - replicas: {kind: Deployment, name: $(q.app), equals: $(q.most)}
  - count:
      kind: HorizontalPodAutoscaler
      where: {spec.minReplicas: 2, 'spec.metrics[0].external.target.averageValue': '10'}
      equals: 1
  hints:
  - Add only `behavior`, and keep the rest of the original file.
- id: scale-down
  points: 5
  goal: When the queue becomes short, the HPA removes one Pod per minute, starting immediately.
  after: [scale-up]
  field: spec.behavior.scaleDown
  do:
  - run: 6m
  - metric: {external: queue, value: 0}
  - run: 55s
  - check:
    - replicas: {kind: Deployment, name: $(q.app), equals: $(q.then)}
  - run: 1m
  explanation: The HPA removes one Pod per minute.
  feedback: Scaling down has its own policies, and by default waits for a stabilization window of five minutes.
  expect:
  - replicas: {kind: Deployment, name: $(q.app), equals: $(q.last)}
  hints:
  - A policy limits the change within `periodSeconds`. Scaling down also has a stabilization window.
  - "Use policies with `type: Pods` and `periodSeconds: 60`, and `stabilizationWindowSeconds: 0` for scaling down."

solution: |
  apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  metadata:
    name: $(q.app)
  spec:
    scaleTargetRef:
      apiVersion: apps/v1
      kind: Deployment
      name: $(q.app)
    minReplicas: 2
    maxReplicas: $(q.most)
    metrics:
      - type: External
        external:
          metric:
            name: queue
          target:
            type: AverageValue
            averageValue: "10"
    behavior:
      scaleUp:
        policies:
          - type: Pods
            value: $(q.up)
            periodSeconds: 60
      scaleDown:
        stabilizationWindowSeconds: 0
        policies:
          - type: Pods
            value: 1
            periodSeconds: 60
walkthrough:
- fix: Each policy limits the change within 60 seconds. Without a stabilization window, scaling down starts at once.
- verify: The HPA has one policy for each direction.
  run: kubectl describe hpa
  shows: "Type: Pods"
alternatives:
- description: With selectPolicy Min, the stricter of two policies applies.
  answer: |
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata: {name: $(q.app)}
    spec:
      scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: $(q.app)}
      minReplicas: 2
      maxReplicas: $(q.most)
      metrics: [{type: External, external: {metric: {name: queue}, target: {type: AverageValue, averageValue: "10"}}}]
      behavior:
        scaleUp:
          selectPolicy: Min
          policies: [{type: Pods, value: $(q.up), periodSeconds: 60}, {type: Percent, value: 900, periodSeconds: 60}]
        scaleDown: {stabilizationWindowSeconds: 0, policies: [{type: Pods, value: 1, periodSeconds: 60}]}
- description: The default window for scaling up can be written out.
  answer: |
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata: {name: $(q.app)}
    spec:
      scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: $(q.app)}
      minReplicas: 2
      maxReplicas: $(q.most)
      metrics: [{type: External, external: {metric: {name: queue}, target: {type: AverageValue, averageValue: "10"}}}]
      behavior:
        scaleUp: {stabilizationWindowSeconds: 0, policies: [{type: Pods, value: $(q.up), periodSeconds: 60}]}
        scaleDown: {stabilizationWindowSeconds: 0, policies: [{type: Pods, value: 1, periodSeconds: 60}]}
wrong_answers:
- answer: |
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata: {name: $(q.app)}
    spec:
      scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: $(q.app)}
      minReplicas: 2
      maxReplicas: $(q.most)
      metrics: [{type: External, external: {metric: {name: queue}, target: {type: AverageValue, averageValue: "10"}}}]
      behavior:
        scaleUp: {policies: [{type: Pods, value: $(q.up), periodSeconds: 60}]}
        scaleDown: {policies: [{type: Pods, value: 1, periodSeconds: 60}]}
  fails: scale-down
  misconception: A policy replaces the stabilization window.
- answer: |
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata: {name: $(q.app)}
    spec:
      scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: $(q.app)}
      minReplicas: 2
      maxReplicas: $(q.most)
      metrics: [{type: External, external: {metric: {name: queue}, target: {type: AverageValue, averageValue: "10"}}}]
      behavior:
        scaleUp: {policies: [{type: Pods, value: $(q.up), periodSeconds: 60}]}
        scaleDown: {stabilizationWindowSeconds: 50, policies: [{type: Pods, value: 1, periodSeconds: 60}]}
  fails: scale-down
  timing_dependent: true
  misconception: A window of less than a minute causes no delay.
- answer: |
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata: {name: $(q.app)}
    spec:
      scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: $(q.app)}
      minReplicas: 2
      maxReplicas: $(q.most)
      metrics: [{type: External, external: {metric: {name: queue}, target: {type: AverageValue, averageValue: "10"}}}]
      behavior:
        scaleUp: {policies: [{type: Pods, value: $(q.up), periodSeconds: 15}]}
        scaleDown: {stabilizationWindowSeconds: 0, policies: [{type: Pods, value: 1, periodSeconds: 60}]}
  fails: scale-up
  misconception: periodSeconds is the interval at which the HPA runs.
- answer: |
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata: {name: $(q.app)}
    spec:
      scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: $(q.app)}
      minReplicas: 2
      maxReplicas: $(q.most)
      metrics: [{type: External, external: {metric: {name: queue}, target: {type: AverageValue, averageValue: "10"}}}]
      behavior:
        scaleUp: {policies: [{type: Pods, value: $(q.up), periodSeconds: 60}, {type: Percent, value: 100, periodSeconds: 15}]}
        scaleDown: {stabilizationWindowSeconds: 0, policies: [{type: Pods, value: 1, periodSeconds: 60}]}
  fails: scale-up
  misconception: The stricter of two policies applies by default.
- answer: |
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata:
      name: $(q.app)
    spec:
      scaleTargetRef:
        apiVersion: apps/v1
        kind: Deployment
        name: $(q.app)
      minReplicas: 1
      maxReplicas: $(q.most)
      metrics:
        - type: External
          external:
            metric:
              name: queue
            target:
              type: AverageValue
              averageValue: "10"
      behavior:
        scaleUp:
          policies:
            - type: Pods
              value: $(q.up)
              periodSeconds: 60
        scaleDown:
          stabilizationWindowSeconds: 0
          policies:
            - type: Pods
              value: 1
              periodSeconds: 60
  fails: limits
  misconception: The minimum does not matter when policies are set.
equivalent_mutants:
- mutation: set metadata.name to *
  reason: The HPA can have any name.
- mutation: set spec.scaleTargetRef.apiVersion to *
  reason: The API group identifies the Deployment in any version.
- mutation: set spec.behavior.scaleUp.policies[0].periodSeconds to *
  reason: The HPA runs every 15 seconds, so one second makes no difference.
- mutation: set spec.behavior.scaleDown.stabilizationWindowSeconds to *
  reason: A window of one second causes no delay.
- mutation: set spec.behavior.scaleDown.policies[0].periodSeconds to *
  reason: The HPA runs every 15 seconds, so one second makes no difference.
