title: Canary release
addons: [gateway-api]
variables:
  site: [blog, news, stories, magazine]
  share: [{stable: 90, canary: 10}, {stable: 80, canary: 20}, {stable: 75, canary: 25}]
goal: >-
  The Gateway `public` in the namespace `edge` must send $(share.canary) percent of the requests for
  `http://$(site).$(host)/` to the Helm release `$(site)-canary`, and the others to the release `$(site)`. Every request
  must succeed. Routes from other namespaces than `default` must not be able to attach. The chart is `course/website`.
rules:
  allow:
  - {kind: HTTPRoute, name: $(site)}
  - {kind: Gateway, name: public}
  - {kind: Deployment, name: $(site)-canary-website}
  - {kind: Service, name: $(site)-canary-website}
  - {kind: Secret, name: sh.helm.release.v1.$(site)-canary.v1}
  - {kind: Secret, name: sh.helm.release.v1.$(site)-canary.v2}
objects:
  namespace: {apiVersion: v1, kind: Namespace, metadata: {name: edge}}
  gateway:
    apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata: {name: public, namespace: edge}
    spec:
      gatewayClassName: example
      listeners:
      - name: http
        protocol: HTTP
        port: 80
        hostname: "*.$(host)"
        allowedRoutes: {namespaces: {from: Selector, selector: {matchLabels: {kubernetes.io/metadata.name: default}}}}
  route:
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: {name: $(site)}
    spec:
      parentRefs: [{name: public, namespace: edge}]
      hostnames: [$(site).$(host)]
      rules:
      - backendRefs:
        - {name: $(site)-website, port: 80, weight: $(share.stable)}
        - {name: $(site)-canary-website, port: 80, weight: $(share.canary)}
setup:
  install:
    shell: |
      helm repo add course https://charts.k8scourse.example
      helm install $(site) course/website --version 1.0.0
      helm install $(site)-canary course/website --version 1.1.0
  upgrade: {shell: helm upgrade $(site)-canary course/website --version 1.2.0}
do:
- create:
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: {name: grading, namespace: kube-public}
    spec: {parentRefs: [{name: public, namespace: edge}]}
expect:
- traffic: {url: "http://$(site).$(host)/", gateway: edge/public, pods: app.kubernetes.io/instance=$(site)-canary, percent: $(share.canary)}
- traffic: {url: "http://$(site).$(host)/", gateway: edge/public, pods: app.kubernetes.io/instance=$(site), percent: $(share.stable)}
- field: {kind: HTTPRoute, namespace: kube-public, name: grading, path: "status.parents[0].conditions[0].status", equals: "False"}
faults:
- id: wrong-backend
  difficulty: easy
  cause: The route named the canary's release instead of its Service, so that share of the requests got HTTP 500.
  set: {"objects.route.spec.rules[0].backendRefs[1].name": $(site)-canary}
  diagnosis: {command: kubectl describe httproute $(site), shows: BackendNotFound}
  fix: >-
    kubectl patch httproute $(site) --type=json -p '[{"op": "replace", "path": "/spec/rules/0/backendRefs/1/name", "value": "$(site)-canary-website"}]'
- id: missing-weight
  difficulty: easy
  cause: The stable backend had no weight. The default is 1, so the canary got almost all requests.
  unset: ["objects.route.spec.rules[0].backendRefs[0].weight"]
  diagnosis: {command: "kubectl get httproute $(site) -o jsonpath='{.spec.rules[0].backendRefs[0]}'", shows: '"weight":1}'}
  fix: >-
    kubectl patch httproute $(site) --type=json -p '[{"op": "replace", "path": "/spec/rules/0/backendRefs/0/weight", "value": $(share.stable)}]'
- id: namespace-not-allowed
  difficulty: easy
  cause: The listener had no `allowedRoutes`, so it accepted routes only from its own namespace.
  unset: ["objects.gateway.spec.listeners[0].allowedRoutes"]
  diagnosis: {command: kubectl describe httproute $(site), shows: NotAllowedByListeners}
  fix: >-
    kubectl patch gateway public -n edge --type=json -p '[{"op": "replace", "path": "/spec/listeners/0/allowedRoutes/namespaces", "value": {"from": "Selector", "selector": {"matchLabels": {"kubernetes.io/metadata.name": "default"}}}}]'
- id: parent-namespace
  difficulty: hard
  cause: The route's parent had no namespace, so it named a Gateway in `default`. No controller reports a parent that does not exist.
  unset: ["objects.route.spec.parentRefs[0].namespace"]
  diagnosis: {command: kubectl get httproute $(site) -o yaml, lacks: "namespace: edge"}
  fix: >-
    kubectl patch httproute $(site) --type=json -p '[{"op": "add", "path": "/spec/parentRefs/0/namespace", "value": "edge"}]'
- id: listener-hostname
  difficulty: hard
  cause: The listener's hostname had no wildcard, so it did not cover the route's host.
  set: {"objects.gateway.spec.listeners[0].hostname": $(host)}
  diagnosis: {command: kubectl describe httproute $(site), shows: NoMatchingListenerHostname}
  fix: >-
    kubectl patch gateway public -n edge --type=json -p '[{"op": "replace", "path": "/spec/listeners/0/hostname", "value": "*.$(host)"}]'
- id: upgrade-changed-port
  difficulty: hard
  cause: The last upgrade of the canary's release changed the port of its Service, but the route still named port 80.
  set: {setup.upgrade.shell: helm upgrade $(site)-canary course/website --version 1.2.0 --set service.port=8080}
  diagnosis: {command: helm get values $(site)-canary, shows: "8080"}
  fix: helm upgrade $(site)-canary course/website --version 1.2.0 --reset-values
shortcuts:
- >-
  kubectl patch gateway public -n edge --type=json -p '[{"op": "replace", "path": "/spec/listeners/0/allowedRoutes/namespaces", "value": {"from": "All"}}]'
- helm uninstall $(site)-canary
