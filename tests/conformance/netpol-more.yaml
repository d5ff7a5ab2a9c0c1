# More conformance scenarios, area netpol: read from the source named in each; `checked: false` where no real control plane has confirmed it.
# The language is described in README.md.

fixtures:
  town:                     # two namespaces, three pods in the first, one in the second, each on a node of its own choice
    cluster: {nodes: [{name: n1, address: 172.18.0.2}, {name: n2, address: 172.18.0.3}]}
    given:
    - {apiVersion: v1, kind: Namespace, metadata: {name: town, labels: {size: small}}}
    - {apiVersion: v1, kind: Namespace, metadata: {name: harbour, labels: {size: big}}}
    - apiVersion: v1
      kind: Pod
      metadata: {name: baker, namespace: town, labels: {trade: baker, guild: food}}
      spec:
        nodeName: n1
        containers: [{name: c, image: "porter:1", ports: [{name: bread, containerPort: 7001}, {name: gossip, containerPort: 7001, protocol: UDP}]}]
      status: {phase: Running, podIP: 10.244.1.5, podIPs: [{ip: 10.244.1.5}], conditions: [{type: Ready, status: "True"}]}
    - apiVersion: v1
      kind: Pod
      metadata: {name: miller, namespace: town, labels: {trade: miller, guild: food}}
      spec: {nodeName: n2, containers: [{name: c, image: "porter:1", ports: [{name: flour, containerPort: 7002}]}]}
      status: {phase: Running, podIP: 10.244.2.5, podIPs: [{ip: 10.244.2.5}], conditions: [{type: Ready, status: "True"}]}
    - apiVersion: v1
      kind: Pod
      metadata: {name: smith, namespace: town, labels: {trade: smith}}
      spec: {nodeName: n2, containers: [{name: c, image: "porter:1"}]}
      status: {phase: Running, podIP: 10.244.2.6, podIPs: [{ip: 10.244.2.6}], conditions: [{type: Ready, status: "True"}]}
    - apiVersion: v1
      kind: Pod
      metadata: {name: sailor, namespace: harbour, labels: {trade: baker}}
      spec: {nodeName: n1, containers: [{name: c, image: "porter:1", ports: [{name: bread, containerPort: 9009}]}]}
      status: {phase: Running, podIP: 10.244.1.6, podIPs: [{ip: 10.244.1.6}], conditions: [{type: Ready, status: "True"}]}
  name-servers:
    given:
    - apiVersion: v1
      kind: Pod
      metadata: {name: dns, namespace: kube-system, labels: {k8s-app: kube-dns}}
      spec: {nodeName: n2, containers: [{name: c, image: "porter:1", ports: [{name: dns, containerPort: 5353, protocol: UDP}]}]}
      status: {phase: Running, podIP: 10.244.2.53, podIPs: [{ip: 10.244.2.53}], conditions: [{type: Ready, status: "True"}]}
    - apiVersion: v1
      kind: Service
      metadata: {name: kube-dns, namespace: kube-system}
      spec: {clusterIP: 10.96.0.10, selector: {k8s-app: kube-dns}, ports: [{name: dns, port: 53, targetPort: dns, protocol: UDP}]}

scenarios:
# rules and peers

- id: an-empty-rule-and-no-rule
  area: netpol
  source: "kubernetes:staging/src/k8s.io/api/networking/v1/types.go NetworkPolicySpec.Ingress"
  note: one empty rule opens everything, an empty list nothing
  checked: false
  use: [town]
  given:
  - apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: open, namespace: town}
    spec: {podSelector: {matchLabels: {trade: baker}}, ingress: [{}]}
  - apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: shut, namespace: town}
    spec: {podSelector: {matchLabels: {trade: smith}}, ingress: []}
  expect:
  - connect: {from: harbour/sailor, to: town/baker, port: 1, protocol: SCTP, allowed: true}
  - connect: {from: 203.0.113.9, to: town/baker, port: 7001, allowed: true}
  - connect: {from: town/miller, to: town/smith, port: 7001, allowed: false}

