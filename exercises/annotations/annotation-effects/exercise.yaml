title: Predict the effects of annotations
type: exercise
terminal: false
minutes: 10
objectives:
- Predict what an annotation does from its key, its value and its location.
variables:
  changes:
    shuffle:
    - {command: annotate deployment web kubectl.kubernetes.io/restartedAt=today, answer: kept, wrong: replaced}
    - {command: annotate deployment web kubernetes.io/change-cause=upgrade, answer: kept, wrong: replaced}
    - {command: annotate pods -l app=web shop.example/build=7, answer: kept, wrong: replaced}
    - command: patch deployment web -p '{"spec":{"template":{"metadata":{"annotations":{"shop.example/build":"7"}}}}}'
      answer: replaced
      wrong: kept
    - command: patch deployment web -p '{"spec":{"template":{"metadata":{"annotations":{"kubectl.kubernetes.io/restartedAt":"today"}}}}}'
      answer: replaced
      wrong: kept
    - {command: rollout restart deployment web, answer: replaced, wrong: kept}
  default:
  - {value: "true", answer: blue, wrong: none}
  - {value: "True", answer: none, wrong: blue}
  - {value: "yes", answer: none, wrong: blue}
  key:
  - name: kubernetes.io/change-cuase
    answer: stored
    wrong: rejected
    reason: The syntax is valid, and unknown keys are accepted even with a reserved prefix.
  - name: release_notes
    answer: stored
    wrong: rejected
    reason: The prefix is optional, and a name may contain underscores.
  - {name: example.com/shop/release, answer: rejected, wrong: stored, reason: A key may contain only one slash.}
  - {name: example.com/_release, answer: rejected, wrong: stored, reason: A name must begin with a letter or digit.}
  place:
  - text: both Pods with `kubectl annotate pods`
    command: annotate pods -l app=web shop.example/checked=today
    answer: none
    wrong: both
  - text: the Deployment with `kubectl annotate deployment`
    command: annotate deployment web shop.example/checked=today
    answer: none
    wrong: both
  - text: the Deployment's Pod template
    command: patch deployment web -p '{"spec":{"template":{"metadata":{"annotations":{"shop.example/checked":"today"}}}}}'
    answer: both
    wrong: none
task: |
  Mira wants to tidy up the shop's annotations during opening hours, and asks you what each of her changes would do. The Deployment `web`
  runs two replicas, and every question starts from this state.
stage: front-page
cluster: {nodes: 2}
parts:
- type: choice
wait: 0s
goals:
- id: first-change
  points: 2
  question: What happens to the Pods after `kubectl $(changes.0.command)`?
  explanation: Only a change to the Pod template starts a rollout.
  feedback: Check whether this command changes the Pod template.
  options:
    kept:
      text: They keep running.
      do: &first-change [{kubectl: $(changes.0.command)}, {run: 1m}]
      expect: [{count: {kind: ReplicaSet, equals: 1}}]
    replaced:
      text: They are replaced.
      do: *first-change
      expect: [{count: {kind: ReplicaSet, equals: 2}}]
  hints:
  - &hint-1 For each annotation, ask which program reads this key, on which object, and which value it expects.
  - &hint-2 A Deployment starts a rollout when its Pod template changes, and creates Pods only from that template.
- id: second-change
  points: 2
  question: What happens to the Pods after `kubectl $(changes.1.command)`?
  explanation: Only a change to the Pod template starts a rollout.
  feedback: Check whether this command changes the Pod template.
  options:
    kept:
      text: They keep running.
      do: &second-change [{kubectl: $(changes.1.command)}, {run: 1m}]
      expect: [{count: {kind: ReplicaSet, equals: 1}}]
    replaced:
      text: They are replaced.
      do: *second-change
      expect: [{count: {kind: ReplicaSet, equals: 2}}]
  hints:
  - *hint-1
  - *hint-2
