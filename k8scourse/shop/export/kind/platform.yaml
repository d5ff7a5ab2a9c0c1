# What the simulated cluster provided, apart from the Secrets.
apiVersion: v1
kind: Namespace
metadata:
  name: shop
---
apiVersion: v1
kind: PersistentVolume
metadata:
  name: shared
spec:
  storageClassName: shared
  accessModes: [ReadWriteMany]
  capacity:
    storage: 1Ti  # Nothing is reserved. This only lets a claim of any size match.
  hostPath:
    path: /shared
---
apiVersion: gateway.envoyproxy.io/v1alpha1
kind: EnvoyProxy
metadata:
  name: without-load-balancer
  namespace: envoy-gateway-system
spec:
  provider:
    type: Kubernetes
    kubernetes:
      envoyService:
        type: ClusterIP
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata:
  name: envoy
spec:
  controllerName: gateway.envoyproxy.io/gatewayclass-controller
  parametersRef:
    group: gateway.envoyproxy.io
    kind: EnvoyProxy
    name: without-load-balancer
    namespace: envoy-gateway-system
---
# Envoy Gateway runs its proxies in another namespace than the simulated Gateway.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: from-envoy-gateway
  namespace: shop
spec:
  podSelector:
    matchExpressions:
      - {key: app, operator: In, values: [web, canary]}
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: envoy-gateway-system
      ports:
        - port: 8080
