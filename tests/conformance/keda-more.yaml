# More conformance scenarios, area keda: read from the source named in each, not yet run against a real cluster.
# The language is described in README.md.

fixtures:
  mill:                     # nobody works yet
    cluster: {nodes: 4}
    given:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: mill}
      spec:
        replicas: 0
        selector: {matchLabels: {craft: milling}}
        template:
          metadata: {labels: {craft: milling}}
          spec: {containers: [{name: stone, image: "mill:3", resources: {requests: {cpu: 200m, memory: 64Mi}}}]}
  running-mill:             # three at work
    cluster: {nodes: 4}
    given:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: mill}
      spec:
        replicas: 3
        selector: {matchLabels: {craft: milling}}
        template:
          metadata: {labels: {craft: milling}}
          spec: {containers: [{name: stone, image: "mill:3", resources: {requests: {cpu: 200m, memory: 64Mi}}}]}

scenarios:
- id: keda-more-pause-scale-out
  area: keda
  source: "kedacore/keda:apis/keda/v1alpha1/scaledobject_types.go PausedScaleOutAnnotation"
  needs: [keda]
  use: [mill]
  do:
  - metric: {kind: ScaledObject, name: mill, trigger: 0, value: 45}
  - apply:
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: mill, annotations: {autoscaling.keda.sh/paused-scale-out: "true"}}
      spec:
        scaleTargetRef: {name: mill}
        triggers: [{type: rabbitmq, metadata: {host: "amqp://u:p@q:5672/", queueName: grain, mode: QueueLength, value: "15"}}]
  - run: 2m
  - check: [{replicas: {kind: Deployment, name: mill, equals: 0}}]
  - kubectl: annotate scaledobject mill autoscaling.keda.sh/paused-scale-out-
  - run: 2m
  expect:
  - replicas: {kind: Deployment, name: mill, equals: 3}

- id: keda-more-pause-scale-in
  area: keda
  source: "kedacore/keda:apis/keda/v1alpha1/scaledobject_types.go PausedScaleInAnnotation"
  needs: [keda]
  use: [running-mill]
  do:
  - metric: {kind: ScaledObject, name: mill, trigger: 0, value: 45}
  - apply:
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: mill, annotations: {autoscaling.keda.sh/paused-scale-in: "true"}}
      spec:
        scaleTargetRef: {name: mill}
        cooldownPeriod: 30
        triggers: [{type: rabbitmq, metadata: {host: "amqp://u:p@q:5672/", queueName: grain, mode: QueueLength, value: "15"}}]
  - run: 1m
  - metric: {kind: ScaledObject, name: mill, trigger: 0, value: 0}
  - run: 7m
  - check: [{replicas: {kind: Deployment, name: mill, equals: 3}}]
  - metric: {kind: ScaledObject, name: mill, trigger: 0, value: 90}
  - run: 1m
  expect:
  - replicas: {kind: Deployment, name: mill, equals: 6}

- id: keda-more-force-activation
  area: keda
  source: "kedacore/keda:pkg/scaling/executor/scale_scaledobjects.go RequestScale (ForceActivation)"
  needs: [keda]
  use: [mill]
  do:
  - metric: {kind: ScaledObject, name: mill, trigger: 0, value: 0}
  - apply:
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: mill, annotations: {autoscaling.keda.sh/force-activation: "true"}}
      spec:
        scaleTargetRef: {name: mill}
        triggers: [{type: rabbitmq, metadata: {host: "amqp://u:p@q:5672/", queueName: grain, mode: QueueLength, value: "15"}}]
  - run: 45s
  expect:
  - replicas: {kind: Deployment, name: mill, equals: 1}
  - event: {kind: ScaledObject, name: mill, reason: KEDAScaleTargetActivated, message_contains: caused by forced activation annotation}

