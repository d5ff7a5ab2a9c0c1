title: Fix five invalid policies
type: exercise
minutes: 15
objectives:
- Read the API server's validation errors.
- Write ports, port ranges and IP blocks correctly.
variables:
  ns: [shop, staging, billing]
  ports:
  - {low: 8000, high: 8099, beyond: 8100}
  - {low: 7000, high: 7099, beyond: 7100}
  - {low: 6000, high: 6099, beyond: 6100}
task: |
  The API server rejects all five policies for the namespace `$(ns)`. A comment above each one says what it should do.
starter: |
  # Pods with app=a accept only TCP port 80, from any source.
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: a
    namespace: $(ns)
  spec:
    podSelector:
      matchLabels:
        app: a
    policyTypes:
      - Ingress
    ingress:
      - ports:
          - port: "80"
  ---
  # Pods with app=b accept only UDP port 53, from any source.
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: b
    namespace: $(ns)
  spec:
    podSelector:
      matchLabels:
        app: b
    policyTypes:
      - Ingress
    ingress:
      - ports:
          - protocol: udp
            port: 53
  ---
  # Pods with app=c accept only 10.20.0.0 to 10.20.255.255, except 10.20.30.0 to 10.20.30.255, on any port.
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: c
    namespace: $(ns)
  spec:
    podSelector:
      matchLabels:
        app: c
    policyTypes:
      - Ingress
    ingress:
      - from:
          - ipBlock:
              cidr: 10.20.30.40/16
              except:
                - 10.20.30.0/8
  ---
  # Pods with app=d accept only TCP ports $(ports.low) to $(ports.high), from any source.
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: d
    namespace: $(ns)
  spec:
    podSelector:
      matchLabels:
        app: d
    policyTypes:
      - Ingress
    ingress:
      - ports:
          - port: $(ports.low)
            endPort: 99
  ---
  # Pods with app=e can neither accept nor open connections.
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: e
    namespace: $(ns)
  spec:
    podSelector:
      matchLabels:
        app: e
    policyTypes:
      - ingress
      - egress
opening:
- kubectl apply -f answer.yaml
cluster: {nodes: 2, start_delays: false}
given:
- {apiVersion: v1, kind: Namespace, metadata: {name: $(ns)}}
- apiVersion: v1
  kind: Pod
  metadata: {name: a, namespace: $(ns), labels: {app: a}}
  spec: {nodeName: n1, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: b, namespace: $(ns), labels: {app: b}}
  spec: {nodeName: n1, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: c, namespace: $(ns), labels: {app: c}}
  spec: {nodeName: n1, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: d, namespace: $(ns), labels: {app: d}}
  spec: {nodeName: n1, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: e, namespace: $(ns), labels: {app: e}}
  spec: {nodeName: n1, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: free, namespace: $(ns), labels: {app: free}}
  spec: {nodeName: n1, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: visitor}
  spec: {nodeName: n2, containers: [{name: c, image: nginx}]}
parts:
- type: manifest
  kinds: [NetworkPolicy]
wait: 0s
goals:
- id: policy-a
  points: 2
  goal: Pods with `app=a` accept only TCP port 80, from any source.
  explanation: Policy a does what its comment says.
  feedback: A rule without `from` matches every source.
  expect:
  - connections:
      direction: ingress
      required:
      - {namespace: $(ns), podSelector: {}, ingress: []}
      - {namespace: $(ns), podSelector: {matchLabels: {app: a}}, ingress: [{ports: [{port: 80}]}]}
      permitted: [{namespace: $(ns), podSelector: {matchLabels: {app: a}}, ingress: [{ports: [{port: 80}]}]}]
  hints:
  - &hint-1 Apply the file and read the errors. Each names the invalid field.
  - A quoted port is a name. Remove the quotes.
- id: policy-b
  points: 2
  goal: Pods with `app=b` accept only UDP port 53, from any source.
  explanation: Policy b does what its comment says.
  feedback: Check the protocol and the port.
  expect:
  - connections:
      direction: ingress
      required:
      - {namespace: $(ns), podSelector: {}, ingress: []}
      - namespace: $(ns)
        podSelector: {matchLabels: {app: b}}
        ingress: [{ports: [{protocol: UDP, port: 53}]}]
      permitted:
      - namespace: $(ns)
        podSelector: {matchLabels: {app: b}}
        ingress: [{ports: [{protocol: UDP, port: 53}]}]
  hints:
  - *hint-1
  - Protocols are written in capital letters.
- id: policy-c
  points: 2
  goal: Pods with `app=c` accept only the addresses in the comment, on any port.
  explanation: Policy c does what its comment says.
  feedback: Check the first address and the prefix length of each range.
  expect:
  - connections:
      direction: ingress
      required:
      - {namespace: $(ns), podSelector: {}, ingress: []}
      - namespace: $(ns)
        podSelector: {matchLabels: {app: c}}
        ingress: [{from: [{ipBlock: {cidr: 10.20.0.0/16, except: [10.20.30.0/24]}}]}]
      permitted:
      - namespace: $(ns)
        podSelector: {matchLabels: {app: c}}
        ingress: [{from: [{ipBlock: {cidr: 10.20.0.0/16, except: [10.20.30.0/24]}}]}]
  hints:
  - *hint-1
  - A CIDR starts with the first address of its range. Policy `c` needs `10.20.0.0/16`, except `10.20.30.0/24`.
