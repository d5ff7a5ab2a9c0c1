title: Let strangers' scripts reach only the internet
type: exercise
minutes: 20
objectives:
- Exclude ranges from an `ipBlock`.
- Combine IP blocks and selectors in an egress policy.
variables:
  ns: [jobs, builds, crawlers]
  own: [cache, proxy, mirror]
task: |
  Photo agencies deliver pictures by sending you a script that downloads them, and you run those scripts in the namespace `$(ns)`. Any of
  them could overwrite the gallery, or ask the cloud's instance metadata service at `169.254.169.254` for the credentials of the node.
  They need only these destinations:

  1. All ports of every other IPv4 address outside the cluster. The cluster's Pods have addresses in `10.244.0.0/16`, and its
     nodes in `172.18.0.0/16`. You may block the whole link-local range, `169.254.0.0/16`.
  2. UDP and TCP port 53 of CoreDNS, which runs in the namespace `kube-system` with the label `k8s-app: kube-dns`.
  3. All ports of the Pods with the label `app: $(own)` in the same namespace.

  Do not change or delete any object that already exists.
starter: |
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: restrict-egress
    namespace: $(ns)
  spec:
    podSelector: {}
    egress:
      - to:
          - ipBlock:
              cidr: 0.0.0.0/0
opening:
- kubectl get pods -A --show-labels
stage: gallery-on-volume
cluster: {nodes: 2}
panels: [Connections, Shop]
given:
- {apiVersion: v1, kind: Namespace, metadata: {name: $(ns)}}
- {apiVersion: v1, kind: Namespace, metadata: {name: vault}}
- apiVersion: v1
  kind: Pod
  metadata: {name: job, namespace: $(ns)}
  spec: {nodeName: n1, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: job-2, namespace: $(ns), labels: {app: job}}
  spec: {nodeName: n2, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: own, namespace: $(ns), labels: {app: $(own)}}
  spec: {nodeName: n2, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: keys, namespace: vault, labels: {app: $(own), k8s-app: kube-dns}}
  spec: {nodeName: n2, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: other, namespace: kube-system}
  spec: {nodeName: n2, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: dns, namespace: kube-system, labels: {k8s-app: kube-dns}}
  spec: {nodeName: n2, containers: [{name: c, image: registry.k8s.io/coredns/coredns}]}
parts:
- type: manifest
  kinds: [NetworkPolicy]
rules:
  limits:
  - {says: "Do not change or delete any object that already exists", rule: scope}
wait: 0s
goals:
- id: metadata-blocked
  points: 2
  goal: The Pod `job` cannot connect to the metadata service.
  feedback: Egress is restricted only for the Pods that a policy with the type `Egress` selects, and any rule that matches allows a connection.
  check: metadata_is_blocked
  hints: ["Allow `0.0.0.0/0` in an `ipBlock`, and list the address under its `except`."]
- id: others-blocked
  points: 5
  goal: No Pod in `$(ns)` can connect to the shop, to the metadata service, or to anything else that is not in the list.
  field: spec.egress
  explanation: The metadata service and the rest of the cluster are blocked.
  feedback: An `ipBlock` allows every address in its range that it does not except, including those of nodes and Pods.
  check: nothing_else_is_allowed
  hints:
  - With this cluster's network plugin, `0.0.0.0/0` also matches the addresses of Pods and nodes.
  - Remove three ranges with `except`. Other rules can still allow Pods in those ranges.
  - Exclude `169.254.169.254/32`, `10.244.0.0/16` and `172.18.0.0/16`. Add one rule for DNS and one for `$(own)`, and set `policyTypes`.
- id: ingress-open
  points: 3
  goal: The shop can still fetch the downloads, because incoming connections are not restricted.
  field: spec.policyTypes
  after: [metadata-blocked]
  explanation: Incoming connections are still allowed.
  feedback: Without `policyTypes`, a policy always isolates its Pods for ingress.
  check: ingress_is_open
  hints:
  - Without `policyTypes`, a policy always applies to ingress too. List only `Egress`.
- id: egress-allowed
  points: 4
  goal: Every Pod in `$(ns)` can connect to everything in the list.
  field: spec.egress
  after: [metadata-blocked]
  explanation: The internet, DNS and $(own) are reachable.
  feedback: The peers and the ports of one rule must both match.
  check: the_list_is_allowed
  hints:
  - Go through the list in the task. Destinations inside an excluded range need their own rule.
  - Add one rule for DNS, with UDP and TCP, and one for `$(own)`.

takeaway: >-
  The scripts can download, and can reach neither the shop nor the node's credentials. On a real cluster, also except the rest of your
  private network, such as the subnet of a managed database, and test the rule with your own network plugin.