- id: keda-more-activation-is-not-the-target
  area: keda
  source: "kedacore/keda:pkg/scalers/rabbitmq_scaler.go GetMetricsAndActivity"
  needs: [keda]
  use: [mill]
  do:
  - metric: {kind: ScaledObject, name: mill, trigger: 0, value: 60}
  - apply:
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: mill}
      spec:
        scaleTargetRef: {name: mill}
        triggers: [{type: rabbitmq, metadata: {host: "amqp://u:p@q:5672/", queueName: grain, mode: QueueLength, value: "15", activationValue: "60"}}]
  - run: 2m
  - check: [{replicas: {kind: Deployment, name: mill, equals: 0}}]
  - metric: {kind: ScaledObject, name: mill, trigger: 0, value: 61}
  - run: 2m
  expect:
  - replicas: {kind: Deployment, name: mill, equals: 5}

- id: keda-more-inactive-but-scaled
  area: keda
  source: kedacore/keda issue 6145
  needs: [keda]
  use: [running-mill]
  do:
  - metric: {kind: ScaledObject, name: mill, trigger: 0, value: 60}
  - apply:
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: mill}
      spec:
        scaleTargetRef: {name: mill}
        minReplicaCount: 1
        triggers: [{type: rabbitmq, metadata: {host: "amqp://u:p@q:5672/", queueName: grain, mode: QueueLength, value: "15", activationValue: "100"}}]
  - run: 2m
  expect:
  - replicas: {kind: Deployment, name: mill, equals: 4}
  - condition: {kind: ScaledObject, name: mill, type: Active, status: "False", reason: ScalerNotActive}

- id: keda-more-fresh-object-sleeps-at-once
  area: keda
  source: "kedacore/keda:pkg/scaling/executor/scale_scaledobjects.go scaleToZeroOrIdle"
  needs: [keda]
  use: [running-mill]
  do:
  - metric: {kind: ScaledObject, name: mill, trigger: 0, value: 0}
  - apply:
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: mill}
      spec:
        scaleTargetRef: {name: mill}
        cooldownPeriod: 600
        triggers: [{type: rabbitmq, metadata: {host: "amqp://u:p@q:5672/", queueName: grain, mode: QueueLength, value: "15"}}]
  - run: 35s
  expect:
  - replicas: {kind: Deployment, name: mill, equals: 0}

- id: keda-more-initial-cooldown
  area: keda
  source: "kedacore/keda:pkg/scaling/executor/scale_scaledobjects.go scaleToZeroOrIdle"
  needs: [keda]
  use: [running-mill]
  do:
  - metric: {kind: ScaledObject, name: mill, trigger: 0, value: 0}
  - apply:
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: mill}
      spec:
        scaleTargetRef: {name: mill}
        initialCooldownPeriod: 150
        triggers: [{type: rabbitmq, metadata: {host: "amqp://u:p@q:5672/", queueName: grain, mode: QueueLength, value: "15"}}]
  - run: 2m
  - check: [{replicas: {kind: Deployment, name: mill, equals: 3}}]
  - run: 80s
  expect:
  - replicas: {kind: Deployment, name: mill, equals: 0}

- id: keda-more-idle-mode
  area: keda
  source: "kedacore/keda:tests/internals/idle_replicas"
  needs: [keda]
  use: [mill]
  do:
  - metric: {kind: ScaledObject, name: mill, trigger: 0, value: 1}
  - apply:
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: mill}
      spec:
        scaleTargetRef: {name: mill}
        idleReplicaCount: 0
        minReplicaCount: 4
        cooldownPeriod: 20
        triggers: [{type: rabbitmq, metadata: {host: "amqp://u:p@q:5672/", queueName: grain, mode: QueueLength, value: "15"}}]
  - run: 1m
  - check: [{replicas: {kind: Deployment, name: mill, equals: 4}}]
  - metric: {kind: ScaledObject, name: mill, trigger: 0, value: 0}
  - run: 2m
  expect:
  - replicas: {kind: Deployment, name: mill, equals: 0}

