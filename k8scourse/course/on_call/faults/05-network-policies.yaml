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
  place: "NetworkPolicy `metrics`: a rule without `from`"
  why: Policies add up. A rule without peers admits everybody, and no stricter policy can take that back.
  wrong:
  - When policies disagree about a Pod, the one whose selector is the least specific wins, and the others are then ignored.
  - The newest policy replaces the older ones for the Pods that it selects.
  - An empty `podSelector` switches off isolation in the whole namespace.
  evidence:
  - {run: kubectl get networkpolicies, shows: metrics, means: There is one policy more than your files have.}
  - {run: kubectl describe networkpolicy metrics, shows: "From: <any>", means: It opens port 8080 of every Pod to any source.}
  repair: kubectl delete networkpolicy metrics

two-peers:
  symptom: intruder
  lesson: network-policies/restricting-egress
  story: Theo wrote a policy for a backup tool that he never installed. It has one dash too many.
  inject: |
    kubectl create -f - <<'EOF'
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: backup, annotations: {shop.example/note: For a backup tool that we decided against.}}
    spec:
      podSelector: {matchLabels: {app: albums}}
      ingress: [{from: [{namespaceSelector: {}}, {podSelector: {matchLabels: {app: backup}}}]}]
    EOF
  place: "NetworkPolicy `backup`: its list of peers"
  why: Each entry of `from` admits by itself, and an empty `namespaceSelector` matches every Pod in the cluster.
  wrong:
  - The two entries of `from` must both match. No Pod did, and a rule that matches no Pod at all is skipped together with its policy.
  - A rule whose `podSelector` matches no Pod admits everybody.
  - Two policies that select the same Pod cancel each other out.
  evidence:
  - {run: kubectl get networkpolicies, shows: backup, means: A second policy selects `albums`.}
  - {run: kubectl describe networkpolicy backup, shows: "NamespaceSelector: <none>", means: One of its two peers is every namespace.}
  repair: kubectl delete networkpolicy backup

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
  place: "NetworkPolicy `web-egress`: its `egress` rules"
  why: The cluster's DNS server is in another namespace, so `web` could no longer look up the name `albums`.
  wrong:
  - A Pod that is isolated for egress is also isolated for ingress, so the Ingress controller could no longer connect to `web`.
  - The policy dropped the responses from `web` to the visitors, because they leave the namespace.
  - A `podSelector` allows the addresses of Pods, and never a connection through a Service.
  reason: policy_drops_dns
  evidence:
  - {run: kubectl logs -l app=web, shows: name resolution, means: "`web` cannot look up `albums`."}
  - {run: kubectl describe networkpolicy web-egress, lacks: "53", shows: egress, means: A new policy isolates `web` and has no rule for DNS.}
  repair: |
    kubectl patch networkpolicy web-egress --type=json -p '[{"op":"add","path":"/spec/egress/-","value":{"ports":[{"port":53,"protocol":"UDP"},{"port":53,"protocol":"TCP"}]}}]'
  refusal: "`web` can connect to the internet again"
  gone:
  - connections:
      permitted:
      - namespace: shop
        podSelector: {matchLabels: {app: web}}
        egress: [{to: [{namespaceSelector: {}}]}, {ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]}]
  masks: [kubectl delete networkpolicy web-egress]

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
  place: "NetworkPolicy `only-uploads` in `studio`: a port"
  why: A policy sees a connection after the Service has translated it, so it must allow the Pod's port, 8080.
  wrong:
  - An egress policy cannot allow connections to another namespace.
  - The policy allows the request but not the response, which needs an ingress rule.
  evidence:
  - {run: kubectl get networkpolicies -A, shows: only-uploads, means: The photographer's own namespace has a policy too.}
  - {run: kubectl describe networkpolicy only-uploads -n studio, shows: 80/TCP, means: "It allows the port of the Service, and not that of the Pod."}
  repair: kubectl patch networkpolicy only-uploads -n studio --type=json -p '[{"op":"replace","path":"/spec/egress/0/ports/0/port","value":8080}]'
  refusal: the studio can connect to the internet again
  gone:
  - connections:
      permitted:
      - namespace: studio
        podSelector: {}
        egress: [{to: [{namespaceSelector: {}}]}, {ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]}]
  masks: [kubectl delete networkpolicy only-uploads -n studio]

deleted-policy:
  symptom: orders
  lesson: network-policies/default-deny
  story: Theo deleted a policy, thinking that fewer policies block less.
  inject: kubectl delete networkpolicy $(redis_policy)
  place: "NetworkPolicy `$(redis_policy)`: it was missing"
  why: The default-deny policy still isolated Redis, and the only policy that allowed anything was gone.
  wrong:
  - The network plugin blocks a Pod from the moment that its policy is deleted until the Pod restarts and is given the new rules.
  - A Pod that no policy selects accepts no connections.
  - Deleting a policy also deletes the endpoints of the Pods that it selected.
  evidence:
  - {run: kubectl logs -l app=web, shows: timed out, means: "Connections to Redis get no answer at all, which suggests a policy."}
  - {run: kubectl get networkpolicies, lacks: app=redis, means: No policy allows anything for Redis.}
  repair: kubectl apply -f shop/
  masks: [kubectl delete networkpolicies --all]
