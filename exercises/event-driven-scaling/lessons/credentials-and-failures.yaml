stage: prints
addons: [keda]
about: "`web` takes orders, which wait in Redis. `worker` has no Pods, and KEDA is installed to start them."
changes:
  worker.yaml: {"replicas: 1": "replicas: 0"}
panels: [Scaling, Chart, Shop]
