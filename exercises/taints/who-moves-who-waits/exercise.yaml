title: Who moves, and who waits
type: exercise
minutes: 20
objectives:
- Choose a failover time for each workload from what it would lose.
variables:
  outage: [{minutes: 8, seconds: 600}, {minutes: 9, seconds: 660}, {minutes: 7, seconds: 540}]
  orders: [4, 6, 5]
task: |
  The whole shop runs on `n1`, whose network is interrupted every few weeks, for up to $(outage.minutes) minutes. The Pods keep running,
  but the control plane hears nothing from the node. Last time, two things went wrong: the front page was closed for six minutes, and
  the shop lost its record of printed orders, which this Redis keeps only in its container.

  Decide for each of `web` and `redis` how long it should wait for its node. The spare node `n2` is cordoned until a test begins, so that
  your new Pods start on `n1` again.

  Change nothing but their tolerations.
stage: prints
cluster: {nodes: [n1, {name: n2, unschedulable: true}]}
files:
  web.yaml: {}
  redis.yaml: {}
opening: [kubectl get pods -o wide]
rules:
  allow:
  - {kind: Deployment, name: web, fields: [spec.template.spec.tolerations]}
  - {kind: Deployment, name: redis, fields: [spec.template.spec.tolerations]}
  limits:
  - {says: "Change nothing but their tolerations", rule: scope}
goals:
- id: web-moves
  points: 3
  goal: Two minutes after `n1` loses power, both Pods of `web` run on `n2`, and visitors see the gallery.
  feedback: The failure is noticed after about 50 seconds, and a Pod then stays for as long as it tolerates the taint of an unreachable node.
  test: Cut the power
  do:
  - kubectl: uncordon n2
  - fail_node: {of: app=redis}
  - run: 2m
  - show: "**n1** lost power two minutes ago."
  expect:
  - count: {kind: Pod, selector: app=web, where: {spec.nodeName: n2, status.phase: Running}, equals: 2}
  - gallery: 6
  hints: ["Give `web` a toleration for `node.kubernetes.io/unreachable` with the effect `NoExecute` and a short `tolerationSeconds`."]
- id: redis-waits
  points: 4
  goal: If `n1` is silent for $(outage.minutes) minutes, Redis still has the $(orders) orders that were printed before.
  feedback: By default, a Pod is evicted five minutes after its node has become unreachable, and its replacement starts empty.
  test: Interrupt the network
  do:
  - order_prints: $(orders)
  - run: 30s
  - kubectl: uncordon n2
  - fail_node: {of: app=redis, silent_for: $(outage.minutes)m}
  - run: 1m
  - show: "**n1** was silent for $(outage.minutes) minutes, and is back."
  expect: [{printed: $(orders)}]
  hints: ["Redis needs the same toleration with a longer time, such as $(outage.seconds) seconds."]
- id: redis-moves
  points: 3
  goal: If `n1` never returns, the shop prints orders again after 15 minutes.
  after: [redis-waits]
  feedback: A toleration without `tolerationSeconds` lasts forever, so no replacement is ever created.
  causes:
  - when:
    - field: {kind: Deployment, name: redis, path: "spec.template.spec.tolerations[0].key", equals: node.kubernetes.io/unreachable}
    - field: {kind: Deployment, name: redis, path: "spec.template.spec.tolerations[0].effect", equals: NoExecute}
    - field: {kind: Deployment, name: redis, path: "spec.template.spec.tolerations[0].tolerationSeconds", absent: true}
    text: The Pod of `redis` tolerates an unreachable node without a time limit, so it is never evicted, and gets no replacement.
  test: Lose the node for good
  do:
  - kubectl: uncordon n2
  - fail_node: {of: app=redis}
  - run: 15m
  - show: "**n1** lost power 15 minutes ago."
  - order_prints: 1
  - run: 30s
  expect: [{printed: 1}]
  hints: ["Keep `tolerationSeconds` of Redis below 800."]
takeaway: >-
  `web` has nothing to lose, so it leaves early. Redis loses its data when it moves, so it waits until the node is probably gone for good.
  That is a stopgap: a database belongs on a volume, and needs a backup.
solution:
  files:
    web.yaml:
      "    spec:\n": |2
            spec:
              tolerations:
                - key: node.kubernetes.io/unreachable
                  operator: Exists
                  effect: NoExecute
                  tolerationSeconds: 20
    redis.yaml:
      "    spec:\n": |2
            spec:
              tolerations:
                - key: node.kubernetes.io/unreachable
                  operator: Exists
                  effect: NoExecute
                  tolerationSeconds: $(outage.seconds)
  run: kubectl apply -f web.yaml -f redis.yaml
alternatives:
- description: web can leave without any delay.
  replace: ["tolerationSeconds: 20", "tolerationSeconds: 0"]
- description: Redis can wait longer.
  replace: ["tolerationSeconds: $(outage.seconds)", "tolerationSeconds: 780"]
wrong_answers:
- replace: ["tolerationSeconds: $(outage.seconds)", "tolerationSeconds: 20"]
  fails: redis-waits
  misconception: The shortest time is the best for every workload.
- replace: ["          tolerationSeconds: $(outage.seconds)\n", ""]
  fails: redis-moves
  misconception: A Pod on a dead node is replaced even if it tolerates the taint.
- replace: [node.kubernetes.io/unreachable, node.kubernetes.io/not-ready]
  fails: [web-moves, redis-waits]
  misconception: A silent node gets the taint `not-ready`.
equivalent_mutants:
- {mutation: "swap `cat *` and `cat *`", reason: The two files are independent.}
- {mutation: "Deployment: drop *tolerations[0].operator", reason: "The taint has no value, so `Equal` matches it too."}
- {mutation: "Deployment: set *tolerations[0].operator to Equal", reason: "The taint has no value, so `Equal` matches it too."}
- {mutation: "Deployment: set *tolerationSeconds to *", reason: The goals allow a range of times.}
