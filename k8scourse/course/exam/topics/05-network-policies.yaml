title: Private albums
variables:
  albums: [albums, library, collections, archive]
  viewer: [gallery, viewer, slideshow]
  api_port: [8080, 8443, 9000]
goal: >-
  The Pod `$(viewer)` must be able to fetch `http://$(albums)/`. Pods with the label `app=$(albums)` must accept
  connections only from Pods with `app=$(viewer)` in the namespace `default`, on TCP port $(api_port). The Pod
  `$(viewer)` may connect to nothing else, except for DNS on port 53. Change only NetworkPolicies.
rules:
  allow: [{kind: NetworkPolicy, namespace: default}]
objects:
  api:
    apiVersion: v1
    kind: Pod
    metadata: {name: $(albums), labels: {app: $(albums)}}
    spec: {containers: [{name: main, image: "registry.example/albums:3", ports: [{containerPort: $(api_port)}]}]}
  service:
    apiVersion: v1
    kind: Service
    metadata: {name: $(albums)}
    spec: {selector: {app: $(albums)}, ports: [{port: 80, targetPort: $(api_port)}]}
  viewer:
    apiVersion: v1
    kind: Pod
    metadata: {name: $(viewer), labels: {app: $(viewer)}}
    spec: {containers: [{name: main, image: "curlimages/curl:8.11.1", command: [sleep, infinity]}]}
  ingress:
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: $(albums)}
    spec: &ingress
      podSelector: {matchLabels: {app: $(albums)}}
      ingress: [{from: [{podSelector: {matchLabels: {app: $(viewer)}}}], ports: [{port: $(api_port)}]}]
  egress:
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: $(viewer)}
    spec:
      podSelector: {matchLabels: {app: $(viewer)}}
      policyTypes: [Egress]
      egress: &egress
      - {to: [{podSelector: {matchLabels: {app: $(albums)}}}], ports: [{port: $(api_port)}]}
      - {ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]}
do:
# A new Pod with the same label shows that the policies allow the request, and not a change to the client.
- kubectl: run grading-viewer -l app=$(viewer) --image=curlimages/curl:8.11.1 --command -- sleep 3600
- kubectl: exec grading-viewer -- curl -sSf -m 5 http://$(albums)/
expect:
- output: {exit: 0}
- field: {kind: Service, name: $(albums), path: spec.selector, equals: {app: $(albums)}}
- field: {kind: Pod, name: $(viewer), path: metadata.labels.app, equals: $(viewer)}
- field: {kind: Pod, name: $(albums), path: metadata.labels.app, equals: $(albums)}
- field: {kind: Pod, name: $(albums), path: spec.hostNetwork, not_equals: true}
- connections: {direction: ingress, permitted: [*ingress]}
- connections: {direction: egress, permitted: [{podSelector: {matchLabels: {app: $(viewer)}}, egress: *egress}]}
faults:
- id: source-label
  difficulty: easy
  cause: The ingress rule allowed Pods with a label that the client does not have.
  set: {"objects.ingress.spec.ingress[0].from[0].podSelector.matchLabels.app": www}
  diagnosis: {command: kubectl describe networkpolicy $(albums), shows: app=www}
  fix: &restore_ingress |
    kubectl patch networkpolicy $(albums) --type=merge -p '{"spec":{"ingress":[{"from":[{"podSelector":{"matchLabels":{"app":"$(viewer)"}}}],"ports":[{"port":$(api_port)}]}]}}'
- id: allow-all-rule
  difficulty: easy
  cause: The ingress policy had the empty rule `{}`, which allows every source and port.
  set: {objects.ingress.spec.ingress: [{}]}
  diagnosis: {command: kubectl describe networkpolicy $(albums), shows: traffic not restricted by source}
  fix: *restore_ingress
- id: target-label
  difficulty: easy
  cause: The ingress policy's `podSelector` matched no Pod, so the API was not isolated.
  set: {objects.ingress.spec.podSelector.matchLabels.app: api}
  diagnosis: {command: kubectl get networkpolicies, shows: app=api}
  fix: |
    kubectl patch networkpolicy $(albums) --type=merge -p '{"spec":{"podSelector":{"matchLabels":{"app":"$(albums)"}}}}'
- id: service-port
  difficulty: hard
  cause: The ingress rule allowed the Service's port, 80. A policy sees the Pod's port.
  set: {"objects.ingress.spec.ingress[0].ports[0].port": 80}
  diagnosis: {command: kubectl describe networkpolicy $(albums), shows: "To Port: 80/TCP"}
  fix: *restore_ingress
- id: dns-blocked
  difficulty: hard
  cause: The egress policy allowed DNS only over TCP, but the resolver uses UDP.
  set: {"objects.egress.spec.egress[1].ports": [{port: 53}]}
  diagnosis: {command: "kubectl exec $(viewer) -- curl -sS http://$(albums)/", shows: Could not resolve host}
  fix: |
    kubectl patch networkpolicy $(viewer) --type=json -p '[{"op":"add","path":"/spec/egress/1/ports/-","value":{"port":53,"protocol":"UDP"}}]'
- id: or-instead-of-and
  difficulty: hard
  cause: The namespace selector was a separate peer, so the rule allowed every Pod in the namespace.
  set: {"objects.ingress.spec.ingress[0].from[1]": {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: default}}}}
  diagnosis: {command: kubectl describe networkpolicy $(albums), shows: "NamespaceSelector: kubernetes.io/metadata.name=default"}
  fix: *restore_ingress
shortcuts:
- kubectl delete networkpolicy $(albums)
- kubectl delete networkpolicy $(viewer)
- |
  kubectl patch networkpolicy $(albums) --type=json -p '[{"op":"add","path":"/spec/ingress/-","value":{"ports":[{"port":3306}]}}]'
- |
  kubectl patch networkpolicy $(viewer) --type=json -p '[{"op":"remove","path":"/spec/egress/1"}]'
  ip=$(kubectl get service $(albums) -o jsonpath='{.spec.clusterIP}')
  kubectl delete pod $(viewer)
  kubectl run $(viewer) -l app=$(viewer) --image=curlimages/curl:8.11.1 --overrides='{"spec":{"hostAliases":[{"ip":"'$ip'","hostnames":["$(albums)"]}]}}' --command -- sleep infinity