- id: policy-d
  points: 2
  goal: Pods with `app=d` accept only TCP ports $(ports.low) to $(ports.high), from any source.
  explanation: Policy d does what its comment says.
  feedback: "`endPort` is the last port of the range."
  expect:
  - connections:
      direction: ingress
      required:
      - {namespace: $(ns), podSelector: {}, ingress: []}
      - namespace: $(ns)
        podSelector: {matchLabels: {app: d}}
        ingress: [{ports: [{port: $(ports.low), endPort: $(ports.high)}]}]
      permitted:
      - namespace: $(ns)
        podSelector: {matchLabels: {app: d}}
        ingress: [{ports: [{port: $(ports.low), endPort: $(ports.high)}]}]
  hints:
  - *hint-1
  - "`endPort` is the last port of the range."
- id: policy-e
  points: 2
  goal: Pods with `app=e` can neither accept nor open connections.
  explanation: Policy e does what its comment says.
  feedback: A policy isolates its Pods only in the directions that `policyTypes` lists.
  expect:
  - connections: {permitted: [{namespace: $(ns), podSelector: {matchLabels: {app: e}}, ingress: [], egress: []}]}
  hints:
  - *hint-1
  - Policy types begin with a capital letter.
- id: others-unchanged
  points: 2
  goal: No other traffic is restricted.
  after: [policy-a, policy-b, policy-c, policy-d, policy-e]
  feedback: A policy isolates every Pod that it selects, in each direction that `policyTypes` lists.
  expect:
  - connections:
      required:
      - {namespace: $(ns), podSelector: {matchLabels: {app: a}}, ingress: [{ports: [{port: 80}]}]}
      - namespace: $(ns)
        podSelector: {matchLabels: {app: b}}
        ingress: [{ports: [{protocol: UDP, port: 53}]}]
      - namespace: $(ns)
        podSelector: {matchLabels: {app: c}}
        ingress: [{from: [{ipBlock: {cidr: 10.20.0.0/16, except: [10.20.30.0/24]}}]}]
      - namespace: $(ns)
        podSelector: {matchLabels: {app: d}}
        ingress: [{ports: [{port: $(ports.low), endPort: $(ports.high)}]}]
      - {namespace: $(ns), podSelector: {matchLabels: {app: e}}, ingress: [], egress: []}
  hints:
  - Keep the `podSelector` of each policy, and add no policy types.

solution: |
  # Pods with app=a accept only TCP port 80, from any source.
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: a
    namespace: $(ns)
  spec:
    podSelector:
      matchLabels:
        app: a
    policyTypes:
      - Ingress
    ingress:
      - ports:
          - port: 80
  ---
  # Pods with app=b accept only UDP port 53, from any source.
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: b
    namespace: $(ns)
  spec:
    podSelector:
      matchLabels:
        app: b
    policyTypes:
      - Ingress
    ingress:
      - ports:
          - protocol: UDP
            port: 53
  ---
  # Pods with app=c accept only 10.20.0.0 to 10.20.255.255, except 10.20.30.0 to 10.20.30.255, on any port.
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: c
    namespace: $(ns)
  spec:
    podSelector:
      matchLabels:
        app: c
    policyTypes:
      - Ingress
    ingress:
      - from:
          - ipBlock:
              cidr: 10.20.0.0/16
              except:
                - 10.20.30.0/24
  ---
  # Pods with app=d accept only TCP ports $(ports.low) to $(ports.high), from any source.
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: d
    namespace: $(ns)
  spec:
    podSelector:
      matchLabels:
        app: d
    policyTypes:
      - Ingress
    ingress:
      - ports:
          - port: $(ports.low)
            endPort: $(ports.high)
  ---
  # Pods with app=e can neither accept nor open connections.
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: e
    namespace: $(ns)
  spec:
    podSelector:
      matchLabels:
        app: e
    policyTypes:
      - Ingress
      - Egress
walkthrough:
- symptom: Each error names a field and its value.
  run: kubectl apply -f answer.yaml
  shows: spec.
- fix: >-
    A quoted port is a name. Protocols and types are case-sensitive. An exception must lie inside its range, and `endPort` is the last
    port.
- verify: All five exist.
  run: kubectl get networkpolicies -n $(ns)
  shows: app=
