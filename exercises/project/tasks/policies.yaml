title: Restrict connections
type: milestone
minutes: 30
task: Any Pod in the cluster can replace your pictures. `web` must stay open to everyone, and uses `albums` and Redis. `worker` uses Redis, and the namespace `studio` uploads to `albums`. Redis listens on port 6379, and `web` and `albums` on 8080.
panels: [Connections+focus=albums, Shop, Cluster]
files:
  shop/policies.yaml: ""
goals:
- goal: A new Pod in `shop` accepts no connections.
  feedback: A Pod accepts every connection until a policy selects it, and only an empty selector matches every Pod.
  test: Start a new Pod
  do: [{kubectl: "run newcomer -n shop --image=nginx:1.27"}, {run: 10s}]
  expect:
  - connect: {from: default/visitor, to: shop/newcomer, port: 80, allowed: false}
  - connections: {namespace: shop, to: {run: newcomer}, only_from: []}
  - connections: {namespace: shop, to: {app: newcomer}, only_from: []}
  hints: ["Begin with a policy that selects all Pods and allows nothing. The live view then shows what you have to allow again."]
- goal: The gallery works, and only `web` and the namespace `studio` can connect to `albums`.
  feedback: Each item under `from` admits its own clients, and selectors within one item must all match. **Connections** shows who can reach each Pod.
  feedback_fields: [from]
  test: Send the intruder
  do:
  - start_visitors: http://web.shop
  - run: 10s
  - shell: |
      kubectl exec -n default visitor -- curl -sS -m 2 -X PUT http://albums.shop/pictures/alps.svg -d '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 40 30">
      <path d="M0 0h40v30H0z" fill="#b00"/><path d="M12 7l16 16m0-16L12 23" stroke="#fff" stroke-width="4"/></svg>' || true
  - show: A **stranger's Pod** tries to replace a picture.
  - {kubectl: {command: "exec -n default visitor -- curl -sS -m 3 http://web.shop", may_fail: true}}
  expect:
  # Later milestones keep these goals, and add `canary` and KEDA as clients.
  - connections: {namespace: shop, to: {app: albums}, only_from: [{app: web}, {app: canary}], namespaces: [studio]}
  - connect: {from: studio/photographer, to: svc/shop/albums, port: 80, allowed: true}
  - connect: {from: default/visitor, to: svc/shop/web, port: 80, allowed: true}
  - connect: {from: studio/photographer, to: svc/shop/web, port: 80, allowed: true}
  - output: {contains: "Pictures: alps"}
  hints: ["A policy names the port of the Pod, 8080, and not that of the Service. A rule without `from` allows every source.", "Every namespace has the label `kubernetes.io/metadata.name`, which a `namespaceSelector` can use."]
- goal: Orders are printed, and Pods that do not need Redis cannot connect to it.
  feedback: An order needs two connections to Redis, because `web` stores it there, and `worker` fetches it.
  feedback_fields: [from]
  test: Order a print
  do:
  - {kubectl: {command: "exec -n default visitor -- curl -sS -m 3 -d picture=alps http://web.shop/orders", may_fail: true}}
  - run: 1m
  - {kubectl: {command: "exec -n default visitor -- curl -sS -m 3 -u staff:sesame http://web.shop/staff", may_fail: true}}
  expect:
  - connections: {namespace: shop, to: {app: redis}, only_from: [{app: web}, {app: worker}, {app: canary}], namespaces: [keda]}
  - output: {contains: 1 printed}
  hints: ["List two Pod selectors under `from`. The logs of `web` and `worker` show which connection times out."]
takeaway: The shop still works, and a stranger's Pod reaches only the front page.
solution:
  files:
    shop/policies.yaml: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: default-deny
      spec:
        podSelector: {}
        policyTypes: [Ingress]
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: web
      spec:
        podSelector:
          matchLabels:
            app: web
        policyTypes: [Ingress]
        ingress:
          - ports:
              - port: 8080
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: albums
      spec:
        podSelector:
          matchLabels:
            app: albums
        policyTypes: [Ingress]
        ingress:
          - from:
              - podSelector:
                  matchLabels:
                    app: web
              - namespaceSelector:
                  matchLabels:
                    kubernetes.io/metadata.name: studio
            ports:
              - port: 8080
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: redis
      spec:
        podSelector:
          matchLabels:
            app: redis
        policyTypes: [Ingress]
        ingress:
          - from:
              - podSelector:
                  matchLabels:
                    app: web
              - podSelector:
                  matchLabels:
                    app: worker
            ports:
              - port: 6379
  run: kubectl apply -f shop/
walkthrough:
- fix: The first policy isolates every Pod. Each of the others admits the clients of one part.
- verify: A visitor reaches the front page, but not `albums`.
  run: |
    kubectl exec -n default visitor -- curl -sSi -m 3 http://web.shop
    kubectl exec -n default visitor -- curl -sSi -m 3 http://albums.shop
  shows: ["200 OK", "curl: (28)"]
wrong_answers:
- replace: ["port: 8080", "port: 80"]
  fails: [2, 3]
  misconception: A policy names the port of the Service.
  outcome: A policy sees a connection after the Service has forwarded it to port 8080 of a Pod. The rules for port 80 admit nobody to `web` or `albums`.
- replace: ["        - namespaceSelector:\n", "          namespaceSelector:\n"]
  fails: [2, 3]
  misconception: Two selectors in one entry of `from` admit either kind of client.
  outcome: "A client must match both selectors: a Pod labeled `app=web` in `studio`. No such Pod exists, so nobody reaches `albums`."
- replace:
  - |2-
    - namespaceSelector:
                matchLabels:
                  kubernetes.io/metadata.name: studio
  - |2-
    - podSelector:
                matchLabels:
                  app: photographer
  fails: [2, 3]
  misconception: A `podSelector` finds Pods in every namespace.
  outcome: Without a `namespaceSelector`, the entry means the Pods in `shop`. The photographer in `studio` is not admitted.
equivalent_mutants:
- {mutation: '*no limit on `ports`', reason: Each of these Pods listens on only one port.}