solution: |
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: restrict-egress
    namespace: $(ns)
  spec:
    podSelector: {}
    policyTypes:
      - Egress
    egress:
      - to:
          - ipBlock:
              cidr: 0.0.0.0/0
              except:
                - 169.254.169.254/32
                - 10.244.0.0/16
                - 172.18.0.0/16
      - to:
          - namespaceSelector:
              matchLabels:
                kubernetes.io/metadata.name: kube-system
            podSelector:
              matchLabels:
                k8s-app: kube-dns
        ports:
          - protocol: UDP
            port: 53
          - protocol: TCP
            port: 53
      - to:
          - podSelector:
              matchLabels:
                app: $(own)
walkthrough:
- fix: Exclude the metadata service and the ranges of the Pods and nodes. DNS and `$(own)` are in those ranges, so they get their own rules.
- verify: The policy has the three exceptions, and leaves ingress alone.
  run: kubectl describe networkpolicy restrict-egress -n $(ns)
  shows: ["Except:", "Policy Types:"]
alternatives:
- description: Three policies allow the same connections.
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: restrict-egress, namespace: $(ns)}
    spec:
      podSelector: {}
      policyTypes: [Egress]
      egress: [{to: [{ipBlock: {cidr: 0.0.0.0/0, except: [169.254.169.254/32, 10.244.0.0/16, 172.18.0.0/16]}}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: dns, namespace: $(ns)}
    spec:
      podSelector: {}
      policyTypes: [Egress]
      egress:
      - {to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: kube-dns}}}], ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: local, namespace: $(ns)}
    spec: {podSelector: {}, policyTypes: [Egress], egress: [{to: [{podSelector: {matchLabels: {app: $(own)}}}]}]}
- description: The Service range can be excluded too, because rules see the addresses of Pods.
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: restrict-egress, namespace: $(ns)}
    spec:
      podSelector: {}
      policyTypes: [Egress]
      egress:
      - {to: [{ipBlock: {cidr: 0.0.0.0/0, except: [169.254.169.254/32, 10.244.0.0/16, 172.18.0.0/16, 10.96.0.0/12]}}]}
      - {to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: kube-dns}}}], ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53}]}
      - {to: [{podSelector: {matchLabels: {app: $(own)}}}]}
- description: The whole link-local range can be excluded.
  replace: [169.254.169.254/32, 169.254.0.0/16]
wrong_answers:
- misconception: An ipBlock matches only addresses outside the cluster.
  fails: others-blocked
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: restrict-egress, namespace: $(ns)}
    spec:
      podSelector: {}
      policyTypes: [Egress]
      egress:
      - {to: [{ipBlock: {cidr: 0.0.0.0/0, except: [169.254.169.254/32]}}]}
      - {to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: kube-dns}}}], ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53}]}
      - {to: [{podSelector: {matchLabels: {app: $(own)}}}]}
- misconception: except denies an address even if another rule allows it.
  fails: [metadata-blocked, others-blocked]
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: restrict-egress, namespace: $(ns)}
    spec:
      podSelector: {}
      policyTypes: [Egress]
      egress:
      - {to: [{ipBlock: {cidr: 0.0.0.0/0, except: [169.254.169.254/32, 10.244.0.0/16, 172.18.0.0/16]}}]}
      - {to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: kube-dns}}}], ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53}]}
      - {to: [{podSelector: {matchLabels: {app: $(own)}}}]}
      - {to: [{ipBlock: {cidr: 0.0.0.0/0}}]}
- misconception: A policy with only egress rules does not affect ingress.
  fails: [ingress-open, egress-allowed]
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: restrict-egress, namespace: $(ns)}
    spec:
      podSelector: {}
      egress:
      - {to: [{ipBlock: {cidr: 0.0.0.0/0, except: [169.254.169.254/32, 10.244.0.0/16, 172.18.0.0/16]}}]}
      - {to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: kube-dns}}}], ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53}]}
      - {to: [{podSelector: {matchLabels: {app: $(own)}}}]}
- misconception: Excluding more addresses than required has no cost.
  fails: egress-allowed
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: restrict-egress, namespace: $(ns)}
    spec:
      podSelector: {}
      policyTypes: [Egress]
      egress:
      - {to: [{ipBlock: {cidr: 0.0.0.0/0, except: [169.0.0.0/8, 10.244.0.0/16, 172.18.0.0/16]}}]}
      - {to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: kube-dns}}}], ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53}]}
      - {to: [{podSelector: {matchLabels: {app: $(own)}}}]}
equivalent_mutants:
- {mutation: '*set metadata.name to *', reason: The name of the object does not matter.}
- {mutation: drop spec.podSelector, reason: The default value is the same.}
- {mutation: 'drop spec.egress[1].ports[1].protocol', reason: The default value is the same.}
