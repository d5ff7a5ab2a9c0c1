stage: measured-front-page
about: An HPA scales `web` between two and ten Pods, to a CPU utilization of 50%. The add-on metrics-server measures what they use.
changes:
  web.yaml: {"  replicas: 2\n": ""}
  web-hpa.yaml: |
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata:
      name: web
    spec:
      scaleTargetRef:
        apiVersion: apps/v1
        kind: Deployment
        name: web
      minReplicas: 2
      maxReplicas: 10
      metrics:
        - type: Resource
          resource:
            name: cpu
            target:
              type: Utilization
              averageUtilization: 50
      behavior:
        scaleDown:
          stabilizationWindowSeconds: 0
panels: [Scaling, Chart, Cluster]
