title: Reach one member by name
variables:
  name: [members, peers, replicas]
task: The Pods of the StatefulSet `cache` cannot find each other by name, because an object is missing. Their label is `app=cache`, and they listen on port 6379.
given:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: cache}
  spec:
    serviceName: $(name)
    replicas: 2
    selector: {matchLabels: {app: cache}}
    template: {metadata: {labels: {app: cache}}, spec: {containers: [{name: redis, image: "redis:8.0"}]}}
setup: [{run: 1m}]
files: {service.yaml: ""}
opening: ["kubectl get statefulset cache -o jsonpath='{.spec.serviceName}'"]
goals:
- goal: In `cache-0`, `getent hosts cache-1.$(name)` finds the other Pod.
  feedback: The names come from a headless Service with the name that the StatefulSet gives as `serviceName`.
  expect: [{dns: {namespace: default, host: cache-1.$(name), resolves: {pod_ips_of: [cache-1]}}}]
  hints:
  - The DNS names of a StatefulSet's Pods come from a Service. Look at `kubectl get services`.
  - "Write a Service named `$(name)` with `clusterIP: None`, like the first object of `cache.yaml` in the lesson."
solution:
  files:
    service.yaml: |
      apiVersion: v1
      kind: Service
      metadata:
        name: $(name)
      spec:
        clusterIP: None
        selector:
          app: cache
        ports:
          - port: 6379
  run: kubectl apply -f service.yaml
walkthrough:
- diagnose: The StatefulSet names a Service that does not exist.
  run: |
    kubectl get statefulset cache -o yaml
    kubectl get services
  shows: "serviceName: $(name)"
- fix: Create it as a headless Service, which gives each Pod a DNS name.
- verify: One member finds the other.
  run: kubectl exec cache-0 -- getent hosts cache-1.$(name)
  shows: cache-1
