title: Predict restarts and replacements
kind: predict
terminal: false
minutes: 10
objectives:
- Predict what a restart policy does when a container ends.
- Distinguish a Pod that a controller manages from a bare Pod.
variables:
  exits:
    shuffle:
    - policy: Always
      code: 0
      answer: restarted
      wrong: succeeded
      reason: Always restarts a container even after it succeeds.
    - policy: Always
      code: 1
      answer: restarted
      wrong: replaced
      reason: The kubelet restarts the container in the same Pod.
    - policy: OnFailure
      code: 0
      answer: succeeded
      wrong: restarted
      reason: OnFailure does not restart a container that succeeds.
    - policy: OnFailure
      code: 1
      answer: restarted
      wrong: failed
      reason: OnFailure restarts a container that fails.
    - policy: Never
      code: 0
      answer: succeeded
      wrong: failed
      reason: The container succeeded and is not restarted.
    - {policy: Never, code: 1, answer: failed, wrong: restarted, reason: The container failed and is not restarted.}
  lost:
    shuffle:
    - {label: web, answer: replaced, wrong: same, reason: The ReplicaSet creates a new Pod.}
    - {label: albums, answer: none, wrong: replaced, reason: No controller replaces a bare Pod.}
task: |
  A cluster has two nodes. These Pods run on `n1`, and `n2` has room for all of them:

  | Pod | Created by | Behavior |
  |---|---|---|
  | `import` | you, with `restartPolicy: $(exits.0.policy)` | The container ends with exit code $(exits.0.code) after one minute. |
  | `export` | you, with `restartPolicy: $(exits.1.policy)` | The container ends with exit code $(exits.1.code) after one minute. |
  | the Pod with the label `app=web` | a Deployment with one replica | The container keeps running. |
  | the Pod with the label `app=albums` | you | The container keeps running. |

  Each question starts from this state. Predict the result if nobody takes any further action.
cluster:
  nodes: [n1, {name: n2, unschedulable: true}]
  images: {import: {exits: {code: $(exits.0.code), after: 60s}}, export: {exits: {code: $(exits.1.code), after: 60s}}}
  start_delays: false
given:
- apiVersion: v1
  kind: Pod
  metadata: {name: import}
  spec: {containers: [{name: main, image: import}], restartPolicy: $(exits.0.policy)}
- apiVersion: v1
  kind: Pod
  metadata: {name: export}
  spec: {containers: [{name: main, image: export}], restartPolicy: $(exits.1.policy)}
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec:
    replicas: 1
    selector: {matchLabels: {app: web}}
    template: {metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: "nginx:1.27"}]}}
- apiVersion: v1
  kind: Pod
  metadata: {name: albums, labels: {app: albums}}
  spec: {containers: [{name: main, image: "nginx:1.27"}]}
setup:
- kubectl: uncordon n2
- run: 30s
parts:
- type: choice
wait: 0s
goals:
- id: import
  points: 2
  question: What is the state of `import` a few seconds after its container first ends?
  explanation: $(exits.0.reason)
  feedback: Compare the exit code with the restart policy.
  options:
    restarted:
      text: The same Pod is running, with one restart.
      do: [{run: 35s}]
      expect: [{container: {pod: import, container: main, state: running, restarts: 1}}]
    succeeded:
      text: The Pod has the phase Succeeded.
      do: [{run: 35s}]
      expect: [{field: {kind: Pod, name: import, path: status.phase, equals: Succeeded}}]
    failed:
      text: The Pod has the phase Failed.
      do: [{run: 35s}]
      expect: [{field: {kind: Pod, name: import, path: status.phase, equals: Failed}}]
    replaced:
      text: The Pod was deleted and replaced by a new one.
      misconception: A Pod is replaced when its container ends.
      do: [{run: 35s}]
      expect: [{absent: {kind: Pod, name: import}}]
  hints:
  - &hint-1 "First decide what was lost: a container, a Pod or a node."
  - &hint-2 The kubelet restarts containers according to the restart policy. `OnFailure` restarts only after an exit code other than 0.