alternatives:
- description: TCP can be stated explicitly.
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: a, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {app: a}}
      policyTypes: [Ingress]
      ingress: [{ports: [{protocol: TCP, port: 80}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: b, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {app: b}}
      policyTypes: [Ingress]
      ingress: [{ports: [{protocol: UDP, port: 53}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: c, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {app: c}}
      policyTypes: [Ingress]
      ingress: [{from: [{ipBlock: {cidr: 10.20.0.0/16, except: [10.20.30.0/24]}}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: d, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {app: d}}
      policyTypes: [Ingress]
      ingress: [{ports: [{port: $(ports.low), endPort: $(ports.high)}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: e, namespace: $(ns)}
    spec: {podSelector: {matchLabels: {app: e}}, policyTypes: [Ingress, Egress]}
- description: Empty lists mean the same as missing rules.
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: a, namespace: $(ns)}
    spec: {podSelector: {matchLabels: {app: a}}, policyTypes: [Ingress], ingress: [{ports: [{port: 80}]}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: b, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {app: b}}
      policyTypes: [Ingress]
      ingress: [{ports: [{protocol: UDP, port: 53}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: c, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {app: c}}
      policyTypes: [Ingress]
      ingress: [{from: [{ipBlock: {cidr: 10.20.0.0/16, except: [10.20.30.0/24]}}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: d, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {app: d}}
      policyTypes: [Ingress]
      ingress: [{ports: [{port: $(ports.low), endPort: $(ports.high)}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: e, namespace: $(ns)}
    spec: {podSelector: {matchLabels: {app: e}}, policyTypes: [Ingress, Egress], ingress: [], egress: []}
wrong_answers:
- misconception: A port number can be quoted.
  fails: [policy-a]
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: a, namespace: $(ns)}
    spec: {podSelector: {matchLabels: {app: a}}, policyTypes: [Ingress], ingress: [{ports: [{port: "80"}]}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: b, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {app: b}}
      policyTypes: [Ingress]
      ingress: [{ports: [{protocol: UDP, port: 53}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: c, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {app: c}}
      policyTypes: [Ingress]
      ingress: [{from: [{ipBlock: {cidr: 10.20.0.0/16, except: [10.20.30.0/24]}}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: d, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {app: d}}
      policyTypes: [Ingress]
      ingress: [{ports: [{port: $(ports.low), endPort: $(ports.high)}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: e, namespace: $(ns)}
    spec: {podSelector: {matchLabels: {app: e}}, policyTypes: [Ingress, Egress]}
- misconception: An invalid policy can be left out.
  fails: [policy-b, policy-c, policy-d, policy-e]
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: a, namespace: $(ns)}
    spec: {podSelector: {matchLabels: {app: a}}, policyTypes: [Ingress], ingress: [{ports: [{port: 80}]}]}
- misconception: Removing the invalid exception fixes the policy.
  fails: policy-c
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: a, namespace: $(ns)}
    spec: {podSelector: {matchLabels: {app: a}}, policyTypes: [Ingress], ingress: [{ports: [{port: 80}]}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: b, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {app: b}}
      policyTypes: [Ingress]
      ingress: [{ports: [{protocol: UDP, port: 53}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: c, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {app: c}}
      policyTypes: [Ingress]
      ingress: [{from: [{ipBlock: {cidr: 10.20.0.0/16}}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: d, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {app: d}}
      policyTypes: [Ingress]
      ingress: [{ports: [{port: $(ports.low), endPort: $(ports.high)}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: e, namespace: $(ns)}
    spec: {podSelector: {matchLabels: {app: e}}, policyTypes: [Ingress, Egress]}
- misconception: An empty egress list isolates Pods for egress.
  fails: policy-e
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: a, namespace: $(ns)}
    spec: {podSelector: {matchLabels: {app: a}}, policyTypes: [Ingress], ingress: [{ports: [{port: 80}]}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: b, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {app: b}}
      policyTypes: [Ingress]
      ingress: [{ports: [{protocol: UDP, port: 53}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: c, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {app: c}}
      policyTypes: [Ingress]
      ingress: [{from: [{ipBlock: {cidr: 10.20.0.0/16, except: [10.20.30.0/24]}}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: d, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {app: d}}
      policyTypes: [Ingress]
      ingress: [{ports: [{port: $(ports.low), endPort: $(ports.high)}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: e, namespace: $(ns)}
    spec: {podSelector: {matchLabels: {app: e}}, ingress: [], egress: []}
- misconception: Listing Egress without egress rules has no effect.
  fails: others-unchanged
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: a, namespace: $(ns)}
    spec: {podSelector: {matchLabels: {app: a}}, policyTypes: [Ingress, Egress], ingress: [{ports: [{port: 80}]}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: b, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {app: b}}
      policyTypes: [Ingress]
      ingress: [{ports: [{protocol: UDP, port: 53}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: c, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {app: c}}
      policyTypes: [Ingress]
      ingress: [{from: [{ipBlock: {cidr: 10.20.0.0/16, except: [10.20.30.0/24]}}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: d, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {app: d}}
      policyTypes: [Ingress]
      ingress: [{ports: [{port: $(ports.low), endPort: $(ports.high)}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: e, namespace: $(ns)}
    spec: {podSelector: {matchLabels: {app: e}}, policyTypes: [Ingress, Egress]}
equivalent_mutants:
- {mutation: '*set metadata.name to *', reason: The name of the object does not matter.}
- {mutation: '*drop spec.policyTypes*', reason: The default value is the same.}
