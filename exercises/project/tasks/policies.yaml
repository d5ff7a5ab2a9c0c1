title: Close the back doors
minutes: 20
task: Any Pod in the cluster can connect to your database. Allow only what the shop needs. `web` is public, visitors reach `albums` through the Ingress controller in the namespace `ingress-nginx`, and `albums` uses `orders` and `faces`.
panels: [Shop, Connections]
files:
  shop/policies.yaml: ""
goals:
- goal: Neither `web` nor a Pod of another namespace can connect to `orders` or `faces`.
  do:
  - kubectl: run lookalike -n default --image=nginx:1.27 --labels=app=albums
  - kubectl: run like-web -n shop --image=nginx:1.27 --labels=app=web
  - run: 10s
  feedback: A Pod accepts every connection until a policy selects it.
  expect:
  - connect: {from: default/lookalike, to: shop/orders-0, port: 5432, allowed: false}
  - connect: {from: default/lookalike, to: svc/shop/faces, port: 80, allowed: false}
  - connect: {from: shop/like-web, to: shop/orders-0, port: 5432, allowed: false}
  - connect: {from: shop/like-web, to: svc/shop/faces, port: 80, allowed: false}
  hints: &hints
  - Begin with a policy that selects all Pods and allows nothing. The **Shop** picture then shows what you have to allow again.
  - Every namespace has the label `kubernetes.io/metadata.name`, which a `namespaceSelector` can use.
  - "`ingress: [{}]` allows every source."
- goal: Pods of the namespace `default` cannot bypass the Ingress controller to reach `albums`.
  expect: [{connect: {from: default/visitor, to: svc/shop/albums, port: 80, allowed: false}}]
  hints: *hints
- goal: A new Pod in `shop` accepts no connections until a policy allows them.
  do: [{kubectl: "run newcomer -n shop --image=nginx:1.27"}, {run: 10s}]
  expect:
  - connect: {from: default/visitor, to: shop/newcomer, port: 80, allowed: false}
  - connect: {from: shop/orders-0, to: shop/newcomer, port: 80, allowed: false}
  hints: *hints
takeaway: The shop still works, and a stranger's Pod reaches only the front page.
solution:
  files:
    shop/policies.yaml: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: deny-by-default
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
        ingress:
          - ports:
              - port: 80
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: albums
      spec:
        podSelector:
          matchLabels:
            app: albums
        ingress:
          - from:
              - namespaceSelector:
                  matchLabels:
                    kubernetes.io/metadata.name: ingress-nginx
            ports:
              - port: 80
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: orders
      spec:
        podSelector:
          matchLabels:
            app: orders
        ingress:
          - from:
              - podSelector:
                  matchLabels:
                    app: albums
            ports:
              - port: 5432
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: faces
      spec:
        podSelector:
          matchLabels:
            app: faces
        ingress:
          - from:
              - podSelector:
                  matchLabels:
                    app: albums
            ports:
              - port: 80
  run: kubectl apply -f shop/
