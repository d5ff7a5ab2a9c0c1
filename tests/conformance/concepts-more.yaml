# More conformance scenarios, area concepts: read from the source named in each; `checked: false` where no real control plane has confirmed it.
# The language is described in README.md.

- id: patch-cannot-rename
  area: concepts
  source: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/patch.go applyPatch; rest.go checkName
  given:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: c}, data: {a: "1"}}
  do:
  - patch: {kind: ConfigMap, name: c, type: merge, patch: {metadata: {name: z}}}
  expect:
  - rejected: {reason: BadRequest, message_contains: the name of the object (z) does not match the name on the URL (c)}

- id: patch-with-another-uid-is-invalid
  area: concepts
  source: staging/src/k8s.io/apiserver/pkg/registry/rest/update.go BeforeUpdate
  given:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: c}, data: {a: "1"}}
  do:
  - patch: {kind: ConfigMap, name: c, type: merge, patch: {metadata: {uid: z}}}
  expect:
  - rejected: {code: 422, message: 'ConfigMap "c" is invalid: metadata.uid: Invalid value: "z": field is immutable'}

- id: json-patch-replaces-what-is-not-there
  area: concepts
  source: gopkg.in/evanphx/json-patch.v4 patch.go replace (a missing key of an object is no error)
  given:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: c}, data: {a: "1"}}
  do:
  - patch: {kind: ConfigMap, name: c, type: json, patch: [{op: replace, path: /data/b, value: "2"}]}
  expect:
  - field: {kind: ConfigMap, name: c, path: data, equals: {a: "1", b: "2"}}

- id: get-endpoints-warns
  area: concepts
  source: staging/src/k8s.io/api/core/v1/lifecycle.go; apiserver/pkg/endpoints/deprecation/deprecation.go WarningMessage
  given:
  - {apiVersion: v1, kind: Service, metadata: {name: s}, spec: {selector: {app: web}, ports: [{port: 80}]}}
  do:
  - kubectl: get endpoints s
  expect:
  - output: {stderr_contains: "Warning: v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice"}

- id: namespaces-have-no-deletecollection
  area: concepts
  source: staging/src/k8s.io/apiserver/pkg/endpoints/installer.go; apimachinery/pkg/api/errors/errors.go NewGenericServerResponse
  do:
  - request: {method: DELETE, url: /api/v1/namespaces}
  expect:
  - rejected: {code: 405, message_contains: the server does not allow this method on the requested resource}

- id: print-priorityclass
  area: concepts
  source: pkg/printers/internalversion/printers_test.go TestPrintPriorityClass
  given:
  - {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}, value: 1000}
  expect:
  - table:
      kind: PriorityClass
      name: high
      columns: [NAME, VALUE, GLOBAL-DEFAULT, AGE, PREEMPTIONPOLICY]
      rows: [[high, "1000", "false", "*", PreemptLowerPriority]]

- id: cronjob-names-its-job-after-the-minute
  area: concepts
  source: pkg/controller/cronjob/cronjob_controllerv2.go getJobName; utils.go getTimeHashInMinutes
  checked: false
  given:
  - apiVersion: batch/v1
    kind: CronJob
    metadata: {name: a}
    spec:
      schedule: "* * * * *"
      jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: x}]}}}}
  do:
  - run: 61s
  expect:
  - names: {kind: Job, equals: [a-29453761]}

- id: print-succeeded-pod-stays-completed-while-terminating
  area: concepts
  source: pkg/printers/internalversion/printers_test.go TestPrintPod (test18)
  checked: false
  cluster: {images: {sim.test/ok: {exits: 0}}}
  given:
  - apiVersion: v1
    kind: Pod
    metadata: {name: p, finalizers: [example.com/hold]}
    spec: {restartPolicy: Never, containers: [{name: c, image: sim.test/ok}]}
  do:
  - delete: {kind: Pod, name: p}
  expect:
  - table: {kind: Pod, name: p, rows: [[p, 0/1, Completed, "0", "*"]]}

- id: ingress-class-field-and-annotation-may-agree
  area: concepts
  source: pkg/apis/networking/validation/validation.go ValidateIngressCreate
  do:
  - create:
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: i, annotations: {kubernetes.io/ingress.class: a}}
      spec: {ingressClassName: a, defaultBackend: {service: {name: s, port: {number: 80}}}}
  expect:
  - accepted: true

