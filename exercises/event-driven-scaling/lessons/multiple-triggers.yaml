stage: prints
addons: [keda]
about: "`web` takes orders, which wait in Redis. KEDA scales `worker` on that queue, and no worker is running."
changes:
  worker.yaml: {"  replicas: 1\n": ""}
  worker-scaler.yaml: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata:
      name: worker
    spec:
      scaleTargetRef:
        name: worker
      maxReplicaCount: 6
      triggers:
        - type: redis
          metadata:
            address: redis.default:6379
            listName: orders
            listLength: "10"
            passwordFromEnv: REDIS_PASSWORD
prepare:
- kubectl wait --for=condition=Ready pod -l 'app in (web,redis)' --timeout=2m
- sleep 400
cluster: {clock: "2026-01-01T08:53:00Z"}
panels: [Scaling, Chart, Shop]