- id: and-in-one-item-or-in-two
  area: netpol
  source: "kubernetes:staging/src/k8s.io/api/networking/v1/types.go NetworkPolicyPeer"
  checked: false
  use: [town]
  do:
  - apply:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: p, namespace: town}
      spec:
        podSelector: {matchLabels: {trade: smith}}
        ingress: [{from: [{namespaceSelector: {matchLabels: {size: big}}, podSelector: {matchLabels: {trade: baker}}}]}]
  - check:
    - connect_matrix: {pods: [town/baker, town/smith, harbour/sailor], port: 80, denied: [[town/baker, town/smith]]}
  - apply:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: p, namespace: town}
      spec:
        podSelector: {matchLabels: {trade: smith}}
        ingress: [{from: [{namespaceSelector: {matchLabels: {size: big}}}, {podSelector: {matchLabels: {trade: baker}}}]}]
  expect:
  - connect_matrix: {pods: [town/baker, town/miller, town/smith, harbour/sailor], port: 80, denied: [[town/miller, town/smith]]}

- id: every-namespace-is-not-the-world
  area: netpol
  source: "kubernetes:staging/src/k8s.io/api/networking/v1/types.go NetworkPolicyPeer.NamespaceSelector"
  checked: false
  use: [town]
  given:
  - apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: p, namespace: town}
    spec:
      podSelector: {}
      policyTypes: [Ingress, Egress]
      ingress: [{from: [{namespaceSelector: {}}]}]
      egress: [{to: [{namespaceSelector: {}}]}]
  expect:
  - connect: {from: harbour/sailor, to: town/smith, port: 9, allowed: true}
  - connect: {from: town/smith, to: harbour/sailor, port: 9, allowed: true}
  - connect: {from: 203.0.113.9, to: town/smith, port: 9, allowed: false}
  - connect: {from: town/smith, to: 203.0.113.9, port: 9, allowed: false}

- id: an-empty-pod-selector-stays-at-home
  area: netpol
  source: "kubernetes:staging/src/k8s.io/api/networking/v1/types.go NetworkPolicyPeer.PodSelector"
  checked: false
  use: [town]
  given:
  - apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: p, namespace: harbour}
    spec: {podSelector: {}, ingress: [{from: [{podSelector: {}}]}]}
  expect:
  - connect_matrix:
      pods: [town/baker, town/miller, harbour/sailor]
      port: 9009
      denied: [[town/baker, harbour/sailor], [town/miller, harbour/sailor]]

- id: the-exception-is-taken-back-by-another-rule
  area: netpol
  source: "kubernetes:test/e2e/network/netpol/network_policy.go should ensure an IP overlapping both IPBlock.CIDR and IPBlock.Except is allowed"
  checked: false
  use: [town]
  do:
  - apply:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: most, namespace: town}
      spec:
        podSelector: {matchLabels: {trade: smith}}
        policyTypes: [Egress]
        egress: [{to: [{ipBlock: {cidr: 192.0.2.0/24, except: [192.0.2.64/26]}}]}]
  - check:
    - connect: {from: town/smith, to: 192.0.2.63, port: 443, allowed: true}
    - connect: {from: town/smith, to: 192.0.2.64, port: 443, allowed: false}
    - connect: {from: town/smith, to: 192.0.2.127, port: 443, allowed: false}
    - connect: {from: town/smith, to: 192.0.2.128, port: 443, allowed: true}
  - apply:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: rest, namespace: town}
      spec: {podSelector: {}, policyTypes: [Egress], egress: [{to: [{ipBlock: {cidr: 192.0.2.100/32}}]}]}
  expect:
  - connect: {from: town/smith, to: 192.0.2.100, port: 443, allowed: true}
  - connect: {from: town/smith, to: 192.0.2.101, port: 443, allowed: false}

- id: a-block-finds-pods-by-address
  area: netpol
  source: "kubernetes:test/e2e/network/netpol/network_policy.go should allow egress access to server in CIDR block"
  checked: false
  use: [town]
  given:
  - apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: p, namespace: town}
    spec: {podSelector: {matchLabels: {trade: miller}}, ingress: [{from: [{ipBlock: {cidr: 10.244.1.0/24, except: [10.244.1.6/32]}}]}]}
  expect:
  - connect_matrix:
      pods: [town/baker, town/miller, town/smith, harbour/sailor]
      port: 7002
      denied: [[town/smith, town/miller], [harbour/sailor, town/miller]]