- id: keda-more-minimum-without-events
  area: keda
  source: "kedacore/keda:pkg/scaling/executor/scale_scaledobjects.go RequestScale (currentReplicas < minReplicas)"
  needs: [keda]
  use: [mill]
  do:
  - metric: {kind: ScaledObject, name: mill, trigger: 0, value: 0}
  - apply:
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: mill}
      spec:
        scaleTargetRef: {name: mill}
        minReplicaCount: 2
        triggers: [{type: rabbitmq, metadata: {host: "amqp://u:p@q:5672/", queueName: grain, mode: QueueLength, value: "15"}}]
  - run: 40s
  expect:
  - replicas: {kind: Deployment, name: mill, equals: 2}

- id: keda-more-counts-pods
  area: keda
  source: "kedacore/keda:pkg/scalers/kubernetes_workload_scaler.go"
  needs: [keda]
  use: [mill]
  do:
  - kubectl: create deployment carter --image=cart:1 --replicas=7
  - apply:
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: mill}
      spec:
        scaleTargetRef: {name: mill}
        triggers: [{type: kubernetes-workload, metadata: {podSelector: app=carter, value: "3"}}]
  - run: 2m
  expect:
  - replicas: {kind: Deployment, name: mill, equals: 3}

- id: keda-more-cron-window
  area: keda
  source: "kedacore/keda:pkg/scalers/cron_scaler.go"
  needs: [keda]
  use: [mill]
  do:
  - apply:
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: mill}
      spec:
        scaleTargetRef: {name: mill}
        cooldownPeriod: 60
        triggers: [{type: cron, metadata: {timezone: Etc/UTC, start: "6 * * * *", end: "16 * * * *", desiredReplicas: "7"}}]
  - run: 4m
  - check: [{replicas: {kind: Deployment, name: mill, equals: 0}}]
  - run: 6m
  - check: [{replicas: {kind: Deployment, name: mill, equals: 7}}]
  - run: 9m
  expect:
  - replicas: {kind: Deployment, name: mill, equals: 0}

- id: keda-more-outage-lower
  area: keda
  source: "kedacore/keda:pkg/fallback/fallback.go currentReplicasIfLower"
  needs: [keda]
  use: [running-mill]
  do:
  - metric: {kind: ScaledObject, name: mill, trigger: 0, value: 75}
  - apply:
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: mill}
      spec:
        scaleTargetRef: {name: mill}
        pollingInterval: 5
        fallback: {failureThreshold: 2, replicas: 9, behavior: currentReplicasIfHigher}
        triggers: [{type: rabbitmq, metadata: {host: "amqp://u:p@q:5672/", queueName: grain, mode: QueueLength, value: "5"}}]
  - run: 2m
  - check: [{replicas: {kind: Deployment, name: mill, equals: 15}}]
  - metric: {kind: ScaledObject, name: mill, trigger: 0, fails: true}
  - run: 7m
  expect:
  - replicas: {kind: Deployment, name: mill, equals: 15}
  - condition: {kind: ScaledObject, name: mill, type: Fallback, status: "True", reason: FallbackExists}

- id: keda-more-restore
  area: keda
  source: "kedacore/keda:controllers/keda/scaledobject_finalizer.go"
  needs: [keda]
  use: [running-mill]
  do:
  - metric: {kind: ScaledObject, name: mill, trigger: 0, value: 75}
  - apply:
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: mill}
      spec:
        scaleTargetRef: {name: mill}
        advanced: {restoreToOriginalReplicaCount: true}
        triggers: [{type: rabbitmq, metadata: {host: "amqp://u:p@q:5672/", queueName: grain, mode: QueueLength, value: "15"}}]
  - run: 2m
  - check: [{replicas: {kind: Deployment, name: mill, equals: 5}}]
  - kubectl: delete scaledobject mill
  - run: 10s
  expect:
  - replicas: {kind: Deployment, name: mill, equals: 3}
  - absent: {kind: HorizontalPodAutoscaler, name: keda-hpa-mill}