- id: export
  points: 2
  question: What is the state of `export` a few seconds after its container first ends?
  explanation: $(exits.1.reason)
  feedback: Compare the exit code with the restart policy.
  options:
    restarted:
      text: The same Pod is running, with one restart.
      do: [{run: 35s}]
      expect: [{container: {pod: export, container: main, state: running, restarts: 1}}]
    succeeded:
      text: The Pod has the phase Succeeded.
      do: [{run: 35s}]
      expect: [{field: {kind: Pod, name: export, path: status.phase, equals: Succeeded}}]
    failed:
      text: The Pod has the phase Failed.
      do: [{run: 35s}]
      expect: [{field: {kind: Pod, name: export, path: status.phase, equals: Failed}}]
    replaced:
      text: The Pod was deleted and replaced by a new one.
      misconception: A Pod is replaced when its container ends.
      do: [{run: 35s}]
      expect: [{absent: {kind: Pod, name: export}}]
  hints:
  - *hint-1
  - *hint-2
- id: deleted
  points: 3
  question: You delete the Pod with the label `app=$(lost.0.label)`. What exists a minute later?
  explanation: $(lost.0.reason)
  feedback: Check whether a controller manages this Pod.
  options:
    replaced:
      text: A new Pod with that label.
      do: &delete [{kubectl: delete pods -l app=$(lost.0.label)}, {run: 1m}]
      expect:
      - count: {kind: Pod, selector: app=$(lost.0.label), equals: 1}
      - count:
          kind: Pod
          selector: app=$(lost.0.label)
          where: {metadata.creationTimestamp: "2026-01-01T00:00:00Z"}
          equals: 0
    same:
      text: The same Pod, with one restart.
      misconception: A deleted Pod is restarted.
      do: *delete
      expect:
      - count:
          kind: Pod
          selector: app=$(lost.0.label)
          where: {metadata.creationTimestamp: "2026-01-01T00:00:00Z"}
          equals: 1
    none:
      text: No Pod with that label.
      do: *delete
      expect: [{count: {kind: Pod, selector: app=$(lost.0.label), equals: 0}}]
  hints:
  - *hint-1
  - &hint-3 Only a controller, such as a ReplicaSet, creates a replacement Pod. A Pod never moves to another node.
- id: node-failure
  points: 3
  question: "`n1` fails permanently. What runs on `n2` with the label `app=$(lost.1.label)` an hour later?"
  explanation: $(lost.1.reason)
  feedback: Check whether a controller manages this Pod.
  options:
    replaced:
      text: A new Pod.
      do: &failure
      - patch:
          kind: Node
          name: n1
          subresource: status
          patch: {status: {conditions: [{type: Ready, status: Unknown, reason: NodeStatusUnknown}]}}
      - run: 1h
      expect:
      - count: {kind: Pod, selector: app=$(lost.1.label), where: {spec.nodeName: n2}, equals: 1}
      - count:
          kind: Pod
          selector: app=$(lost.1.label)
          where: {spec.nodeName: n2, metadata.creationTimestamp: "2026-01-01T00:00:00Z"}
          equals: 0
    same:
      text: The same Pod, which was moved.
      misconception: The scheduler moves Pods away from a failed node.
      do: *failure
      expect:
      - count:
          kind: Pod
          selector: app=$(lost.1.label)
          where: {spec.nodeName: n2, metadata.creationTimestamp: "2026-01-01T00:00:00Z"}
          equals: 1
    none:
      text: Nothing.
      do: *failure
      expect:
      - count: {kind: Pod, selector: app=$(lost.1.label), where: {spec.nodeName: n2}, equals: 0}
  hints:
  - *hint-1
  - *hint-3

solution: |
  import: $(exits.0.answer)
  export: $(exits.1.answer)
  deleted: $(lost.0.answer)
  node-failure: $(lost.1.answer)
no_alternatives_reason: Each question has one correct option.
wrong_answers:
- answer: |
    import: $(exits.0.wrong)
    export: $(exits.1.answer)
    deleted: $(lost.0.answer)
    node-failure: $(lost.1.answer)
  fails: import
  misconception: The restart policy and the exit code do not determine whether a container is restarted.
- answer: |
    import: $(exits.0.answer)
    export: $(exits.1.wrong)
    deleted: $(lost.0.answer)
    node-failure: $(lost.1.answer)
  fails: export
  misconception: The restart policy and the exit code do not determine whether a container is restarted.
- answer: |
    import: $(exits.0.answer)
    export: $(exits.1.answer)
    deleted: $(lost.0.wrong)
    node-failure: $(lost.1.answer)
  fails: deleted
  misconception: Bare Pods and managed Pods behave alike when they are deleted.
- answer: |
    import: $(exits.0.answer)
    export: $(exits.1.answer)
    deleted: $(lost.0.answer)
    node-failure: $(lost.1.wrong)
  fails: node-failure
  misconception: The scheduler moves or replaces every Pod of a failed node.