- id: addresses-of-the-other-family-never-match
  area: netpol
  source: docs
  checked: false
  use: [town]
  given:
  - apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: p, namespace: town}
    spec: {podSelector: {}, ingress: [{from: [{ipBlock: {cidr: "::/0"}}]}]}
  expect:
  - connect: {from: 203.0.113.9, to: town/smith, port: 80, allowed: false}
  - connect: {from: harbour/sailor, to: town/smith, port: 80, allowed: false}

# ports

- id: an-entry-without-a-port-is-one-whole-protocol
  area: netpol
  source: "kubernetes:staging/src/k8s.io/api/networking/v1/types.go NetworkPolicyPort"
  checked: false
  use: [town]
  given:
  - apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: p, namespace: town}
    spec: {podSelector: {matchLabels: {trade: baker}}, ingress: [{ports: [{}, {protocol: SCTP, port: 5}]}]}
  expect:
  - field: {kind: NetworkPolicy, name: p, namespace: town, path: "spec.ingress[0].ports[0].protocol", equals: TCP}
  - connect: {from: town/smith, to: town/baker, port: 65535, allowed: true}
  - connect: {from: town/smith, to: town/baker, port: 7001, protocol: UDP, allowed: false}
  - connect: {from: town/smith, to: town/baker, port: 5, protocol: SCTP, allowed: true}
  - connect: {from: town/smith, to: town/baker, port: 6, protocol: SCTP, allowed: false}

- id: a-name-means-protocol-and-number-of-the-destination
  area: netpol
  source: "mattfenwick/cyclonus:pkg/generator/portprotocolcases.go pathological"
  checked: false
  use: [town]
  given:
  - apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: p, namespace: town}
    spec:
      podSelector: {matchLabels: {trade: smith}}
      policyTypes: [Egress]
      egress: [{ports: [{port: bread}, {protocol: TCP, port: gossip}, {protocol: UDP, port: flour}]}]
  expect:
  - connect: {from: town/smith, to: town/baker, port: 7001, allowed: true}
  - connect: {from: town/smith, to: harbour/sailor, port: 9009, allowed: true}
  - connect: {from: town/smith, to: harbour/sailor, port: 7001, allowed: false}
  - connect: {from: town/smith, to: town/baker, port: 7001, protocol: UDP, allowed: false}
  - connect: {from: town/smith, to: town/miller, port: 7002, allowed: false}
  - connect: {from: town/smith, to: town/miller, port: 7002, protocol: UDP, allowed: false}

- id: a-range-of-one-port
  area: netpol
  source: "kubernetes:staging/src/k8s.io/api/networking/v1/types.go NetworkPolicyPort.EndPort"
  checked: false
  use: [town]
  given:
  - apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: p, namespace: town}
    spec: {podSelector: {}, ingress: [{ports: [{port: 4000, endPort: 4000}, {protocol: UDP, port: 65000, endPort: 65535}]}]}
  expect:
  - connect: {from: harbour/sailor, to: town/smith, port: 4000, allowed: true}
  - connect: {from: harbour/sailor, to: town/smith, port: 4001, allowed: false}
  - connect: {from: harbour/sailor, to: town/smith, port: 64999, protocol: UDP, allowed: false}
  - connect: {from: harbour/sailor, to: town/smith, port: 65535, protocol: UDP, allowed: true}

# nodes, host networks, and pods to themselves

- id: a-pod-reaches-itself-in-every-isolation
  area: netpol
  source: "kubernetes:test/e2e/network/netpol/network_policy.go (loopback is never probed as denied)"
  checked: false
  use: [town]
  given:
  - {apiVersion: v1, kind: Service, metadata: {name: bakery, namespace: town}, spec: {selector: {trade: baker}, ports: [{port: 80, targetPort: bread}]}}
  - apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: shut, namespace: town}
    spec: {podSelector: {}, policyTypes: [Ingress, Egress]}
  expect:
  - connect: {from: town/baker, to: town/baker, port: 7001, allowed: true}
  - connect: {from: town/baker, to: svc/town/bakery, port: 80, allowed: true}
  - connect: {from: town/miller, to: svc/town/bakery, port: 80, allowed: false}