- id: keda-more-own-name
  area: keda
  source: "kedacore/keda:controllers/keda/hpa.go getHPAName"
  needs: [keda]
  use: [running-mill]
  do:
  - metric: {kind: ScaledObject, name: mill, trigger: 0, value: 45}
  - apply:
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: mill}
      spec:
        scaleTargetRef: {name: mill}
        advanced: {horizontalPodAutoscalerConfig: {name: wheel}}
        triggers: [{type: rabbitmq, metadata: {host: "amqp://u:p@q:5672/", queueName: grain, mode: QueueLength, value: "15"}}]
  - run: 20s
  - kubectl: delete hpa wheel
  - run: 20s
  expect:
  - exists: {kind: HorizontalPodAutoscaler, name: wheel}
  - absent: {kind: HorizontalPodAutoscaler, name: keda-hpa-mill}

- id: keda-more-no-target
  area: keda
  source: "kedacore/keda:controllers/keda/scaledobject_controller.go checkTargetResourceIsScalable"
  needs: [keda]
  use: [mill]
  do:
  - metric: {kind: ScaledObject, name: mill, trigger: 0, value: 45}
  - apply:
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: mill}
      spec:
        scaleTargetRef: {name: windmill}
        triggers: [{type: rabbitmq, metadata: {host: "amqp://u:p@q:5672/", queueName: grain, mode: QueueLength, value: "15"}}]
  - run: 20s
  expect:
  - condition: {kind: ScaledObject, name: mill, type: Ready, status: "False", reason: ScaledObjectCheckFailed}
  - absent: {kind: HorizontalPodAutoscaler, name: keda-hpa-mill}

- id: keda-more-same-names
  area: keda
  source: "kedacore/keda:apis/keda/v1alpha1/scaledobject_webhook.go verifyTriggers"
  needs: [keda]
  use: [mill]
  do:
  - apply:
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: mill}
      spec:
        scaleTargetRef: {name: mill}
        triggers:
        - {type: rabbitmq, name: grain, metadata: {host: "amqp://u:p@q:5672/", queueName: rye, mode: QueueLength, value: "15"}}
        - {type: rabbitmq, name: grain, metadata: {host: "amqp://u:p@q:5672/", queueName: oat, mode: QueueLength, value: "15"}}
  expect:
  - rejected: {message_contains: grain}

- id: keda-more-idle-below-minimum
  area: keda
  source: "kedacore/keda:apis/keda/v1alpha1/scaledobject_types.go CheckReplicaCountBoundsAreValid"
  needs: [keda]
  use: [mill]
  do:
  - apply:
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: mill}
      spec:
        scaleTargetRef: {name: mill}
        idleReplicaCount: 3
        minReplicaCount: 3
        triggers: [{type: rabbitmq, metadata: {host: "amqp://u:p@q:5672/", queueName: grain, mode: QueueLength, value: "15"}}]
  expect:
  - rejected: {message_contains: IdleReplicaCount=3 must be less than MinReplicaCount=3}

- id: hpa-more-value-multiplies
  area: keda
  source: "kubernetes:pkg/controller/podautoscaler/replica_calculator.go GetExternalMetricReplicas"
  use: [running-mill]
  do:
  - metric: {external: sacks, value: 26}
  - apply:
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: mill}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: mill}
        maxReplicas: 19
        metrics: [{type: External, external: {metric: {name: sacks}, target: {type: Value, value: "20"}}}]
  - run: 5m
  expect:
  - replicas: {kind: Deployment, name: mill, equals: 19}
  - condition: {kind: HorizontalPodAutoscaler, name: mill, type: ScalingLimited, status: "True", reason: TooManyReplicas}

- id: hpa-more-own-tolerance
  area: keda
  source: "kubernetes:pkg/controller/podautoscaler/horizontal.go tolerancesForHpa"
  use: [running-mill]
  do:
  - metric: {external: sacks, value: 84}
  - apply:
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: mill}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: mill}
        maxReplicas: 19
        metrics: [{type: External, external: {metric: {name: sacks}, target: {type: AverageValue, averageValue: "20"}}}]
        behavior: {scaleUp: {tolerance: "0.5"}}
  - run: 2m
  - check: [{replicas: {kind: Deployment, name: mill, equals: 3}}]
  - metric: {external: sacks, value: 91}
  - run: 1m
  expect:
  - replicas: {kind: Deployment, name: mill, equals: 5}

