title: Follow owner references
kind: predict
terminal: false
minutes: 10
objectives:
- Predict which objects the garbage collector deletes.
- Distinguish owning an object from using it.
variables:
  cases:
    shuffle:
    - text: "`album`"
      answer: deleted
      wrong: kept
      reason: Its only owner is deleted.
      owners: [{apiVersion: v1, kind: ConfigMap, name: album, uid: "${ConfigMap/album:metadata.uid}"}]
    - text: "`album` and `archive`"
      answer: kept
      wrong: deleted
      reason: One remaining owner is enough.
      owners:
      - {apiVersion: v1, kind: ConfigMap, name: album, uid: "${ConfigMap/album:metadata.uid}"}
      - {apiVersion: v1, kind: ConfigMap, name: archive, uid: "${ConfigMap/archive:metadata.uid}"}
    - text: "`page`"
      answer: deleted
      wrong: kept
      reason: Its owner is deleted with album, and the deletion cascades.
      owners: [{apiVersion: v1, kind: ConfigMap, name: page, uid: "${ConfigMap/page:metadata.uid}"}]
    - text: "`album` and `page`"
      answer: deleted
      wrong: kept
      reason: Both owners are deleted, one after the other.
      owners:
      - {apiVersion: v1, kind: ConfigMap, name: album, uid: "${ConfigMap/album:metadata.uid}"}
      - {apiVersion: v1, kind: ConfigMap, name: page, uid: "${ConfigMap/page:metadata.uid}"}
    - text: "`page` and `archive`"
      answer: kept
      wrong: deleted
      reason: The owner archive remains.
      owners:
      - {apiVersion: v1, kind: ConfigMap, name: page, uid: "${ConfigMap/page:metadata.uid}"}
      - {apiVersion: v1, kind: ConfigMap, name: archive, uid: "${ConfigMap/archive:metadata.uid}"}
    - text: the name `album`, but a UID that no object has
      answer: earlier
      wrong: deleted
      reason: Owners are identified by UID, so it never had an existing owner.
      owners: [{apiVersion: v1, kind: ConfigMap, name: album, uid: 6a1f0c1e-0000-4000-8000-000000000000}]
  reader:
  - volume: album
    owner: archive
    answer: kept
    wrong: deleted
    owners: [{apiVersion: v1, kind: ConfigMap, name: archive, uid: "${ConfigMap/archive:metadata.uid}"}]
  - volume: archive
    owner: album
    answer: deleted
    wrong: kept
    owners: [{apiVersion: v1, kind: ConfigMap, name: album, uid: "${ConfigMap/album:metadata.uid}"}]
task: |
  The ConfigMaps `album` and `archive` have no owners. The ConfigMap `page` is owned by `album`. You create four more ConfigMaps and a Pod:

  | Object | Owner references |
  |---|---|
  | ConfigMap `a` | $(cases.0.text) |
  | ConfigMap `b` | $(cases.1.text) |
  | ConfigMap `c` | $(cases.2.text) |
  | ConfigMap `d` | $(cases.3.text) |
  | Pod `reader`, which mounts `$(reader.volume)` as a volume | `$(reader.owner)` |

  One minute later, you run `kubectl delete configmap album`. Predict what happens to each object.
cluster: {nodes: 1, start_delays: false}
given:
- {apiVersion: v1, kind: ConfigMap, metadata: {name: album}}
- {apiVersion: v1, kind: ConfigMap, metadata: {name: archive}}
setup:
- create:
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: page
      ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: album, uid: "${ConfigMap/album:metadata.uid}"}]
- create: {apiVersion: v1, kind: ConfigMap, metadata: {name: a, ownerReferences: $(cases.0.owners)}}
- create: {apiVersion: v1, kind: ConfigMap, metadata: {name: b, ownerReferences: $(cases.1.owners)}}
- create: {apiVersion: v1, kind: ConfigMap, metadata: {name: c, ownerReferences: $(cases.2.owners)}}
- create: {apiVersion: v1, kind: ConfigMap, metadata: {name: d, ownerReferences: $(cases.3.owners)}}
- create:
    apiVersion: v1
    kind: Pod
    metadata: {name: reader, ownerReferences: $(reader.owners)}
    spec:
      containers: [{name: main, image: "nginx:1.27", volumeMounts: [{name: data, mountPath: /data}]}]
      volumes: [{name: data, configMap: {name: $(reader.volume)}}]
- run: 1m
parts:
- type: choice
wait: 0s
goals:
- id: a
  points: 2
  question: What happens to the ConfigMap `a`?
  explanation: $(cases.0.reason)
  feedback: Check which of its owners exist before and after the command.
  options:
    earlier: {text: It is deleted before you run the command., expect: [{absent: {kind: ConfigMap, name: a}}]}
    deleted:
      text: It is deleted as a result of the command.
      do:
      - check: [{exists: {kind: ConfigMap, name: a}}]
      - kubectl: delete configmap album
      - run: 1m
      expect: [{absent: {kind: ConfigMap, name: a}}]
    kept:
      text: It is kept.
      do: [{kubectl: delete configmap album}, {run: 1m}]
      expect: [{exists: {kind: ConfigMap, name: a}}]
  hints: &hints
  - The garbage collector considers only owner references.
  - An owner exists only if an object with the referenced UID exists.
  - An object is deleted when it has no owner left. Apply this rule again after each deletion.