- id: the-own-node-gets-in-by-name-and-by-address
  area: netpol
  source: "kubernetes:staging/src/k8s.io/api/networking/v1/types.go NetworkPolicySpec.Ingress"
  checked: false
  use: [town]
  given:
  - apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: shut, namespace: town}
    spec: {podSelector: {}, ingress: []}
  expect:
  - connect: {from: node/n1, to: town/baker, port: 7001, allowed: true}
  - connect: {from: 172.18.0.2, to: town/baker, port: 7001, allowed: true}
  - connect: {from: node/n2, to: town/baker, port: 7001, allowed: false}
  - connect: {from: 172.18.0.3, to: town/baker, port: 7001, allowed: false}

- id: a-pod-in-the-host-network-counts-as-its-node
  area: netpol
  source: docs
  checked: false
  use: [town]
  given:
  - apiVersion: v1
    kind: Pod
    metadata: {name: agent, namespace: town, labels: {trade: agent}}
    spec: {nodeName: n2, hostNetwork: true, containers: [{name: c, image: "porter:1"}]}
    status: {phase: Running, podIP: 172.18.0.3, podIPs: [{ip: 172.18.0.3}], conditions: [{type: Ready, status: "True"}]}
  - apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: p, namespace: town}
    spec: {podSelector: {}, ingress: [{from: [{podSelector: {matchLabels: {trade: agent}}}]}]}
  do:
  - check:
    - connect: {from: town/agent, to: town/smith, port: 80, allowed: true}
    - connect: {from: town/agent, to: town/baker, port: 80, allowed: false}
    - connect: {from: harbour/sailor, to: town/agent, port: 80, allowed: true}
  - apply:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: by-address, namespace: town}
      spec: {podSelector: {matchLabels: {trade: baker}}, ingress: [{from: [{ipBlock: {cidr: 172.18.0.3/32}}]}]}
  expect:
  - connect: {from: town/agent, to: town/baker, port: 80, allowed: true}

# Services and names

- id: policies-never-see-the-service
  area: netpol
  source: projectcalico/calico issue 8049
  checked: false
  use: [town]
  given:
  - {apiVersion: v1, kind: Service, metadata: {name: mill, namespace: town, labels: {kind: mill}}, spec: {clusterIP: 10.96.7.7, selector: {trade: miller}, ports: [{port: 80, targetPort: 7002}]}}
  do:
  - apply:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: p, namespace: town}
      spec: {podSelector: {matchLabels: {trade: baker}}, policyTypes: [Egress], egress: [{to: [{podSelector: {}}], ports: [{port: 80}]}]}
  - check:
    - connect: {from: town/baker, to: svc/town/mill, port: 80, allowed: false}
    - connect: {from: town/baker, to: town/miller, port: 80, allowed: true}
  - apply:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: p, namespace: town}
      spec: {podSelector: {matchLabels: {trade: baker}}, policyTypes: [Egress], egress: [{to: [{podSelector: {}}], ports: [{port: 7002}]}]}
  expect:
  - connect: {from: town/baker, to: svc/town/mill, port: 80, allowed: true}
  - connect: {from: town/baker, to: 10.96.7.7, port: 80, allowed: true}
  - connect: {from: town/baker, to: town/miller, port: 80, allowed: false}

- id: dns-on-another-port-of-the-pod
  area: netpol
  source: kubernetes/kubernetes issue 102286
  checked: false
  use: [town, name-servers]
  given:
  - apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: names, namespace: town}
    spec:
      podSelector: {}
      policyTypes: [Egress]
      egress:
      - to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: kube-dns}}}]
        ports: [{protocol: UDP, port: 53}]
  do:
  - check:
    - connect: {from: town/smith, to: svc/kube-system/kube-dns, port: 53, protocol: UDP, allowed: false}
  - kubectl: >-
      patch netpol names -n town --type=json
      -p '[{"op": "replace", "path": "/spec/egress/0/ports/0/port", "value": 5353}]'
  expect:
  - connect: {from: town/smith, to: svc/kube-system/kube-dns, port: 53, protocol: UDP, allowed: true}

