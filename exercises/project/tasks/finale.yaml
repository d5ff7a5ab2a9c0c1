title: A sale, a failure and an intruder
minutes: 25
task: Three things happen to copies of your shop. Select **Check** to see what holds, and then improve your design.
panels: [Shop, Scaling, Connections, Cluster]
goals:
- goal: "The sale: `albums` suddenly gets 12 requests a second for ten minutes. They wait at most 10 seconds on average."
  feedback: One Pod answers two requests a second. How many does the peak need, and how many may the autoscaler create?
  do:
  - generate_load: {target: deployment/albums, namespace: shop, rate: "00:00 12/s", service_time: 500ms, cpu: 200m}
  - run: 10m
  expect: [{load_report: {target: deployment/albums, namespace: shop, mean_wait_at_most: 10}}]
  hints: &hints
  - "`maxReplicas` decides the sale, and `minReplicas` the night."
  - "`automountServiceAccountToken: false` belongs in the `spec` of the Pod template."
  - "A policy with `policyTypes: [Egress]` and no rules denies all outgoing connections. Replies to visitors are still allowed."
- goal: "The failure: at night, any one node can fail, and `web` and `albums` still have a ready Pod on another."
  feedback: How many replicas of each run while the shop is idle, and on which nodes?
  do:
  - {metric: {kind: Deployment, namespace: shop, name: albums, resource: cpu, value: 1m}}
  - run: 6m
  - shell: |
      for app in web albums; do
        nodes=`kubectl get pods -n shop -l app=$app --field-selector=status.phase=Running -o jsonpath='{.items[*].spec.nodeName}' | tr ' ' '\n' | sort -u`
        [ `echo "$nodes" | wc -l` -gt 1 ] || echo "$app is down when $nodes fails"
      done
  expect: [{output: {not_contains: is down}}]
  hints: *hints
- goal: "The intruder: someone with a shell in `web` finds no API token, and can connect neither to `orders` nor to the internet."
  feedback: Does the front page need the Kubernetes API, or any outgoing connection?
  do:
  - kubectl: {command: exec -n shop deployment/web -- ls /var/run/secrets/kubernetes.io/serviceaccount/token, may_fail: true}
  - check: [{output: {contains: No such file}}]
  - kubectl: run like-web -n shop --image=nginx:1.27 --labels=app=web
  - run: 10s
  expect:
  - connect: {from: shop/like-web, to: shop/orders-0, port: 5432, allowed: false}
  - connect: {from: shop/like-web, to: 203.0.113.9, port: 443, allowed: false}
  hints: *hints
takeaway: Your shop held. Run `course export` to save it as a folder that you can put in Git.
solution:
  files:
    shop/autoscaler.yaml: |
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata:
        name: albums
      spec:
        scaleTargetRef:
          apiVersion: apps/v1
          kind: Deployment
          name: albums
        minReplicas: 2
        maxReplicas: 12
        metrics:
          - type: Resource
            resource:
              name: cpu
              target:
                type: Utilization
                averageUtilization: 60
    shop/web.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: web
      data:
        index.html: <h1>Photo shop</h1>
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
        annotations:
          shop.example/on-call: storefront@shop.example
      spec:
        replicas: 2
        revisionHistoryLimit: 2
        selector:
          matchLabels:
            app: web
        template:
          metadata:
            labels:
              app: web
          spec:
            containers:
              - name: nginx
                image: nginx:1.27
                resources:
                  requests:
                    cpu: 100m
                    memory: 64Mi
                  limits:
                    memory: 128Mi
                readinessProbe:
                  httpGet:
                    path: /
                    port: 80
                volumeMounts:
                  - name: pages
                    mountPath: /usr/share/nginx/html
            volumes:
              - name: pages
                configMap:
                  name: web
            automountServiceAccountToken: false
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: web
      spec:
        selector:
          app: web
        ports:
          - port: 80
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: web-egress
      spec:
        podSelector:
          matchLabels:
            app: web
        policyTypes: [Egress]
  run: kubectl apply -f shop/
