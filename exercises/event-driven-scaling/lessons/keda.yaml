stage: prints
addons: [minikube, keda]
about: >-
  `web` takes orders, which wait in Redis until `worker` prints them. An HPA scales `worker` on its CPU usage. The add-ons
  metrics-server and KEDA are installed.
changes:
  worker.yaml: {"  replicas: 1\n": ""}
  worker-hpa.yaml: |
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata:
      name: worker
    spec:
      scaleTargetRef:
        apiVersion: apps/v1
        kind: Deployment
        name: worker
      minReplicas: 1
      maxReplicas: 6
      metrics:
        - type: Resource
          resource:
            name: cpu
            target:
              type: Utilization
              averageUtilization: 50
panels: [Scaling, Chart, Shop]