# life

- id: labels-of-pods-and-namespaces-are-live
  area: netpol
  source: "kubernetes:test/e2e/network/netpol/network_policy.go should allow ingress access from updated namespace"
  checked: false
  use: [town]
  given:
  - apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: quarantine, namespace: town}
    spec: {podSelector: {matchLabels: {sick: "yes"}}, policyTypes: [Ingress, Egress]}
  do:
  - check:
    - connect_matrix: {pods: [town/baker, town/miller, harbour/sailor], port: 80, denied: []}
  - kubectl: -n town label pod miller sick=yes
  - check:
    - connect_matrix:
        pods: [town/baker, town/miller, harbour/sailor]
        port: 80
        denied: [[town/baker, town/miller], [harbour/sailor, town/miller], [town/miller, town/baker], [town/miller, harbour/sailor]]
  - kubectl: -n town label pod miller sick-
  expect:
  - connect_matrix: {pods: [town/baker, town/miller, harbour/sailor], port: 80, denied: []}

- id: a-namespace-cannot-take-another-name-by-label
  area: netpol
  source: "kubernetes:pkg/registry/core/namespace/strategy.go Canonicalize"
  checked: false
  use: [town]
  given:
  - apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: p, namespace: town}
    spec: {podSelector: {}, ingress: [{from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: office}}}]}]}
  do:
  - kubectl: label --overwrite namespace harbour kubernetes.io/metadata.name=office
  expect:
  - field: {kind: Namespace, name: harbour, path: "metadata.labels['kubernetes.io/metadata.name']", equals: harbour}
  - connect: {from: harbour/sailor, to: town/smith, port: 80, allowed: false}

- id: replace-defaults-the-types-again-and-patch-does-not
  area: netpol
  source: "kubernetes:pkg/apis/networking/v1/defaults.go SetDefaults_NetworkPolicy"
  checked: false
  use: [town]
  do:
  - apply:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: p, namespace: town}
      spec: {podSelector: {matchLabels: {trade: smith}}, egress: [{to: [{podSelector: {}}]}]}
  - patch: {kind: NetworkPolicy, name: p, namespace: town, type: merge, patch: {spec: {egress: null}}}
  - check:
    - field: {kind: NetworkPolicy, name: p, namespace: town, path: spec.policyTypes, equals: [Ingress, Egress]}
    - connect: {from: town/smith, to: town/baker, port: 80, allowed: false}
  - replace:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: p, namespace: town}
      spec: {podSelector: {matchLabels: {trade: smith}}}
  expect:
  - field: {kind: NetworkPolicy, name: p, namespace: town, path: spec.policyTypes, equals: [Ingress]}
  - field: {kind: NetworkPolicy, name: p, namespace: town, path: metadata.generation, equals: 3}
  - connect: {from: town/smith, to: town/baker, port: 80, allowed: true}

- id: without-a-plugin-that-enforces-nothing-happens
  area: netpol
  source: docs
  checked: false
  use: [town]
  cluster: {network_policy: false}
  given:
  - apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: shut, namespace: town}
    spec: {podSelector: {}, policyTypes: [Ingress, Egress]}
  expect:
  - exists: {kind: NetworkPolicy, name: shut, namespace: town}
  - connect_matrix: {pods: [town/baker, town/miller, harbour/sailor], port: 80, denied: []}