- id: hpa-more-zero-by-hand
  area: keda
  source: "kubernetes:pkg/controller/podautoscaler/horizontal.go reconcileAutoscaler (scale.Spec.Replicas == 0)"
  use: [running-mill]
  do:
  - metric: {external: sacks, value: 100}
  - apply:
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: mill}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: mill}
        maxReplicas: 19
        metrics: [{type: External, external: {metric: {name: sacks}, target: {type: AverageValue, averageValue: "20"}}}]
  - run: 1m
  - kubectl: scale deployment mill --replicas=0
  - run: 3m
  - check:
    - replicas: {kind: Deployment, name: mill, equals: 0}
    - condition: {kind: HorizontalPodAutoscaler, name: mill, type: ScalingActive, status: "False", reason: ScalingDisabled}
  - kubectl: scale deployment mill --replicas=1
  - run: 1m
  expect:
  - replicas: {kind: Deployment, name: mill, equals: 5}

- id: hpa-more-hand-made-change-is-undone
  area: keda
  source: "kubernetes:pkg/controller/podautoscaler/horizontal.go stabilizeRecommendation"
  use: [running-mill]
  do:
  - metric: {external: sacks, value: 60}
  - apply:
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: mill}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: mill}
        maxReplicas: 19
        metrics: [{type: External, external: {metric: {name: sacks}, target: {type: AverageValue, averageValue: "20"}}}]
  - run: 6m
  - kubectl: scale deployment mill --replicas=11
  - run: 20s
  expect:
  - replicas: {kind: Deployment, name: mill, equals: 3}

- id: hpa-more-one-metric-fails
  area: keda
  source: "kubernetes:pkg/controller/podautoscaler/horizontal.go computeReplicasForMetrics"
  use: [running-mill]
  do:
  - metric: {external: sacks, value: 20}
  - metric: {external: flour, fails: true}
  - apply:
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: mill}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: mill}
        maxReplicas: 19
        metrics:
        - {type: External, external: {metric: {name: sacks}, target: {type: AverageValue, averageValue: "20"}}}
        - {type: External, external: {metric: {name: flour}, target: {type: AverageValue, averageValue: "20"}}}
  - run: 7m
  - check:
    - replicas: {kind: Deployment, name: mill, equals: 3}
    - condition: {kind: HorizontalPodAutoscaler, name: mill, type: ScalingActive, status: "False", reason: FailedGetExternalMetric}
  - metric: {external: sacks, value: 120}
  - run: 1m
  expect:
  - replicas: {kind: Deployment, name: mill, equals: 6}

- id: hpa-more-no-way-down
  area: keda
  source: "kubernetes:pkg/controller/podautoscaler/horizontal.go calculateScaleDownLimitWithBehaviors (Disabled)"
  use: [running-mill]
  do:
  - metric: {external: sacks, value: 0}
  - apply:
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: mill}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: mill}
        maxReplicas: 19
        metrics: [{type: External, external: {metric: {name: sacks}, target: {type: AverageValue, averageValue: "20"}}}]
        behavior: {scaleDown: {selectPolicy: Disabled}}
  - run: 9m
  expect:
  - replicas: {kind: Deployment, name: mill, equals: 3}

- id: hpa-more-memory-of-pods
  area: keda
  source: "kubernetes:pkg/controller/podautoscaler/replica_calculator.go GetRawResourceReplicas"
  use: [running-mill]
  do:
  - metric: {kind: Deployment, name: mill, resource: memory, value: 96Mi}
  - apply:
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: mill}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: mill}
        maxReplicas: 5
        metrics: [{type: Resource, resource: {name: memory, target: {type: AverageValue, averageValue: 64Mi}}}]
  - run: 50s
  expect:
  - replicas: {kind: Deployment, name: mill, equals: 5}