- id: strategic-patch-to-recreate-keeps-rollingupdate
  area: concepts
  source: pkg/apis/apps/validation/validation.go ValidateDeploymentStrategy; apps/v1 types.go (retainKeys is asked for by the client)
  given:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: d}
    spec:
      selector: {matchLabels: {app: d}}
      template: {metadata: {labels: {app: d}}, spec: {containers: [{name: c, image: x}]}}
  do:
  - patch: {kind: Deployment, name: d, patch: {spec: {strategy: {type: Recreate}}}}
  expect:
  - rejected: {reason: Invalid, field: spec.strategy.rollingUpdate}

- id: indexed-job-scales-completions-with-parallelism
  area: concepts
  source: pkg/apis/batch/validation/validation_test.go TestValidateJobUpdate
  given:
  - apiVersion: batch/v1
    kind: Job
    metadata: {name: j}
    spec:
      completions: 2
      parallelism: 2
      completionMode: Indexed
      template: {spec: {restartPolicy: Never, containers: [{name: c, image: x}]}}
  do:
  - patch: {kind: Job, name: j, patch: {spec: {completions: 3, parallelism: 3}}}
  expect:
  - count: {kind: Pod, equals: 3}

- id: sts-broken-update-outlives-its-template
  area: concepts
  source: pkg/controller/statefulset/stateful_set_control.go updateStatefulSet; docs (forced rollback)
  checked: false
  cluster: {images: {sim.test/bad: {ready: false}}}
  given:
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: d}
    spec:
      replicas: 2
      selector: {matchLabels: {app: d}}
      template: {metadata: {labels: {app: d}}, spec: {containers: [{name: c, image: "x:1"}]}}
  do:
  - kubectl: set image statefulset/d c=sim.test/bad
  - kubectl: set image statefulset/d c=x:1
  - run: 5m
  expect:
  - field: {kind: Pod, name: d-1, path: "spec.containers[0].image", equals: sim.test/bad}

- id: sts-pod-below-the-partition-comes-back-old
  area: concepts
  source: pkg/controller/statefulset/stateful_set_utils.go newVersionedStatefulSetPod
  given:
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: d}
    spec:
      replicas: 2
      updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 1}}
      selector: {matchLabels: {app: d}}
      template: {metadata: {labels: {app: d}}, spec: {containers: [{name: c, image: "x:1"}]}}
  do:
  - kubectl: set image statefulset/d c=x:2
  - delete: {kind: Pod, name: d-0}
  expect:
  - field: {kind: Pod, name: d-0, path: "spec.containers[0].image", equals: "x:1"}

- id: job-with-exit-code-rule-fails-at-once
  area: concepts
  source: pkg/controller/job/pod_failure_policy_test.go TestMatchPodFailurePolicy
  checked: false
  cluster: {images: {sim.test/exit42: {exits: 42}}}
  given:
  - apiVersion: batch/v1
    kind: Job
    metadata: {name: j}
    spec:
      podFailurePolicy: {rules: [{action: FailJob, onExitCodes: {operator: In, values: [42]}}]}
      template: {spec: {restartPolicy: Never, containers: [{name: c, image: sim.test/exit42}]}}
  do:
  - run: 5s
  expect:
  - condition: {kind: Job, name: j, type: Failed, reason: PodFailurePolicy}

- id: cron-step-from-a-number-runs-to-the-end
  area: concepts
  source: robfig/cron v3 parser.go getRange (N/step means N-max/step)
  checked: false
  expect:
  - cron_next:
      schedule: 5/20 * * * *
      after: "2026-01-01T00:01:30Z"
      next: ["2026-01-01T00:05:00Z", "2026-01-01T00:25:00Z", "2026-01-01T00:45:00Z", "2026-01-01T01:05:00Z"]

- id: cron-sunday-is-not-seven
  area: concepts
  source: robfig/cron v3 parser.go getRange, spec.go dow
  do:
  - kubectl: create cronjob a --image=x --schedule='0 * * * 7'
  expect:
  - rejected: {message_contains: "end of range (7) above maximum (6): 7"}

- id: quota-names-containers-without-requests
  area: concepts
  source: pkg/quota/v1/evaluator/core/pods.go Constraints; apiserver resourcequota controller.go CheckRequest
  given:
  - {apiVersion: v1, kind: ResourceQuota, metadata: {name: q}, spec: {hard: {limits.memory: 1Gi, requests.cpu: "1"}}}
  do:
  - create: {apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, image: x}, {name: d, image: x}]}}
  expect:
  - rejected:
      reason: Forbidden
      message_contains: "failed quota: q: must specify limits.memory for: c,d; requests.cpu for: c,d"

