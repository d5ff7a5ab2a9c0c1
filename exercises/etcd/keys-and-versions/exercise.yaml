title: Find objects in etcd
kind: predict
terminal: false
minutes: 10
objectives:
- Derive an object's key in etcd.
- Count the version of a key.
variables:
  app: [shop, forum, archive]
  word: [tulip-42, maple-17, cedar-93]
  object:
  - {kind: Service, plural: services, right: specs, wrong: plain}
  - {kind: ServiceAccount, plural: serviceaccounts, right: plain, wrong: specs}
  - {kind: ConfigMap, plural: configmaps, right: plain, wrong: namespace}
  labels:
  - values: [web, web, web]
    right: two
    wrong: four
  - values: [web, web, api]
    right: three
    wrong: four
  - values: [web, api, api]
    right: three
    wrong: four
  - values: [web, api, web]
    right: four
    wrong: three
task: |
  The namespace `default` contains a Service, a ServiceAccount, a ConfigMap and a Secret, which are all named `$(app)`. The Secret holds
  the password `$(word)`. The cluster does not use encryption at rest. After the ConfigMap was created, somebody ran these commands:

  ```sh
  kubectl label configmap $(app) tier=$(labels.values.0) --overwrite
  kubectl label configmap $(app) tier=$(labels.values.1) --overwrite
  kubectl label configmap $(app) tier=$(labels.values.2) --overwrite
  ```
cluster:
  components: [etcd, kube-apiserver]
  start_delays: false
given:
- apiVersion: v1
  kind: Service
  metadata: {name: $(app)}
  spec:
    ports:
    - {port: 80}
- apiVersion: v1
  kind: Secret
  metadata: {name: $(app)}
  stringData: {password: $(word)}
- apiVersion: v1
  kind: ConfigMap
  metadata: {name: $(app)}
- apiVersion: v1
  kind: ServiceAccount
  metadata: {name: $(app)}
setup:
- kubectl: label configmap $(app) tier=$(labels.values.0) --overwrite
- kubectl: label configmap $(app) tier=$(labels.values.1) --overwrite
- kubectl: label configmap $(app) tier=$(labels.values.2) --overwrite
parts:
- type: choice
wait: 0s
goals:
- id: key
  points: 2
  question: Which key holds the $(object.kind)?
  explanation: Most keys have the form `/registry/RESOURCE/NAMESPACE/NAME`. Services are under `services/specs`.
  feedback: Recall the usual form of a key, and its exceptions.
  options:
    plain:
      text: '`/registry/$(object.plural)/default/$(app)`'
      expect:
      - etcd.key: {key: /registry/$(object.plural)/default/$(app), exists: true}
    specs:
      text: '`/registry/$(object.plural)/specs/default/$(app)`'
      expect:
      - etcd.key: {key: /registry/$(object.plural)/specs/default/$(app), exists: true}
    namespace:
      text: '`/registry/default/$(object.plural)/$(app)`'
      expect:
      - etcd.key: {key: /registry/default/$(object.plural)/$(app), exists: true}
  hints:
  - "`etcdctl get /registry --prefix --keys-only` lists all keys."
- id: version
  points: 2
  question: What is the version of the ConfigMap's key?
  explanation: The version counts the creation and each write that changed the object.
  feedback: Count the creation, and only the commands that changed something.
  options:
    two:
      text: '2'
      expect:
      - etcd.key: {key: /registry/configmaps/default/$(app), version: 2}
    three:
      text: '3'
      expect:
      - etcd.key: {key: /registry/configmaps/default/$(app), version: 3}
    four:
      text: '4'
      expect:
      - etcd.key: {key: /registry/configmaps/default/$(app), version: 4}
  hints:
  - &hint-1 The version of a key counts its writes since it was created.
  - The API server does not write an object if a request changes nothing.
- id: recreated
  points: 2
  question: The ConfigMap is deleted and created again. What is the version of its key then?
  explanation: A deleted key starts again at version 1.
  feedback: Does a key keep its version after it is deleted?
  options:
    one:
      text: '1'
      do: &steps-1
      - kubectl: delete configmap $(app)
      - kubectl: create configmap $(app)
      expect:
      - etcd.key: {key: /registry/configmaps/default/$(app), version: 1}
    two:
      text: '2'
      do: *steps-1
      expect:
      - etcd.key: {key: /registry/configmaps/default/$(app), version: 2}
    five:
      text: '5'
      do: *steps-1
      expect:
      - etcd.key: {key: /registry/configmaps/default/$(app), version: 5}
  hints:
  - *hint-1
- id: secret
  points: 2
  question: In which form does the Secret's value in etcd contain the password?
  explanation: Without encryption at rest, a Secret is stored as plain text.
  feedback: Recall what `etcdctl get` showed for a Secret.
  options:
    plain:
      text: As plain text
      expect:
      - etcd.key: {key: /registry/secrets/default/$(app), value_contains: $(word)}
    encrypted:
      text: Encrypted
      expect:
      - etcd.key: {key: /registry/secrets/default/$(app), value_contains: 'k8s:enc:'}
  hints:
  - Unless encryption at rest is configured, the API server stores a Secret like any other object.

solution: |
  key: $(object.right)
  version: $(labels.right)
  recreated: one
  secret: plain
no_alternatives_reason: Each question has one correct option.
wrong_answers:
- answer: |
    key: $(object.wrong)
    version: $(labels.right)
    recreated: one
    secret: plain
  fails: key
  misconception: The keys have the same structure as the API paths, without exceptions.
- answer: |
    key: $(object.right)
    version: $(labels.wrong)
    recreated: one
    secret: plain
  fails: version
  misconception: The version does not count exactly the writes that changed the object.
- answer: |
    key: $(object.right)
    version: $(labels.right)
    recreated: five
    secret: plain
  fails: recreated
  misconception: A key keeps its version when it is deleted.
- answer: |
    key: $(object.right)
    version: $(labels.right)
    recreated: one
    secret: encrypted
  fails: secret
  misconception: Secrets are always encrypted.
