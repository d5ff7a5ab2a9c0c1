debugging-policy:
  symptom: intruder
  lesson: network-policies/default-deny
  story: Mira added a policy to rule out the network while she was debugging, and left it there.
  inject: |
    kubectl create -f - <<'EOF'
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: metrics}
    spec: {podSelector: {}, policyTypes: [Ingress], ingress: [{ports: [{port: 8080}]}]}
    EOF
  place: The shop's NetworkPolicies
  why: An extra policy for all Pods had a rule with only a port, which admits every source.
  question: The policy of `albums` still allowed only the shop's own clients. Why did it not stop the intruder?
  answer: Policies add up, and one rule that allows a connection is enough.
  wrong:
  - The newest policy replaces the older ones for the same Pods.
  - A policy for all Pods takes precedence over one for a few.
  evidence:
  - {run: kubectl get networkpolicies, shows: metrics, means: There is one policy more than your files have.}
  - {run: kubectl describe networkpolicy metrics, shows: "From: <any>", means: It opens port 8080 of every Pod to any source.}
  repair: kubectl delete networkpolicy metrics
  alternatives:
  - kubectl patch networkpolicy metrics --type=json -p '[{"op":"add","path":"/spec/ingress/0/from","value":[{"podSelector":{"matchLabels":{"app":"web"}}}]}]'
  masks:
  - kubectl delete networkpolicy metrics albums

two-peers:
  is_retired: true
  symptom: intruder
  lesson: network-policies/restricting-egress
  story: Theo wrote a policy for a backup tool that he never installed, and did not delete it.
  inject: |
    kubectl create -f - <<'EOF'
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: backup, annotations: {shop.example/note: For a backup tool that we decided against.}}
    spec:
      podSelector: {matchLabels: {app: albums}}
      ingress: [{from: [{namespaceSelector: {}}, {podSelector: {matchLabels: {app: backup}}}]}]
    EOF
  place: The shop's NetworkPolicies
  why: An extra policy had an empty `namespaceSelector` as a peer of its own, which admits every Pod.
  question: What does an empty `namespaceSelector` match?
  answer: Every namespace.
  wrong:
  - No namespace at all.
  - Only the namespace of the policy.
  evidence:
  - {run: kubectl get networkpolicies, shows: backup, means: A second policy selects `albums`.}
  - {run: kubectl describe networkpolicy backup, shows: "NamespaceSelector: <none>", means: One of its two peers is every namespace.}
  repair: kubectl delete networkpolicy backup
  alternatives:
  - kubectl patch networkpolicy backup --type=json -p '[{"op":"remove","path":"/spec/ingress"}]'
  masks:
  - kubectl delete networkpolicy backup albums

egress-without-dns:
  symptom: gallery
  lesson: network-policies/restricting-egress
  story: Theo stopped `web` from connecting to the internet, and allowed only the shop's own Pods.
  inject: |
    kubectl create -f - <<'EOF'
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: web-egress, annotations: {shop.example/note: web must not reach the internet. Keep this.}}
    spec:
      podSelector: {matchLabels: {app: web}}
      policyTypes: [Egress]
      egress: [{to: [{podSelector: {}}]}]
    EOF
  place: The shop's NetworkPolicies
  why: An egress policy for `web` had no rule for DNS, so `web` could not look up `albums`.
  question: Suppose that `web` had called `albums` by the IP address of its Service. Would the policy have let that through?
  answer: Yes, because that needs no lookup, and the Pods of `albums` were allowed.
  wrong:
  - No, because every connection begins with a query to the DNS server.
  - No, because the address of a Service belongs to no Pod that a rule could select.
  reason: policy_drops_dns
  evidence:
  - {run: kubectl logs -l app=web, shows: name resolution, means: "`web` cannot look up `albums`."}
  - {run: kubectl describe networkpolicy web-egress, lacks: "53", shows: egress, means: A new policy isolates `web` and has no rule for DNS.}
  repair: |
    kubectl patch networkpolicy web-egress --type=json -p '[{"op":"add","path":"/spec/egress/-","value":{"ports":[{"port":53,"protocol":"UDP"},{"port":53,"protocol":"TCP"}]}}]'
  alternatives:
  - kubectl patch networkpolicy web-egress --type=json -p '[{"op":"add","path":"/spec/egress/-","value":{"to":[{"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"kube-system"}}}],"ports":[{"port":53,"protocol":"UDP"}]}}]'
  refusal: "`web` can now connect to more than the shop and DNS"
  gone:
  - connections:
      permitted:
      - namespace: shop
        podSelector: {matchLabels: {app: web}}
        egress: &shop-and-dns
        - to:
          - namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: In, values: [shop, kube-system]}]}
          - {namespaceSelector: {}, podSelector: {matchLabels: {k8s-app: kube-dns}}}
          - {namespaceSelector: {}, podSelector: {matchLabels: {app: albums}}}
        - ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
  masks:
  - kubectl delete networkpolicy web-egress
  - kubectl patch networkpolicy web-egress --type=json -p '[{"op":"add","path":"/spec/egress/-","value":{"to":[{"namespaceSelector":{}}]}}]'
  - |
    albums=$(kubectl get service albums -o jsonpath='{.spec.clusterIP}')
    redis=$(kubectl get service redis -o jsonpath='{.spec.clusterIP}')
    kubectl set env deployment/web ALBUMS_URL=http://$albums REDIS_ADDRESS=$redis:6379

