title: Make annotation values strings
type: exercise
minutes: 10
objectives:
- Recognize values that YAML does not read as strings.
- Quote values without changing them.
variables:
  name: [probe, meter, gauge]
  port: {integer: [8000, 9999]}
  version: ["1.0", "2.10", "3.20"]
task: |
  The API server rejects the ConfigMap `$(name)` in the editor, because some of its annotation values are not strings.
starter: |
  apiVersion: v1
  kind: ConfigMap
  metadata:
    name: $(name)
    annotations:
      example.com/scrape: true
      example.com/port: $(port)
      example.com/version: $(version)
      example.com/enabled: y
      example.com/hosts:
        - a
        - b
      example.com/checked-at: 2026-01-01T12:30:00Z
opening:
- kubectl apply -f answer.yaml
panels: []
cluster: {nodes: 0, start_delays: false}
parts:
- type: manifest
  kinds: [ConfigMap]
wait: 0s
goals:
- id: booleans
  points: 4
  goal: The ConfigMap exists, with `example.com/scrape` set to `true` and `example.com/enabled` set to `y`.
  field: metadata.annotations
  explanation: "`true` and `y` are stored as strings."
  feedback: YAML reads an unquoted `true` or `y` as a Boolean, and an annotation must be a string.
  expect:
  - field: {kind: ConfigMap, name: $(name), path: "metadata.annotations['example.com/scrape']", equals: "true"}
  - field: {kind: ConfigMap, name: $(name), path: "metadata.annotations['example.com/enabled']", equals: "y"}
  hints:
  - The error reports only one value at a time. Correct it, and check again.
  - kubectl reads `y`, `yes`, `no`, `on` and `off` as Booleans, like `true` and `false`.
  - Write `"true"`, `"$(port)"`, `"$(version)"`, `"y"` and `"a,b"`, each with its quotes.
- id: numbers
  points: 3
  goal: "`example.com/port` is `$(port)`, and `example.com/version` is exactly `$(version)`."
  field: metadata.annotations
  explanation: The port and the version are stored exactly as written.
  feedback: YAML reads unquoted digits as a number, which loses a trailing zero.
  expect:
  - field: {kind: ConfigMap, name: $(name), path: "metadata.annotations['example.com/port']", matches: ^$(port)$}
  - field: {kind: ConfigMap, name: $(name), path: "metadata.annotations['example.com/version']", equals: $(version)}
  hints:
  - Without quotes, YAML reads both values as numbers.
  - Write `"$(port)"` and `"$(version)"`.
- id: list-and-timestamp
  points: 3
  goal: "`example.com/hosts` is `a,b`, and `example.com/checked-at` is `2026-01-01T12:30:00Z`."
  field: metadata.annotations
  explanation: The hosts are one string, and the timestamp is unchanged.
  feedback: An annotation is one string, and never a list.
  expect:
  - field: {kind: ConfigMap, name: $(name), path: "metadata.annotations['example.com/hosts']", equals: "a,b"}
  - field:
      kind: ConfigMap
      name: $(name)
      path: metadata.annotations['example.com/checked-at']
      equals: "2026-01-01T12:30:00Z"
  hints:
  - An annotation cannot hold a list.
  - Write the hosts as the one string `"a,b"`.

solution: |
  apiVersion: v1
  kind: ConfigMap
  metadata:
    name: $(name)
    annotations:
      example.com/scrape: "true"
      example.com/port: "$(port)"
      example.com/version: "$(version)"
      example.com/enabled: "y"
      example.com/hosts: a,b
      example.com/checked-at: 2026-01-01T12:30:00Z
walkthrough:
- symptom: YAML reads several of the values as Booleans, numbers or a list. The error reports only one.
  run: kubectl apply -f answer.yaml
  shows: cannot unmarshal
- fix: Quotes make a value a string. The list must become one string too.
- verify: Every value is stored as it was written.
  run: kubectl describe configmap $(name)
  shows: example.com/
alternatives:
- description: Single quotes also work.
  answer: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: $(name)
      annotations: {example.com/scrape: 'true', example.com/port: '$(port)', example.com/version: '$(version)', example.com/enabled: 'y', example.com/hosts: 'a,b', example.com/checked-at: '2026-01-01T12:30:00Z'}
- description: Block scalars and the !!str tag also produce strings.
  answer: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: $(name)
      annotations:
        example.com/scrape: |-
          true
        example.com/port: !!str $(port)
        example.com/version: "$(version)"
        example.com/enabled: "y"
        example.com/hosts: >-
          a,b
        example.com/checked-at: "2026-01-01T12:30:00Z"
wrong_answers:
- answer: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: $(name)
      annotations: {example.com/scrape: "true", example.com/port: "$(port)", example.com/version: "$(version)", example.com/enabled: y, example.com/hosts: "a,b", example.com/checked-at: 2026-01-01T12:30:00Z}
  fails: rejected
  misconception: A single letter is always a string.
- answer: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: $(name)
      annotations: {example.com/scrape: "true", example.com/port: "$(port)", example.com/version: $(version), example.com/enabled: "y", example.com/hosts: "a,b", example.com/checked-at: 2026-01-01T12:30:00Z}
  fails: rejected
  misconception: YAML reads a version number as a string.
- answer: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: $(name)
      annotations: {example.com/scrape: "yes", example.com/port: "$(port)", example.com/version: "$(version)", example.com/enabled: "true", example.com/hosts: "a,b", example.com/checked-at: 2026-01-01T12:30:00Z}
  fails: booleans
  misconception: Values with the same meaning are interchangeable.
- answer: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: $(name)
      annotations: {example.com/scrape: "true", example.com/port: "$(port)", example.com/version: "v$(version)", example.com/enabled: "y", example.com/hosts: "a,b", example.com/checked-at: 2026-01-01T12:30:00Z}
  fails: numbers
  misconception: Adding a letter does not change a value for the tool that reads it.
- answer: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: $(name)
      annotations: {example.com/scrape: "true", example.com/port: "$(port)", example.com/version: "$(version)", example.com/enabled: "y", example.com/hosts: "[a, b]", example.com/checked-at: 2026-01-01T12:30:00Z}
  fails: list-and-timestamp
  misconception: Quotes convert a list to comma-separated values.