- id: sj-more-average-of-two
  area: keda
  source: "kedacore/keda:pkg/scaling/scaledjob/metrics.go IsScaledJobActive (avg)"
  needs: [keda]
  cluster: {nodes: 2}
  given:
  - apiVersion: keda.sh/v1alpha1
    kind: ScaledJob
    metadata: {name: bake}
    spec:
      jobTargetRef: {template: {spec: {containers: [{name: oven, image: "oven:1", command: [sleep, "3600"]}], restartPolicy: Never}}}
      maxReplicaCount: 30
      scalingStrategy: {multipleScalersCalculation: avg}
      triggers:
      - {type: rabbitmq, metadata: {host: "amqp://u:p@q:5672/", queueName: rye, mode: QueueLength, value: "1"}}
      - {type: rabbitmq, metadata: {host: "amqp://u:p@q:5672/", queueName: oat, mode: QueueLength, value: "1"}}
  do:
  - metric: {kind: ScaledJob, name: bake, trigger: 0, value: 4}
  - metric: {kind: ScaledJob, name: bake, trigger: 1, value: 10}
  - autoscaling.sync: {kind: ScaledJob, name: bake}
  expect:
  - autoscaling.jobs_created: {name: bake, equals: 7}

- id: hpa-more-down-to-zero
  area: keda
  source: "kubernetes:pkg/controller/podautoscaler/horizontal.go reconcileAutoscaler (HPAScaleToZero)"
  note: a zero of its own is left again, one by hand is not
  use: [running-mill]
  cluster: {feature_gates: {HPAScaleToZero: true}, metrics: [{external: sacks, value: 0}]}
  do:
  - apply:
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: mill}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: mill}
        minReplicas: 0
        maxReplicas: 19
        metrics: [{type: External, external: {metric: {name: sacks}, target: {type: AverageValue, averageValue: "20"}}}]
  - run: 6m
  - check:
    - replicas: {kind: Deployment, name: mill, equals: 0}
    - condition: {kind: HorizontalPodAutoscaler, name: mill, type: ScaledToZero, reason: ScaledToZero, message: the HPA controller scaled the workload to zero}
  - metric: {external: sacks, value: 50}
  - run: 40s
  - check:
    - replicas: {kind: Deployment, name: mill, equals: 3}
    - condition: {kind: HorizontalPodAutoscaler, name: mill, type: ScaledToZero, status: "False", reason: NotScaledToZero}
  - kubectl: scale deployment mill --replicas=0
  - run: 2m
  expect:
  - replicas: {kind: Deployment, name: mill, equals: 0}
  - condition: {kind: HorizontalPodAutoscaler, name: mill, type: ScalingActive, status: "False", reason: ScalingDisabled}

- id: hpa-more-zero-needs-a-call-from-outside
  area: keda
  source: "kubernetes:pkg/apis/autoscaling/validation/validation.go validateMetrics"
  use: [running-mill]
  cluster: {feature_gates: {HPAScaleToZero: true}}
  do:
  - create:
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: mill}
      spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: mill}, minReplicas: 0, maxReplicas: 3}
  expect:
  - rejected: {code: 422, field: spec.metrics, message_contains: must specify at least one Object or External metric to support scaling to zero replicas}

- id: hpa-more-zero-without-the-gate
  area: keda
  source: "kubernetes:pkg/registry/autoscaling/horizontalpodautoscaler/strategy.go"
  use: [running-mill]
  do:
  - create:
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: mill}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: mill}
        minReplicas: 0
        maxReplicas: 3
        metrics: [{type: External, external: {metric: {name: sacks}, target: {type: Value, value: "20"}}}]
  expect:
  - rejected: {code: 422, field: spec.minReplicas, message_contains: must be greater than or equal to 1}

