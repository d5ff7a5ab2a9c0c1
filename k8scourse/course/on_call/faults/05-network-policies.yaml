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
  wrong:
  - An extra policy for all Pods had an empty `namespaceSelector`, which admits every Pod.
  - The default-deny policy had been given one empty rule, which admits every source.
  - An extra policy for `albums` had its peers and its ports in two rules, and each admits by itself.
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
  wrong:
  - An extra policy had its ports in a rule of their own, which admits every source.
  - The default-deny policy had been given one empty rule, which admits every source.
  - All policies were in another namespace, so `albums` was not isolated.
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
  wrong:
  - An egress policy for `web` allowed DNS only over TCP, so `web` could not look up `albums`.
  - An egress policy for `web` allowed the Service's port and not the Pod's, so `web` could not connect to `albums`.
  - The ingress policy for `albums` named a label that `web` lacks, so `web` could not connect to `albums`.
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
  wrong:
  - No egress rule allowed DNS, but the photographer must look up the Service's name.
  - An egress rule had only a `podSelector`, but that selects Pods in the policy's own namespace.
  - An egress rule selected the shop by the label `name`, but its namespace has no such label.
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
  wrong:
  - The policy for Redis selected a wrong label, so only the default-deny policy applied to it.
  - The policy for Redis admitted only `web`, so the connections of `worker` were dropped.
  - The policy for Redis opened a wrong port, so the connections of all clients were dropped.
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
  wrong:
  - One had a dash before `podSelector`, which left a peer that admits every namespace.
  - "One had `ingress: [{}]` in place of `ingress: []`, which is a rule that admits every source."
  - "One had `from: []` in place of its peers, which admits every source."
  evidence:
  - {run: kubectl get networkpolicies, shows: uploads, means: A second policy selects `albums`.}
  - {run: kubectl describe networkpolicy uploads, shows: 'From: <any>', means: 'It has two rules, and the one with the port admits any source.'}
  repair: kubectl patch networkpolicy uploads --type=json -p '[{"op":"move","from":"/spec/ingress/1/ports","path":"/spec/ingress/0/ports"},{"op":"remove","path":"/spec/ingress/1"}]'
  alternatives:
  - kubectl delete networkpolicy uploads
  masks:
  - kubectl delete networkpolicy uploads albums