- id: b
  points: 2
  question: What happens to the ConfigMap `b`?
  explanation: $(cases.1.reason)
  feedback: Check which of its owners exist before and after the command.
  options:
    earlier: {text: It is deleted before you run the command., expect: [{absent: {kind: ConfigMap, name: b}}]}
    deleted:
      text: It is deleted as a result of the command.
      do:
      - check: [{exists: {kind: ConfigMap, name: b}}]
      - kubectl: delete configmap album
      - run: 1m
      expect: [{absent: {kind: ConfigMap, name: b}}]
    kept:
      text: It is kept.
      do: [{kubectl: delete configmap album}, {run: 1m}]
      expect: [{exists: {kind: ConfigMap, name: b}}]
  hints: *hints
- id: c
  points: 2
  question: What happens to the ConfigMap `c`?
  explanation: $(cases.2.reason)
  feedback: Check which of its owners exist before and after the command.
  options:
    earlier: {text: It is deleted before you run the command., expect: [{absent: {kind: ConfigMap, name: c}}]}
    deleted:
      text: It is deleted as a result of the command.
      do:
      - check: [{exists: {kind: ConfigMap, name: c}}]
      - kubectl: delete configmap album
      - run: 1m
      expect: [{absent: {kind: ConfigMap, name: c}}]
    kept:
      text: It is kept.
      do: [{kubectl: delete configmap album}, {run: 1m}]
      expect: [{exists: {kind: ConfigMap, name: c}}]
  hints: *hints
- id: d
  points: 2
  question: What happens to the ConfigMap `d`?
  explanation: $(cases.3.reason)
  feedback: Check which of its owners exist before and after the command.
  options:
    earlier: {text: It is deleted before you run the command., expect: [{absent: {kind: ConfigMap, name: d}}]}
    deleted:
      text: It is deleted as a result of the command.
      do:
      - check: [{exists: {kind: ConfigMap, name: d}}]
      - kubectl: delete configmap album
      - run: 1m
      expect: [{absent: {kind: ConfigMap, name: d}}]
    kept:
      text: It is kept.
      do: [{kubectl: delete configmap album}, {run: 1m}]
      expect: [{exists: {kind: ConfigMap, name: d}}]
  hints: *hints
- id: reader
  points: 2
  question: What happens to the Pod `reader`?
  explanation: Only the owner reference matters, not which ConfigMap the Pod uses.
  feedback: Distinguish the Pod's owner from the ConfigMap that it uses.
  options:
    earlier: {text: It is deleted before you run the command., expect: [{absent: {kind: Pod, name: reader}}]}
    deleted:
      text: It is deleted as a result of the command.
      do:
      - check: [{exists: {kind: Pod, name: reader}}]
      - kubectl: delete configmap album
      - run: 1m
      expect: [{absent: {kind: Pod, name: reader}}]
    kept:
      text: It is kept.
      do: [{kubectl: delete configmap album}, {run: 1m}]
      expect: [{exists: {kind: Pod, name: reader}}]
  hints: *hints

solution: |
  a: $(cases.0.answer)
  b: $(cases.1.answer)
  c: $(cases.2.answer)
  d: $(cases.3.answer)
  reader: $(reader.answer)
no_alternatives_reason: Each question has one correct option.
wrong_answers:
- answer: |
    a: $(cases.0.wrong)
    b: $(cases.1.answer)
    c: $(cases.2.answer)
    d: $(cases.3.answer)
    reader: $(reader.answer)
  fails: a
  misconception: An object is deleted exactly when one of its references names the deleted object.
- answer: |
    a: $(cases.0.answer)
    b: $(cases.1.wrong)
    c: $(cases.2.answer)
    d: $(cases.3.answer)
    reader: $(reader.answer)
  fails: b
  misconception: An object is deleted exactly when one of its references names the deleted object.
- answer: |
    a: $(cases.0.answer)
    b: $(cases.1.answer)
    c: $(cases.2.wrong)
    d: $(cases.3.answer)
    reader: $(reader.answer)
  fails: c
  misconception: An object is deleted exactly when one of its references names the deleted object.
- answer: |
    a: $(cases.0.answer)
    b: $(cases.1.answer)
    c: $(cases.2.answer)
    d: $(cases.3.wrong)
    reader: $(reader.answer)
  fails: d
  misconception: An object is deleted exactly when one of its references names the deleted object.
- answer: |
    a: $(cases.0.answer)
    b: $(cases.1.answer)
    c: $(cases.2.answer)
    d: $(cases.3.answer)
    reader: $(reader.wrong)
  fails: reader
  misconception: A Pod is a dependent of the objects that it uses.