- id: keda-more-authentication-knows-its-users
  area: keda
  source: "kedacore/keda:controllers/keda/triggerauthentication_controller.go, pkg/status/status.go"
  needs: [keda]
  use: [mill]
  cluster: {metrics: [{kind: ScaledObject, name: mill, trigger: 0, value: 0}]}
  do:
  - create:
      apiVersion: keda.sh/v1alpha1
      kind: TriggerAuthentication
      metadata: {name: key}
      spec: {secretTargetRef: [{parameter: host, name: broker, key: url}]}
  - create: {apiVersion: v1, kind: Secret, metadata: {name: broker}, stringData: {url: "amqp://u:p@q:5672/"}}
  - create:
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: mill}
      spec:
        scaleTargetRef: {name: mill}
        triggers: [{type: rabbitmq, metadata: {queueName: sacks}, authenticationRef: {name: key}}]
  - check:
    - condition: {kind: ScaledObject, name: mill, type: Ready}
    - field: {kind: TriggerAuthentication, name: key, path: metadata.finalizers, equals: [finalizer.keda.sh]}
    - field: {kind: TriggerAuthentication, name: key, path: status.scaledobjects, equals: mill}
    - event: {kind: TriggerAuthentication, name: key, type: Normal, reason: TriggerAuthenticationAdded, message_contains: New TriggerAuthentication configured}
  - kubectl: delete scaledobject mill
  - check: [{field: {kind: TriggerAuthentication, name: key, path: status.scaledobjects, absent: true}}]
  - kubectl: delete triggerauthentication key
  expect:
  - absent: {kind: TriggerAuthentication, name: key}

- id: keda-more-target-of-no-kind
  area: keda
  source: "kedacore/keda:apis/keda/v1alpha1/gvkr.go ParseGVKR"
  needs: [keda]
  do:
  - create:
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: mill}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Windmill, name: mill}
        triggers: [{type: rabbitmq, metadata: {host: "amqp://u:p@q:5672/", queueName: sacks}}]
  expect:
  - rejected: {message_contains: 'no matches for kind "Windmill" in version "apps/v1"'}

- id: keda-more-idle-settings-are-told
  area: keda
  source: "kedacore/keda:apis/keda/v1alpha1/scaledobject_webhook.go verifyScaledObjects"
  needs: [keda]
  use: [mill]
  do:
  - create:
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: mill}
      spec:
        scaleTargetRef: {name: mill}
        minReplicaCount: 1
        cooldownPeriod: 9
        triggers: [{type: rabbitmq, metadata: {host: "amqp://u:p@q:5672/", queueName: sacks}}]
  expect:
  - warning: {message_contains: CooldownPeriod is configured but is not relevant}
  - event: {kind: ScaledObject, name: mill, type: Normal, reason: KEDAScalerInfo, message_contains: CooldownPeriod is configured}

- id: keda-more-target-of-a-formula
  area: keda
  source: "kedacore/keda:apis/keda/v1alpha1/scaledobject_webhook.go validateScalingModifiersTarget"
  needs: [keda]
  use: [mill]
  do:
  - create:
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: mill}
      spec:
        scaleTargetRef: {name: mill}
        advanced: {scalingModifiers: {formula: "sacks ?? 2", target: many}}
        triggers: [{type: rabbitmq, name: sacks, metadata: {host: "amqp://u:p@q:5672/", queueName: sacks}}]
  expect:
  - rejected: {message_contains: 'to valid target: strconv.ParseFloat: parsing "many": invalid syntax'}

- id: keda-more-host-from-the-environment
  area: keda
  source: "kedacore/keda:pkg/scaling/resolver/scale_resolvers.go ResolveContainerEnv"
  needs: [keda]
  cluster: {nodes: 2, metrics: [{kind: ScaledObject, name: mill, trigger: 0, value: 0}]}
  given:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: broker}, data: {place: "q:5672"}}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: mill}
    spec:
      replicas: 0
      selector: {matchLabels: {craft: milling}}
      template:
        metadata: {labels: {craft: milling}}
        spec:
          containers:
          - {name: sieve, image: "sieve:1"}
          - name: stone
            image: "mill:3"
            env:
            - {name: PLACE, valueFrom: {configMapKeyRef: {name: broker, key: place}}}
            - {name: BROKER, value: "amqp://u:p@$(PLACE)/"}
  do:
  - create:
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: mill}
      spec:
        scaleTargetRef: {name: mill, envSourceContainerName: stone}
        triggers: [{type: rabbitmq, metadata: {hostFromEnv: BROKER, queueName: sacks}}]
  - check: [{condition: {kind: ScaledObject, name: mill, type: Ready}}]
  - patch: {kind: ScaledObject, name: mill, type: merge, patch: {spec: {scaleTargetRef: {envSourceContainerName: wheel}}}}
  expect:
  - condition: {kind: ScaledObject, name: mill, type: Ready, status: "False", reason: ScaledObjectCheckFailed, message_contains: "error resolving secrets for ScaleTarget: couldn't find container with name wheel on Target object"}