- id: readiness-does-not-matter-and-completion-does
  area: netpol
  source: docs
  checked: false
  use: [town]
  given:
  - apiVersion: v1
    kind: Pod
    metadata: {name: slow, namespace: town, labels: {trade: slow}}
    spec: {nodeName: n1, containers: [{name: c, image: "porter:1"}]}
    status: {phase: Running, podIP: 10.244.1.77, podIPs: [{ip: 10.244.1.77}], conditions: [{type: Ready, status: "False"}]}
  - apiVersion: v1
    kind: Pod
    metadata: {name: done, namespace: town, labels: {trade: done}}
    spec: {nodeName: n1, containers: [{name: c, image: "porter:1"}]}
    status: {phase: Failed, podIP: 10.244.1.78, podIPs: [{ip: 10.244.1.78}]}
  - apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: p, namespace: town}
    spec: {podSelector: {matchLabels: {trade: smith}}, ingress: [{from: [{podSelector: {matchExpressions: [{key: trade, operator: In, values: [slow, done]}]}}]}]}
  expect:
  - connect: {from: town/slow, to: town/smith, port: 80, allowed: true}
  - connect: {from: town/done, to: town/smith, port: 80, allowed: false}

# what is refused

- id: every-fault-is-told-at-once
  area: netpol
  source: "kubernetes:pkg/apis/networking/validation/validation.go ValidateNetworkPolicySpec"
  cluster: {nodes: 0}
  do:
  - apply:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: t}
      spec:
        podSelector: {}
        policyTypes: [ingress]
        ingress:
        - from: [{}, {ipBlock: {cidr: 10.0.0.0/8, except: [10.0.0.0/8, 11.0.0.0/16]}}]
          ports: [{port: 0}, {port: -x--y}, {port: 70000, endPort: 80000}]
  expect:
  - rejected: {code: 422, reason: Invalid, field: "spec.ingress[0].from[0]", message_contains: "Required value: must specify a peer"}
  - rejected: {field: "spec.ingress[0].from[1].ipBlock.except[0]", message_contains: must be a strict subset of `cidr`}
  - rejected: {field: "spec.ingress[0].from[1].ipBlock.except[1]", message_contains: must be a strict subset of `cidr`}
  - rejected: {field: "spec.ingress[0].ports[0].port", message_contains: "Invalid value: 0: must be between 1 and 65535, inclusive"}
  - rejected: {field: "spec.ingress[0].ports[1].port", message_contains: must not contain consecutive hyphens}
  - rejected: {field: "spec.ingress[0].ports[1].port", message_contains: must not begin or end with a hyphen}
  - rejected: {field: "spec.ingress[0].ports[2].port", message_contains: "Invalid value: 70000"}
  - rejected: {field: "spec.policyTypes[0]", message_contains: 'Unsupported value: "ingress": supported values: "Ingress", "Egress"'}

- id: leading-zeros-and-odd-spellings-of-blocks
  area: netpol
  source: "kubernetes:staging/src/k8s.io/apimachinery/pkg/util/validation/ip.go parseCIDR"
  cluster: {nodes: 0}
  do:
  - apply:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: t}
      spec: {podSelector: {}, ingress: [{from: [{ipBlock: {cidr: 010.0.0.0/8}}, {ipBlock: {cidr: 10.0.0.0}}, {ipBlock: {cidr: 192.168.242.213/24}}]}]}
  - check:
    - rejected: {field: "spec.ingress[0].from[0].ipBlock.cidr", message_contains: must not have leading 0s in IP or prefix length}
    - rejected: {field: "spec.ingress[0].from[1].ipBlock.cidr", message_contains: "must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)"}
    - rejected: {field: "spec.ingress[0].from[2].ipBlock.cidr", message_contains: must not have bits set beyond the prefix length}
  - apply:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: t}
      spec: {podSelector: {}, ingress: [{from: [{ipBlock: {cidr: "FD00:0:0:0::/64"}}]}]}
  expect:
  - warning: {message_contains: 'spec.ingress[0].from[0].ipBlock.cidr: IPv6 CIDR value "FD00:0:0:0::/64" should be in RFC 5952 canonical format ("fd00::/64")'}

