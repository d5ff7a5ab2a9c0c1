title: Calculate the decisions of an HPA
kind: predict
terminal: false
minutes: 10
objectives:
- Apply the formula and the tolerance of the HPA.
- Account for the rate limit and the stabilization window.
variables:
  app: [thumbs, orders, albums]
  small:
  - {messages: 86, right: four, wrong: five}
  - {messages: 87, right: four, wrong: five}
  - {messages: 92, right: five, wrong: four}
  - {messages: 104, right: six, wrong: five}
  jump:
  - {messages: 115, right: six, wrong: eight}
  - {messages: 135, right: seven, wrong: eight}
  - {messages: 200, right: eight, wrong: ten}
  - {messages: 240, right: eight, wrong: twelve}
  high:
  - {messages: 180, right: nine, wrong: twelve}
  - {messages: 200, right: ten, wrong: twelve}
  - {messages: 205, right: eleven, wrong: ten}
  - {messages: 300, right: twelve, wrong: fifteen}
  low:
  - {messages: 40, minutes: 2, right: four, wrong: two}
  - {messages: 0, minutes: 3, right: four, wrong: one}
  - {messages: 40, minutes: 7, right: two, wrong: four}
  - {messages: 0, minutes: 8, right: one, wrong: zero}
task: |
  An HPA scales the Deployment `$(app)` on the length of a queue. It has no `behavior` field.

  ```yaml
  spec:
    minReplicas: 1
    maxReplicas: 12
    metrics:
      - type: External
        external:
          metric:
            name: queue
          target:
            type: AverageValue
            averageValue: "20"
  ```

  For ten minutes, the queue has held 80 messages, and 4 Pods have been running. Every question starts from this state.
cluster:
  nodes: 3
  metrics:
  - {external: queue, value: 80}
  start_delays: false
given:
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: $(app)}
  spec:
    replicas: 4
    selector:
      matchLabels: {app: $(app)}
    template:
      metadata:
        labels: {app: $(app)}
      spec:
        containers:
        - {name: main, image: nginx}
- apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  metadata: {name: $(app)}
  spec:
    scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: $(app)}
    minReplicas: 1
    maxReplicas: 12
    metrics:
    - type: External
      external:
        metric: {name: queue}
        target: {type: AverageValue, averageValue: '20'}
setup:
- run: 10m
parts:
- type: choice
wait: 0s
goals:
- id: small-change
  points: 2
  question: The queue grows to $(small.messages) messages and stays there. How many Pods run two minutes later?
  explanation: The HPA ignores a deviation of up to 10%. Beyond that, it divides the queue length by the target and rounds up.
  feedback: Compare the messages per Pod with the target. Is the difference more than 10%?
  options:
    four:
      text: 4 Pods
      do: &steps-1
      - metric: {external: queue, value: $(small.messages)}
      - run: 2m
      expect:
      - replicas: {kind: Deployment, name: $(app), equals: 4}
    five:
      text: 5 Pods
      do: *steps-1
      expect:
      - replicas: {kind: Deployment, name: $(app), equals: 5}
    six:
      text: 6 Pods
      do: *steps-1
      expect:
      - replicas: {kind: Deployment, name: $(app), equals: 6}
  hints: &hints
  - First calculate the desired replicas. Then check what the HPA may do at that time.
  - With AverageValue, divide the queue length by the target and round up. Within 10% of the target, nothing changes.
  - One step up can at most double the replicas. Scaling down uses the highest recommendation of the last 300 seconds.
