title: Grow with the visitors
minutes: 15
task: A busy Pod of `albums` uses 200 millicores. Let a HorizontalPodAutoscaler named `albums` add Pods when they are busy, and remove them again.
panels: [Scaling, Shop]
files:
  shop/autoscaler.yaml: ""
goals:
- goal: While its Pods are busy, `albums` grows to at least four replicas within three minutes.
  feedback: "`kubectl describe hpa albums` says whether the autoscaler can compute a utilization."
  do: [{metric: {kind: Deployment, namespace: shop, name: albums, resource: cpu, value: 200m}}, {run: 3m}]
  expect: [{field: {kind: Deployment, namespace: shop, name: albums, path: "spec.replicas", greater_than: 3}}]
  hints: &hints
  - Utilization is usage divided by the request, so the container of `albums` needs a CPU request.
  - "`kubectl autoscale deployment albums --min=1 --max=4 --cpu=60% --dry-run=client -o yaml` prints an autoscaler."
- goal: Applying your files again does not reset the number of replicas.
  after: [1]
  feedback: Which file also sets `replicas`?
  do: [{kubectl: scale -n shop deployment/albums --replicas=4}, {shell: kubectl apply -f /shop/}]
  expect: [{field: {kind: Deployment, namespace: shop, name: albums, path: "spec.replicas", equals: 4}}]
  hints: *hints
- goal: While it is idle, it has at most two replicas.
  after: [1]
  do: [{kubectl: scale -n shop deployment/albums --replicas=4}, {metric: {kind: Deployment, namespace: shop, name: albums, resource: cpu, value: 1m}}, {run: 7m}]
  expect: [{field: {kind: Deployment, namespace: shop, name: albums, path: "spec.replicas", one_of: [1, 2]}}]
  hints: *hints
takeaway: The number of replicas now belongs to the autoscaler, and no longer to your file.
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
        minReplicas: 1
        maxReplicas: 4
        metrics:
          - type: Resource
            resource:
              name: cpu
              target:
                type: Utilization
                averageUtilization: 60
    shop/albums.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: albums
      data:
        albums: Mountains, Harbor, Birthday
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: albums
      spec:
        selector:
          matchLabels:
            app: albums
        template:
          metadata:
            labels:
              app: albums
          spec:
            containers:
              - name: nginx
                image: nginx:1.27
                resources:
                  requests:
                    cpu: 200m
                readinessProbe:
                  tcpSocket:
                    port: 80
                volumeMounts:
                  - name: pages
                    mountPath: /usr/share/nginx/html
            volumes:
              - name: pages
                configMap:
                  name: albums
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: albums
      spec:
        selector:
          app: albums
        ports:
          - port: 80
  run: kubectl apply -f shop/