- id: describe-tells-what-the-manifest-does-not
  area: netpol
  source: "kubernetes:staging/src/k8s.io/kubectl/pkg/describe/describe.go describeNetworkPolicy"
  cluster: {nodes: 0}
  do:
  - apply:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: t}
      spec:
        podSelector: {matchLabels: {role: db}, matchExpressions: [{key: tier, operator: NotIn, values: [dev, test]}]}
        ingress: [{ports: [{port: 1, endPort: 2}]}, {from: [{namespaceSelector: {matchLabels: {a: b}}}]}]
  - check:
    - table: {kind: NetworkPolicy, name: t, columns: [NAME, POD-SELECTOR, AGE], rows: [[t, "role=db,tier notin (dev,test)", "*"]]}
  - kubectl: describe netpol t
  expect:
  - output:
      stdout_contains:
      - "PodSelector:     role=db,tier notin (dev,test)"
      - "To Port Range: 1-2/TCP"
      - "From: <any> (traffic not restricted by source)"
      - "----------"
      - "To Port: <any> (traffic allowed to all ports)"
      - "NamespaceSelector: a=b"
      - Not affecting egress traffic
      - "Policy Types: Ingress"

# policies of the whole cluster

- id: cluster-policies-in-order-of-their-priority
  area: netpol
  source: "kubernetes-sigs/network-policy-api:apis/v1alpha2/clusternetworkpolicy_types.go ClusterNetworkPolicySpec.Priority"
  tier: extra
  checked: false
  needs: [cluster-network-policy]
  use: [town]
  given:
  - apiVersion: policy.networking.k8s.io/v1alpha2
    kind: ClusterNetworkPolicy
    metadata: {name: a-deny}
    spec:
      tier: Admin
      priority: 20
      subject: {namespaces: {}}
      egress: [{action: Deny, to: [{networks: [0.0.0.0/0]}]}]
  - apiVersion: policy.networking.k8s.io/v1alpha2
    kind: ClusterNetworkPolicy
    metadata: {name: z-accept}
    spec:
      tier: Admin
      priority: 10
      subject: {pods: {namespaceSelector: {matchLabels: {size: small}}, podSelector: {matchLabels: {guild: food}}}}
      egress:
      - {action: Accept, to: [{pods: {podSelector: {}}}], protocols: [{tcp: {destinationPort: {range: {start: 7000, end: 7999}}}}, {destinationNamedPort: bread}]}
  expect:
  - connect: {from: town/baker, to: town/miller, port: 7002, allowed: true}
  - connect: {from: town/baker, to: town/miller, port: 8000, allowed: false}
  - connect: {from: town/baker, to: harbour/sailor, port: 9009, allowed: true}
  - connect: {from: town/smith, to: town/baker, port: 7001, allowed: false}
  - connect: {from: town/baker, to: 203.0.113.9, port: 7001, allowed: false}
  - connect: {from: 203.0.113.9, to: town/baker, port: 7001, allowed: true}

- id: cluster-policies-have-a-schema
  area: netpol
  source: "kubernetes-sigs/network-policy-api:config/crd/standard/policy.networking.k8s.io_clusternetworkpolicies.yaml"
  tier: extra
  checked: false
  needs: [cluster-network-policy]
  cluster: {nodes: 0}
  do:
  - create:
      apiVersion: policy.networking.k8s.io/v1alpha2
      kind: ClusterNetworkPolicy
      metadata: {name: t}
      spec:
        tier: Admin
        priority: 1
        subject: {namespaces: {}}
        ingress: [{action: Deny, from: [{namespaces: {}}], protocols: [{tcp: {destinationPort: {range: {start: 90, end: 80}}}}]}]
  - check:
    - rejected: {code: 422, field: "spec.ingress[0].protocols[0].tcp.destinationPort.range", message_contains: Start port must be less than End port}
  - create:
      apiVersion: policy.networking.k8s.io/v1alpha2
      kind: ClusterNetworkPolicy
      metadata: {name: t}
      spec: {tier: Middle, priority: 1001, subject: {namespaces: {}}, ingress: [{action: Allow, from: []}]}
  expect:
  - rejected: {field: spec.tier, message_contains: 'Unsupported value: "Middle": supported values: "Admin", "Baseline"'}
  - rejected: {field: spec.priority, message_contains: should be less than or equal to 1000}
  - rejected: {field: "spec.ingress[0].action", message_contains: 'Unsupported value: "Allow": supported values: "Accept", "Deny", "Pass"'}