- id: first-step
  points: 2
  question: The queue grows to $(jump.messages) messages. How many Pods run after the next decision of the HPA, 15 seconds later?
  explanation: The HPA moves toward the result of the formula, but it can at most double the replicas in one step.
  feedback: Calculate the desired replicas, and then apply the rate limit.
  options:
    six:
      text: 6 Pods
      do: &steps-2
      - metric: {external: queue, value: $(jump.messages)}
      - run: 15s
      expect:
      - replicas: {kind: Deployment, name: $(app), equals: 6}
    seven:
      text: 7 Pods
      do: *steps-2
      expect:
      - replicas: {kind: Deployment, name: $(app), equals: 7}
    eight:
      text: 8 Pods
      do: *steps-2
      expect:
      - replicas: {kind: Deployment, name: $(app), equals: 8}
    ten:
      text: 10 Pods
      do: *steps-2
      expect:
      - replicas: {kind: Deployment, name: $(app), equals: 10}
    twelve:
      text: 12 Pods
      do: *steps-2
      expect:
      - replicas: {kind: Deployment, name: $(app), equals: 12}
  hints: *hints
- id: final-count
  points: 2
  question: The queue grows to $(high.messages) messages and stays there. How many Pods run two minutes later?
  explanation: The result is the queue length divided by the target, rounded up and limited by `maxReplicas`.
  feedback: The target applies to each Pod. Remember the rounding and `maxReplicas`.
  options:
    nine:
      text: 9 Pods
      do: &steps-3
      - metric: {external: queue, value: $(high.messages)}
      - run: 2m
      expect:
      - replicas: {kind: Deployment, name: $(app), equals: 9}
    ten:
      text: 10 Pods
      do: *steps-3
      expect:
      - replicas: {kind: Deployment, name: $(app), equals: 10}
    eleven:
      text: 11 Pods
      do: *steps-3
      expect:
      - replicas: {kind: Deployment, name: $(app), equals: 11}
    twelve:
      text: 12 Pods
      do: *steps-3
      expect:
      - replicas: {kind: Deployment, name: $(app), equals: 12}
    fifteen:
      text: 15 Pods
      do: *steps-3
      expect:
      - replicas: {kind: Deployment, name: $(app), equals: 15}
  hints: *hints
- id: scale-down
  points: 2
  question: The queue shrinks to $(low.messages) messages. How many Pods run $(low.minutes) minutes later?
  explanation: The HPA uses its highest recommendation of the last five minutes, and never goes below `minReplicas`.
  feedback: Has the stabilization window passed? What is the lowest permitted count?
  options:
    zero:
      text: 0 Pods
      do: &steps-4
      - metric: {external: queue, value: $(low.messages)}
      - run: $(low.minutes)m
      expect:
      - replicas: {kind: Deployment, name: $(app), equals: 0}
    one:
      text: 1 Pod
      do: *steps-4
      expect:
      - replicas: {kind: Deployment, name: $(app), equals: 1}
    two:
      text: 2 Pods
      do: *steps-4
      expect:
      - replicas: {kind: Deployment, name: $(app), equals: 2}
    four:
      text: 4 Pods
      do: *steps-4
      expect:
      - replicas: {kind: Deployment, name: $(app), equals: 4}
  hints: *hints

solution: |
  small-change: $(small.right)
  first-step: $(jump.right)
  final-count: $(high.right)
  scale-down: $(low.right)
no_alternatives_reason: Each question has one correct option.
wrong_answers:
- answer: |
    small-change: $(small.wrong)
    first-step: $(jump.right)
    final-count: $(high.right)
    scale-down: $(low.right)
  fails: small-change
  misconception: The tolerance or the rounding was not taken into account.
- answer: |
    small-change: $(small.right)
    first-step: $(jump.wrong)
    final-count: $(high.right)
    scale-down: $(low.right)
  fails: first-step
  misconception: One step either always doubles the replicas or has no limit.
- answer: |
    small-change: $(small.right)
    first-step: $(jump.right)
    final-count: $(high.wrong)
    scale-down: $(low.right)
  fails: final-count
  misconception: The final count is not derived from the formula and the maximum.
- answer: |
    small-change: $(small.right)
    first-step: $(jump.right)
    final-count: $(high.right)
    scale-down: $(low.wrong)
  fails: scale-down
  misconception: The stabilization window or the minimum was not taken into account.