- id: keda-more-environment-without-its-secret
  area: keda
  source: "kedacore/keda:pkg/scaling/resolver/scale_resolvers.go resolveEnv"
  needs: [keda]
  cluster: {nodes: 2}
  given:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: mill}
    spec:
      replicas: 0
      selector: {matchLabels: {craft: milling}}
      template:
        metadata: {labels: {craft: milling}}
        spec: {containers: [{name: stone, image: "mill:3", env: [{name: BROKER, valueFrom: {secretKeyRef: {name: broker, key: url}}}]}]}
  do:
  - create:
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: mill}
      spec:
        scaleTargetRef: {name: mill}
        triggers: [{type: rabbitmq, metadata: {hostFromEnv: BROKER, queueName: sacks}}]
  expect:
  - event: {kind: ScaledObject, name: mill, type: Warning, reason: KEDAScalerFailed, message_contains: "error resolving secret name &SecretKeySelector{LocalObjectReference:LocalObjectReference{Name:broker,},Key:url,Optional:nil,} for env BROKER in namespace default"}

- id: keda-more-divided-by-nothing
  area: keda
  source: "kedacore/keda:pkg/scaling/modifiers/modifiers.go (int64 of an infinite number)"
  note: the lowest number there is asks for no pods
  needs: [keda]
  use: [running-mill]
  cluster:
    metrics:
    - {kind: ScaledObject, name: mill, trigger: 0, value: 40}
    - {kind: ScaledObject, name: mill, trigger: 1, value: 0}
  do:
  - create:
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: mill}
      spec:
        scaleTargetRef: {name: mill}
        minReplicaCount: 1
        advanced: {scalingModifiers: {formula: "sacks / carts", target: "2"}}
        triggers:
        - {type: rabbitmq, name: sacks, metadata: {host: "amqp://u:p@q:5672/", queueName: sacks}}
        - {type: rabbitmq, name: carts, metadata: {host: "amqp://u:p@q:5672/", queueName: carts}}
  - run: 7m
  expect:
  - replicas: {kind: Deployment, name: mill, equals: 1}

- id: keda-more-no-such-time-zone
  area: keda
  source: "kedacore/keda:pkg/scalers/cron_scaler.go GetMetricsAndActivity"
  needs: [keda]
  use: [mill]
  do:
  - create:
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: mill}
      spec:
        scaleTargetRef: {name: mill}
        triggers: [{type: cron, metadata: {timezone: Mars/Base, start: 0 8 * * *, end: 0 9 * * *, desiredReplicas: "2"}}]
  - run: 35s
  expect:
  - condition: {kind: ScaledObject, name: mill, type: Ready, status: "False", reason: TriggerError}
  - event: {kind: ScaledObject, name: mill, type: Warning, reason: KEDAScalerFailed, message_contains: unknown time zone Mars/Base}

- id: sj-more-created-paused
  area: keda
  source: "kedacore/keda:controllers/keda/scaledjob_controller.go checkIfPaused"
  needs: [keda]
  do:
  - apply:
      apiVersion: keda.sh/v1alpha1
      kind: ScaledJob
      metadata: {name: bake, annotations: {autoscaling.keda.sh/paused: "true"}}
      spec:
        jobTargetRef: {template: {spec: {containers: [{name: oven, image: "oven:1"}], restartPolicy: Never}}}
        triggers:
        - {type: rabbitmq, metadata: {host: "amqp://u:p@q:5672/", queueName: rye, mode: QueueLength, value: "1"}}
  - autoscaling.sync: {kind: ScaledJob, name: bake}
  expect:
  - condition: {kind: ScaledJob, name: bake, type: Paused, status: "True", reason: ScaledJobPaused}
  - autoscaling.jobs_created: {name: bake, equals: 0}
