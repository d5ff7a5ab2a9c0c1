title: Can the shop stay open?
type: experiment
task: >-
  Kubernetes runs your photo shop on machines called **nodes**. Each running copy of the shop is a **Pod**, and a **Service** sends each
  visitor to one of the ready Pods, its **endpoints**. You only write down what you want, in a file like this **Deployment**. Move a control to edit it.
stage: address
cluster: {nodes: 1}
panels: [Cluster+plain]
files:
  web.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - name: shop
              image: photo-shop:1.0
              lifecycle:
                postStart:
                  sleep: {seconds: 10}  # as if the shop were slow to start
                preStop:
                  sleep: {seconds: 2}  # serves the visitors who are on their way
controls:
- {label: Copies of the shop, field: spec.replicas, options: [1, 2, 3, 4]}
- label: A new copy gets visitors
  field: spec.template.spec.containers[0].readinessProbe
  options:
    at once: null
    after a health check: {httpGet: {path: /readyz, port: 8080}}
wait: 30s
goals:
- goal: Does the shop stay open when a Pod is lost?
  measure: failed requests
  do:
  - start_visitors: http://web
  - run: 10s
  - show: Visitors browse the shop.
  - shell: kubectl delete --wait=false $(kubectl get pods -o name | head -n 1) || true
  - run: 1s
  - show: Somebody **deletes a Pod**. Kubernetes starts another one.
  - run: 8s
  - show: A Pod was deleted, and its replacement is **still starting**.
  expect: [{failed_requests: {at_most: 0}}]
  explanation: While Kubernetes replaces the lost Pod, the Service sends all visitors to the remaining copies.
  causes:
  - when: [{replicas: {kind: Deployment, name: web, equals: 1}}]
    text: Kubernetes replaces the Pod by itself, but that takes time, and there is no other copy to serve the visitors.
- goal: Does it stay open when a broken version is released?
  do:
  - start_visitors: http://web
  - run: 10s
  - show: Version **1.0** works.
  - kubectl: set image deployment/web *=photo-shop:2.1
  - run: 5s
  - show: Version **2.1** is released. It starts, but all its pages fail.
  - run: 12s
  - show: Whenever a new Pod counts as **ready**, it replaces an old one.
  - run: 30s
  - show: The broken version **2.1** was released almost a minute ago.
  expect: [{failed_requests: {at_most: 0}}]
  explanation: The new version fails its health check, so it gets no visitors. The release stops, and the old version keeps serving.
  causes:
  - when: [{page: {status: 500}}]
    text: Without a health check, a Pod counts as ready once it runs. So Kubernetes replaces every good copy with a broken one.
takeaway: Spare copies help when one is lost. Against a bad release, only a health check helps, which is called a **readiness probe**.