- id: limitrange-max-is-the-default-too
  area: concepts
  source: pkg/apis/core/v1/defaults_test.go TestSetDefaultLimitRangeItem
  given:
  - {apiVersion: v1, kind: LimitRange, metadata: {name: l}, spec: {limits: [{type: Container, max: {cpu: "1"}}]}}
  expect:
  - field: {kind: LimitRange, name: l, path: "spec.limits[0].defaultRequest.cpu", equals: "1"}

- id: eps-two-slices-where-a-named-port-differs
  area: concepts
  source: staging/src/k8s.io/endpointslice/reconciler_test.go TestReconcileEndpointSlicesNamedPorts
  given:
  - apiVersion: v1
    kind: Service
    metadata: {name: s}
    spec: {selector: {app: web}, ports: [{port: 80, targetPort: http}]}
  - apiVersion: v1
    kind: Pod
    metadata: {name: a, labels: {app: web}}
    spec: {containers: [{name: c, image: x, ports: [{name: http, containerPort: 8080}]}]}
  - apiVersion: v1
    kind: Pod
    metadata: {name: b, labels: {app: web}}
    spec: {containers: [{name: c, image: x, ports: [{name: http, containerPort: 9090}]}]}
  expect:
  - count: {kind: EndpointSlice, selector: kubernetes.io/service-name=s, equals: 2}

- id: service-back-to-clusterip-loses-its-nodeport
  area: concepts
  source: pkg/registry/core/service/strategy.go dropTypeDependentFields
  given:
  - {apiVersion: v1, kind: Service, metadata: {name: s}, spec: {type: NodePort, ports: [{port: 80, nodePort: 30080}]}}
  do:
  - patch: {kind: Service, name: s, patch: {spec: {type: ClusterIP}}}
  expect:
  - field: {kind: Service, name: s, path: "spec.ports[0].nodePort", absent: true}

- id: selector-greater-than-compares-numbers
  area: concepts
  source: staging/src/k8s.io/apimachinery/pkg/labels/selector_test.go TestRequirementSelectorMatching
  given:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: a, labels: {size: "5"}}}
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: b, labels: {size: "10"}}}
  expect:
  - names: {kind: ConfigMap, selector: size>5, equals: [b]}

- id: image-change-restarts-the-container-in-its-pod
  area: concepts
  source: pkg/kubelet/kuberuntime/kuberuntime_manager.go computePodActions containerChanged
  checked: false
  given:
  - {apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, image: x}]}}
  do:
  - kubectl: set image pod/p c=z
  expect:
  - event: {kind: Pod, name: p, reason: Killing, message_contains: "Container c definition changed, will be restarted"}

- id: startup-probe-holds-the-liveness-probe-back
  area: concepts
  source: pkg/kubelet/prober/worker_test.go TestStartupProbeDisabledByStarted
  checked: false
  cluster: {images: {sim.test/web: {listens: [8080]}}}
  given:
  - apiVersion: v1
    kind: Pod
    metadata: {name: p}
    spec:
      containers:
      - name: c
        image: sim.test/web
        startupProbe: {tcpSocket: {port: 81}, failureThreshold: 30}
        livenessProbe: {tcpSocket: {port: 81}}
  do:
  - run: 2m
  expect:
  - container: {pod: p, container: c, state: running, restarts: 0}

- id: scale-with-a-wrong-precondition
  area: concepts
  source: staging/src/k8s.io/kubectl/pkg/scale/scale.go PreconditionError
  given:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: d}
    spec:
      replicas: 2
      selector: {matchLabels: {app: d}}
      template: {metadata: {labels: {app: d}}, spec: {containers: [{name: c, image: x}]}}
  do:
  - kubectl: scale deployment d --replicas=5 --current-replicas=3
  expect:
  - rejected: {message_contains: "Expected replicas to be 3, was 2"}

- id: apply-without-replicas-that-it-once-set
  area: concepts
  source: staging/src/k8s.io/kubectl/pkg/cmd/apply/patcher.go; pkg/apis/apps/v1/defaults.go SetDefaults_Deployment
  do:
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: d}
      spec:
        replicas: 3
        selector: {matchLabels: {app: d}}
        template: {metadata: {labels: {app: d}}, spec: {containers: [{name: c, image: x}]}}
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: d}
      spec:
        selector: {matchLabels: {app: d}}
        template: {metadata: {labels: {app: d}}, spec: {containers: [{name: c, image: x}]}}
  expect:
  - replicas: {kind: Deployment, name: d, equals: 1}
