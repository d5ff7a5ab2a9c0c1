title: Read image names
kind: predict
terminal: false
minutes: 5
objectives:
- Identify the registry and the tag in an image name.
- Derive the default imagePullPolicy.
variables:
  name:
  - {image: 'shop/web:1.4', tag: '1.4', hub: docker.io/shop/web, other: shop/web, policy: IfNotPresent, right: hub, wrong: other}
  - {image: 'registry/web:2.0', tag: '2.0', hub: docker.io/registry/web, other: registry/web, policy: IfNotPresent, right: hub, wrong: other}
  - {image: 'shop.example/web:1.4', tag: '1.4', hub: docker.io/shop.example/web, other: shop.example/web, policy: IfNotPresent, right: other, wrong: hub}
  - {image: 'registry:5000/web:2.0', tag: '2.0', hub: 'docker.io/registry:5000/web', other: 'registry:5000/web', policy: IfNotPresent, right: other, wrong: hub}
  plain:
  - {image: nginx, repository: docker.io/library/nginx, tag: latest, right: always, wrong: if-not-present}
  - {image: 'nginx:stable', repository: docker.io/library/nginx, tag: stable, right: if-not-present, wrong: always}
  - {image: gcr.io/distroless/static-debian13, repository: gcr.io/distroless/static-debian13, tag: latest, right: always, wrong: if-not-present}
  - {image: 'gcr.io/distroless/static-debian13:nonroot', repository: gcr.io/distroless/static-debian13, tag: nonroot, right: if-not-present, wrong: always}
  port:
  - {image: 'localhost:5000/prints', repository: 'localhost:5000/prints', tag: latest, right: always, wrong: if-not-present}
  - {image: 'localhost:5000/prints:3', repository: 'localhost:5000/prints', tag: '3', right: if-not-present, wrong: always}
task: |
  Each question shows the `image` field of a container that does not set `imagePullPolicy`.
cluster: {nodes: 0, start_delays: false}
parts:
- type: choice
wait: 0s
goals:
- id: registry
  points: 2
  question: From where is `$(name.image)` pulled?
  explanation: The first part is a registry only if it contains a dot or a colon, or is `localhost`.
  feedback: What distinguishes the name of a registry from the name of a Docker Hub account?
  options:
    hub:
      text: From Docker Hub
      expect:
      - image_reference: {image: $(name.image), repository: $(name.hub), tag: $(name.tag), digest: '', pull_policy: $(name.policy)}
    other:
      text: From the registry that the first part names
      expect:
      - image_reference: {image: $(name.image), repository: $(name.other), tag: $(name.tag), digest: '', pull_policy: $(name.policy)}
  hints:
  - &hint-1 The name of a registry contains a dot or a colon, or is `localhost`.
- id: pull-policy
  points: 2
  question: What is the default pull policy for `$(plain.image)`?
  explanation: The default is `Always` for the tag `latest`, which is also the tag of a name without one. For other tags, it is `IfNotPresent`.
  feedback: Which tag does this name have? A colon before the first slash introduces a port, not a tag.
  options:
    always:
      text: '`Always`'
      expect:
      - image_reference: {image: $(plain.image), repository: $(plain.repository), tag: $(plain.tag), digest: '', pull_policy: Always}
    if-not-present:
      text: '`IfNotPresent`'
      expect:
      - image_reference: {image: $(plain.image), repository: $(plain.repository), tag: $(plain.tag), digest: '', pull_policy: IfNotPresent}
  hints:
  - &hint-2 A name without a tag or digest has the tag `latest`.
  - &hint-3 Only the tag `latest` leads to the policy `Always`.
- id: registry-port
  points: 2
  question: What is the default pull policy for `$(port.image)`?
  explanation: The default is `Always` for the tag `latest`, which is also the tag of a name without one. For other tags, it is `IfNotPresent`.
  feedback: Which tag does this name have? A colon before the first slash introduces a port, not a tag.
  options:
    always:
      text: '`Always`'
      expect:
      - image_reference: {image: $(port.image), repository: $(port.repository), tag: $(port.tag), digest: '', pull_policy: Always}
    if-not-present:
      text: '`IfNotPresent`'
      expect:
      - image_reference: {image: $(port.image), repository: $(port.repository), tag: $(port.tag), digest: '', pull_policy: IfNotPresent}
  hints:
  - *hint-1
  - *hint-2
  - *hint-3

solution: |
  registry: $(name.right)
  pull-policy: $(plain.right)
  registry-port: $(port.right)
no_alternatives_reason: Each question has one correct option.
wrong_answers:
- answer: |
    registry: $(name.wrong)
    pull-policy: $(plain.right)
    registry-port: $(port.right)
  fails: registry
  misconception: The first part of a name always has the same meaning.
- answer: |
    registry: $(name.right)
    pull-policy: $(plain.wrong)
    registry-port: $(port.right)
  fails: pull-policy
  misconception: The pull policy does not depend on the tag.
- answer: |
    registry: $(name.right)
    pull-policy: $(plain.right)
    registry-port: $(port.wrong)
  fails: registry-port
  misconception: Every colon introduces a tag, or every tag can change.