port-of-the-service:
  symptom: uploads
  lesson: network-policies/restricting-egress
  story: Theo limited what the studio can connect to, and took the port from the photographer's address.
  inject: |
    kubectl create -f - <<'EOF'
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: only-uploads, namespace: studio, annotations: {shop.example/note: The studio must not reach the internet. Keep this.}}
    spec:
      podSelector: {}
      policyTypes: [Egress]
      egress:
      - {to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}}}], ports: [{port: 80}]}
      - {ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]}
    EOF
  place: The studio's NetworkPolicies
  why: An egress rule allowed the port of the Service, but a policy sees the port of the Pod.
  question: The photographer really did connect to port 80. Why did a rule for port 80 not match?
  answer: The Service's address and port are translated before the policy applies.
  wrong:
  - The port in an egress rule is the one from which the client sends.
  - Ports below 1024 need a rule in the namespace of the server too.
  reason: policy_drops
  evidence:
  - {run: kubectl get networkpolicies -A, shows: only-uploads, means: The photographer's own namespace has a policy too.}
  - {run: kubectl describe networkpolicy only-uploads -n studio, shows: 80/TCP, means: "It allows the port of the Service, and not that of the Pod."}
  repair: kubectl patch networkpolicy only-uploads -n studio --type=json -p '[{"op":"replace","path":"/spec/egress/0/ports/0/port","value":8080}]'
  alternatives:
  - kubectl patch networkpolicy only-uploads -n studio --type=json -p '[{"op":"add","path":"/spec/egress/0/ports/-","value":{"port":8080}}]'
  refusal: the studio can now connect to more than the shop and DNS
  gone:
  - connections:
      permitted:
      - namespace: studio
        podSelector: {}
        egress: *shop-and-dns
  masks:
  - kubectl delete networkpolicy only-uploads -n studio
  - kubectl patch networkpolicy only-uploads -n studio --type=json -p '[{"op":"add","path":"/spec/egress/-","value":{"to":[{"namespaceSelector":{}}]}}]'

deleted-policy:
  symptom: orders
  lesson: network-policies/default-deny
  story: Theo deleted a policy, thinking that fewer policies block less.
  inject: kubectl delete networkpolicy $(redis_policy)
  place: The shop's NetworkPolicies
  why: The policy for Redis was missing, so only the default-deny policy applied to it.
  question: Theo thought that fewer policies block less. When is that true for a Pod?
  answer: When the last policy that isolates it is deleted.
  wrong:
  - Always, but only for new connections.
  - When the deleted policy is the one that has the most rules.
  reason: policy_drops
  evidence:
  - {run: kubectl logs -l app=web, shows: timed out, means: "Connections to Redis get no answer at all, which suggests a policy."}
  - {run: kubectl get networkpolicies, lacks: app=redis, means: No policy allows anything for Redis.}
  repair: kubectl apply -f shop/
  alternatives:
  - |
    kubectl create -f - <<'EOF'
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: queue}
    spec:
      podSelector: {matchLabels: {app: redis}}
      ingress:
      - from:
        - podSelector: {matchExpressions: [{key: app, operator: In, values: [web, worker]}]}
        - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: keda}}
        ports: [{port: 6379}]
    EOF
  masks: [kubectl delete networkpolicies --all]

two-rules:
  symptom: intruder
  lesson: network-policies/restricting-ingress
  story: Theo wrote a policy for the uploads from the studio. It has one dash too many.
  inject: |
    kubectl create -f - <<'EOF'
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: uploads}
    spec:
      podSelector: {matchLabels: {app: albums}}
      ingress:
      - from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: studio}}}]
      - ports: [{port: 8080}]
    EOF
  place: The shop's NetworkPolicies
  why: One had a dash before `ports`, which made a second rule that admits every source.
  question: Whom does an ingress rule admit that has `ports`, but no `from`?
  answer: Everybody, on those ports.
  wrong:
  - Nobody, because it has no peer.
  - The peers of the rule above it, on those ports.
  evidence:
  - {run: kubectl get networkpolicies, shows: uploads, means: A second policy selects `albums`.}
  - {run: kubectl describe networkpolicy uploads, shows: 'From: <any>', means: 'It has two rules, and the one with the port admits any source.'}
  repair: kubectl patch networkpolicy uploads --type=json -p '[{"op":"move","from":"/spec/ingress/1/ports","path":"/spec/ingress/0/ports"},{"op":"remove","path":"/spec/ingress/1"}]'
  alternatives:
  - kubectl delete networkpolicy uploads
  masks:
  - kubectl delete networkpolicy uploads albums