- id: default-class
  points: 2
  question: 'The IngressClass `blue` has the annotation `ingressclass.kubernetes.io/is-default-class: "$(default.value)"`. Which class does a new Ingress get if it names none?'
  explanation: Only the exact string `true` makes a class the default.
  feedback: Check which value the API server expects for this key.
  options:
    blue:
      text: The class `blue`.
      do: &ingress
      - create:
          apiVersion: networking.k8s.io/v1
          kind: IngressClass
          metadata: {name: blue, annotations: {ingressclass.kubernetes.io/is-default-class: $(default.value)}}
          spec: {controller: example.com/blue}
      - create:
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata: {name: shop}
          spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}
      expect: [{field: {kind: Ingress, name: shop, path: spec.ingressClassName, equals: blue}}]
    none:
      text: No class.
      do: *ingress
      expect: [{field: {kind: Ingress, name: shop, path: spec.ingressClassName, absent: true}}]
  hints:
  - *hint-1
  - &hint-3 The API server checks the syntax of a key, but not whether the key is known. A default class needs exactly the value `true`.
- id: key
  points: 2
  question: What is the result of `kubectl annotate deployment web $(key.name)=2`?
  explanation: $(key.reason)
  feedback: The API server checks only the syntax of a key.
  options:
    stored:
      text: The annotation is stored.
      do: &annotate [{kubectl: {command: annotate deployment web $(key.name)=2, may_fail: true}}]
      expect: [{output: {exit: 0}}]
    rejected:
      text: The key is rejected.
      do: *annotate
      expect: [{output: {exit: 1}}]
  hints:
  - *hint-1
  - *hint-3
- id: new-pods
  points: 2
  question: You add an annotation to $(place.text), and later delete all Pods. How many of the new Pods have it?
  explanation: New Pods get their annotations only from the Pod template.
  feedback: Check where a new Pod gets its annotations.
  options:
    none:
      text: None.
      do: &replace [{kubectl: $(place.command)}, {run: 1m}, {kubectl: delete pods --all}, {run: 1m}]
      expect:
      - count: {kind: Pod, where: {"metadata.annotations['shop.example/checked']": today}, equals: 0}
    both:
      text: Both.
      do: *replace
      expect:
      - count: {kind: Pod, where: {"metadata.annotations['shop.example/checked']": today}, equals: 2}
  hints:
  - *hint-1
  - *hint-2

solution: |
  first-change: $(changes.0.answer)
  second-change: $(changes.1.answer)
  default-class: $(default.answer)
  key: $(key.answer)
  new-pods: $(place.answer)
no_alternatives_reason: Each question has one correct option.
wrong_answers:
- answer: |
    first-change: $(changes.0.wrong)
    second-change: $(changes.1.answer)
    default-class: $(default.answer)
    key: $(key.answer)
    new-pods: $(place.answer)
  fails: first-change
  misconception: An annotation's key, not its location, determines whether it starts a rollout.
- answer: |
    first-change: $(changes.0.answer)
    second-change: $(changes.1.wrong)
    default-class: $(default.answer)
    key: $(key.answer)
    new-pods: $(place.answer)
  fails: second-change
  misconception: An annotation's key, not its location, determines whether it starts a rollout.
- answer: |
    first-change: $(changes.0.answer)
    second-change: $(changes.1.answer)
    default-class: $(default.wrong)
    key: $(key.answer)
    new-pods: $(place.answer)
  fails: default-class
  misconception: The exact spelling of a value does not determine its effect.
- answer: |
    first-change: $(changes.0.answer)
    second-change: $(changes.1.answer)
    default-class: $(default.answer)
    key: $(key.wrong)
    new-pods: $(place.answer)
  fails: key
  misconception: The API server checks the meaning of a key instead of its syntax.
- answer: |
    first-change: $(changes.0.answer)
    second-change: $(changes.1.answer)
    default-class: $(default.answer)
    key: $(key.answer)
    new-pods: $(place.wrong)
  fails: new-pods
  misconception: New Pods get their annotations from somewhere other than the Pod template.
