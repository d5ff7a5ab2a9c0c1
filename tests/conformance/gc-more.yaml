# More conformance scenarios, area gc: read from the source named in each; `checked: false` where no real control plane has confirmed it.
# The language is described in README.md.

- id: gc-dependents-go-with-the-definition-of-their-owner
  area: gc
  source: test/integration/garbagecollector/garbage_collector_test.go TestCRDDeletionCascading
  note: the kind of the owner is not served any more when its dependents are looked at
  checked: false
  given:
  - apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: {name: foos.example.com}
    spec:
      group: example.com
      scope: Namespaced
      names: {plural: foos, singular: foo, kind: Foo, listKind: FooList}
      versions:
      - name: v1
        served: true
        storage: true
        schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
  do:
  - create: {apiVersion: example.com/v1, kind: Foo, metadata: {name: f}}
  - create:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: dep
        ownerReferences: [{apiVersion: example.com/v1, kind: Foo, name: f, uid: "${Foo/f:metadata.uid}"}]
  - check:
    - exists: {kind: ConfigMap, name: dep}
  - delete: {kind: CustomResourceDefinition, name: foos.example.com}
  expect:
  - absent: {kind: ConfigMap, name: dep}

- id: gc-core-and-custom-objects-own-each-other
  area: gc
  source: test/integration/garbagecollector/garbage_collector_test.go TestMixedRelationships
  checked: false
  given:
  - apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: {name: foos.example.com}
    spec:
      group: example.com
      scope: Namespaced
      names: {plural: foos, singular: foo, kind: Foo, listKind: FooList}
      versions:
      - name: v1
        served: true
        storage: true
        schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
  do:
  - create: {apiVersion: example.com/v1, kind: Foo, metadata: {name: co}}
  - create:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: coredep
        ownerReferences: [{apiVersion: example.com/v1, kind: Foo, name: co, uid: "${Foo/co:metadata.uid}"}]
  - create: {apiVersion: v1, kind: ConfigMap, metadata: {name: coreowner}}
  - create:
      apiVersion: example.com/v1
      kind: Foo
      metadata:
        name: cd
        ownerReferences:
        - {apiVersion: v1, kind: ConfigMap, name: coreowner, uid: "${ConfigMap/coreowner:metadata.uid}"}
  - delete: {kind: Foo, name: co, propagation: Foreground}
  - delete: {kind: ConfigMap, name: coreowner, propagation: Foreground}
  expect:
  - absent: {kind: Foo, name: cd}
  - absent: {kind: ConfigMap, name: coredep}

- id: gc-circle-of-three-owners
  area: gc
  source: test/e2e/apimachinery/garbage_collector.go "should not be blocked by dependency circle"
  given:
  - {apiVersion: v1, kind: Pod, metadata: {name: pod1}, spec: {containers: [{name: c, image: x}]}}
  - {apiVersion: v1, kind: Pod, metadata: {name: pod2}, spec: {containers: [{name: c, image: x}]}}
  - {apiVersion: v1, kind: Pod, metadata: {name: pod3}, spec: {containers: [{name: c, image: x}]}}
  do:
  - patch:
      kind: Pod
      name: pod1
      patch:
        metadata:
          ownerReferences:
          - apiVersion: v1
            kind: Pod
            name: pod3
            uid: ${Pod/pod3:metadata.uid}
            controller: true
            blockOwnerDeletion: true
  - patch:
      kind: Pod
      name: pod2
      patch:
        metadata:
          ownerReferences:
          - apiVersion: v1
            kind: Pod
            name: pod1
            uid: ${Pod/pod1:metadata.uid}
            controller: true
            blockOwnerDeletion: true
  - patch:
      kind: Pod
      name: pod3
      patch:
        metadata:
          ownerReferences:
          - apiVersion: v1
            kind: Pod
            name: pod2
            uid: ${Pod/pod2:metadata.uid}
            controller: true
            blockOwnerDeletion: true
  - delete: {kind: Pod, name: pod1, propagation: Foreground}
  - run: 60s
  expect:
  - count: {kind: Pod, equals: 0}

- id: gc-foreground-twice-with-a-finalizer
  area: gc
  source: test/integration/garbagecollector/garbage_collector_test.go TestDoubleDeletionWithFinalizer
  given:
  - {apiVersion: v1, kind: Pod, metadata: {name: p, finalizers: [x/y]}, spec: {containers: [{name: c, image: x}]}}
  do:
  - delete: {kind: Pod, name: p, propagation: Foreground, grace_period: 0s}
  - check:
    - field: {kind: Pod, name: p, path: metadata.finalizers, equals: [x/y]}
  - delete: {kind: Pod, name: p, propagation: Foreground, grace_period: 0s}
  - patch: {kind: Pod, name: p, type: merge, patch: {metadata: {finalizers: null}}}
  expect:
  - absent: {kind: Pod, name: p}

- id: gc-foreground-deletion-turned-into-orphaning
  area: gc
  source: staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go deletionFinalizersForGarbageCollection
  note: what the last deletion says counts, as long as the object is there
  given:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: owner}}
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: dep
      ownerReferences:
      - apiVersion: v1
        kind: ConfigMap
        name: owner
        uid: ${ConfigMap/owner:metadata.uid}
        blockOwnerDeletion: true
  do:
  - patch: {kind: ConfigMap, name: dep, type: merge, patch: {metadata: {finalizers: [a.b/c]}}}
  - delete: {kind: ConfigMap, name: owner, propagation: Foreground}
  - delete: {kind: ConfigMap, name: owner, propagation: Orphan}
  expect:
  - absent: {kind: ConfigMap, name: owner}
  - terminating: {kind: ConfigMap, name: dep}
  - field: {kind: ConfigMap, name: dep, path: metadata.ownerReferences, absent: true}

- id: gc-finalizer-orphan-is-a-standing-policy
  area: gc
  source: staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go shouldOrphanDependents
  given:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: owner, finalizers: [orphan]}}
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: dep
      ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: owner, uid: "${ConfigMap/owner:metadata.uid}"}]
  do:
  - delete: {kind: ConfigMap, name: owner}
  expect:
  - absent: {kind: ConfigMap, name: owner}
  - exists: {kind: ConfigMap, name: dep}
  - field: {kind: ConfigMap, name: dep, path: metadata.ownerReferences, absent: true}

- id: gc-policy-of-the-deletion-beats-the-finalizer
  area: gc
  source: staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go shouldOrphanDependents
  given:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: owner, finalizers: [orphan]}}
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: dep
      ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: owner, uid: "${ConfigMap/owner:metadata.uid}"}]
  do:
  - delete: {kind: ConfigMap, name: owner, propagation: Background}
  expect:
  - absent: {kind: ConfigMap, name: owner}
  - absent: {kind: ConfigMap, name: dep}

- id: gc-policy-is-ignored-while-a-pod-is-ending
  area: gc
  source: staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go updateForGracefulDeletionAndFinalizers
  checked: false
  cluster: {images: {hang: {ignores_sigterm: true}}}
  given:
  - {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: c, image: hang}]}}
  do:
  - delete: {kind: Pod, name: a}
  - delete: {kind: Pod, name: a, propagation: Foreground}
  expect:
  - field: {kind: Pod, name: a, path: metadata.finalizers, absent: true}

- id: gc-one-way-to-say-the-policy
  area: gc
  source: staging/src/k8s.io/apimachinery/pkg/apis/meta/v1/validation/validation_test.go TestInvalidDeleteOptions
  given:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: a}}
  do:
  - request:
      method: DELETE
      url: /api/v1/namespaces/default/configmaps/a
      body: {orphanDependents: true, propagationPolicy: Foreground}
      as: r
  expect:
  - response: {of: r, code: 422, message_contains: orphanDependents and deletionPropagation cannot be both set}

- id: gc-name-of-a-terminating-object-is-taken
  area: gc
  source: staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go create
  given:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: a, finalizers: [example.com/hold]}}
  do:
  - delete: {kind: ConfigMap, name: a}
  - create: {apiVersion: v1, kind: ConfigMap, metadata: {name: a}}
  expect:
  - rejected: {code: 409, reason: AlreadyExists, message: 'object is being deleted: configmaps "a" already exists'}

- id: gc-repeated-owner-reference-is-stored-once
  area: gc
  source: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/rest.go dedupOwnerReferencesAndAddWarning
  given:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: o}}
  do:
  - create:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: a
        ownerReferences:
        - {apiVersion: v1, kind: ConfigMap, name: o, uid: "${ConfigMap/o:metadata.uid}"}
        - {apiVersion: v1, kind: ConfigMap, name: o, uid: "${ConfigMap/o:metadata.uid}"}
  expect:
  - warning:
      message_contains: ".metadata.ownerReferences contains duplicate entries; API server dedups owner references in 1.20+, and may reject such requests as early as 1.24; please fix your requests; duplicate UID(s) observed: "
  - field: {kind: ConfigMap, name: a, path: "metadata.ownerReferences[1]", absent: true}

- id: gc-owner-of-an-unknown-kind-keeps-its-dependent
  area: gc
  source: pkg/controller/garbagecollector/garbagecollector_test.go TestConflictingData
  checked: false
  given:
  - apiVersion: v1
    kind: ConfigMap
    metadata: {name: dep, ownerReferences: [{apiVersion: nope.example.com/v1, kind: Nope, name: no-such, uid: u-1}]}
  do:
  - run: 10m
  expect:
  - exists: {kind: ConfigMap, name: dep}

- id: gc-cluster-scoped-child-of-a-namespaced-owner-stays
  area: gc
  source: pkg/controller/garbagecollector/garbagecollector_test.go TestConflictingData
  given:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: owner}}
  do:
  - create:
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata:
        name: pc
        ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: owner, uid: "${ConfigMap/owner:metadata.uid}"}]
      value: 3
  - delete: {kind: ConfigMap, name: owner}
  - run: 1m
  expect:
  - exists: {kind: PriorityClass, name: pc}
  - event:
      kind: PriorityClass
      name: pc
      reason: OwnerRefInvalidNamespace
      message_contains: does not exist in namespace ""

- id: gc-owner-named-by-another-version
  area: gc
  source: pkg/controller/garbagecollector/garbagecollector_test.go TestConflictingData
  given:
  - apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata: {name: h}
    spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}
  do:
  - create:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: dep
        ownerReferences:
        - apiVersion: autoscaling/v1
          kind: HorizontalPodAutoscaler
          name: h
          uid: ${HorizontalPodAutoscaler/h:metadata.uid}
  - run: 30s
  - check:
    - exists: {kind: ConfigMap, name: dep}
  - delete: {kind: HorizontalPodAutoscaler, name: h}
  expect:
  - absent: {kind: ConfigMap, name: dep}

- id: gc-finalizer-needs-a-domain
  area: gc
  source: pkg/apis/core/validation/validation.go validateKubeFinalizerName
  do:
  - create: {apiVersion: v1, kind: ConfigMap, metadata: {name: x, finalizers: [hold]}}
  expect:
  - rejected:
      code: 422
      field: metadata.finalizers[0]
      message_contains: name is neither a standard finalizer name nor is it fully qualified

- id: gc-finalizer-of-a-custom-resource-warns
  area: gc
  source: staging/src/k8s.io/apiextensions-apiserver/pkg/registry/customresource/strategy.go generateWarningsFromObj
  checked: false
  given:
  - apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: {name: foos.example.com}
    spec:
      group: example.com
      scope: Namespaced
      names: {plural: foos, singular: foo, kind: Foo, listKind: FooList}
      versions:
      - name: v1
        served: true
        storage: true
        schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
  do:
  - create: {apiVersion: example.com/v1, kind: Foo, metadata: {name: f, finalizers: [hold]}}
  expect:
  - accepted: true
  - warning: {message_contains: 'metadata.finalizers: "hold": prefer a domain-qualified finalizer name'}

- id: gc-namespace-tells-what-holds-it
  area: gc
  source: pkg/controller/namespace/deletion/status_condition_utils_test.go
  given:
  - {apiVersion: v1, kind: Namespace, metadata: {name: t}}
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: x, namespace: t, finalizers: [example.com/hold]}}
  do:
  - delete: {kind: Namespace, name: t}
  - check:
    - field: {kind: Namespace, name: t, path: status.phase, equals: Terminating}
    - field: {kind: Namespace, name: t, path: spec.finalizers, equals: [kubernetes]}
  - create: {apiVersion: v1, kind: ConfigMap, metadata: {name: new, namespace: t}}
  - check:
    - rejected:
        code: 403
        message_contains: 'configmaps "new" is forbidden: unable to create new content in namespace t because it is being terminated'
  - run: 10s
  - check:
    - condition:
        kind: Namespace
        name: t
        type: NamespaceContentRemaining
        reason: SomeResourcesRemain
        message_contains: "Some resources are remaining: configmaps. has 1 resource instances"
    - condition:
        kind: Namespace
        name: t
        type: NamespaceFinalizersRemaining
        reason: SomeFinalizersRemain
        message_contains: "Some content in the namespace has finalizers remaining: example.com/hold in 1 resource instances"
    - condition:
        kind: Namespace
        name: t
        type: NamespaceDeletionContentFailure
        status: "False"
        reason: ContentDeleted
    - condition:
        kind: Namespace
        name: t
        type: NamespaceDeletionDiscoveryFailure
        status: "False"
        reason: ResourcesDiscovered
  - patch: {kind: ConfigMap, name: x, namespace: t, type: merge, patch: {metadata: {finalizers: null}}}
  - run: 20s
  expect:
  - absent: {kind: Namespace, name: t}

- id: gc-namespace-finalizers-change-only-through-finalize
  area: gc
  source: pkg/registry/core/namespace/strategy.go PrepareForUpdate
  given:
  - {apiVersion: v1, kind: Namespace, metadata: {name: t}}
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: x, namespace: t, finalizers: [example.com/hold]}}
  do:
  - delete: {kind: Namespace, name: t}
  - run: 10s
  - patch: {kind: Namespace, name: t, type: merge, patch: {spec: {finalizers: []}}}
  expect:
  - exists: {kind: Namespace, name: t}
  - field: {kind: Namespace, name: t, path: spec.finalizers, equals: [kubernetes]}

- id: gc-cascade-was-a-boolean
  area: gc
  source: staging/src/k8s.io/kubectl/pkg/cmd/delete/delete_flags.go parseCascadingFlag
  given:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 2
      selector: {matchLabels: {app: web}}
      template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: x:1}]}}
  do:
  - kubectl: delete deploy web --cascade=true
  expect:
  - output:
      exit: 0
      contains: "--cascade=true is deprecated (boolean value) and can be replaced with --cascade=background."

- id: gc-new-deployment-adopts-what-an-orphaning-left
  area: gc
  source: test/e2e/apimachinery/garbage_collector.go "should orphan RS created by deployment when deleteOptions.PropagationPolicy is Orphan"
  given:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 2
      selector: {matchLabels: {app: web}}
      template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: x:1}]}}
  do:
  - kubectl: delete deploy web --cascade=orphan
  - check:
    - count: {kind: ReplicaSet, where: {metadata.ownerReferences: null}, equals: 1}
    - count: {kind: Pod, equals: 2}
  - create:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 2
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: x:1}]}}
  expect:
  - count: {kind: ReplicaSet, equals: 1}
  - count: {kind: ReplicaSet, where: {"metadata.ownerReferences[0].name": web}, equals: 1}
  - count: {kind: Pod, equals: 2}

- id: gc-grace-period-only-shrinks
  area: gc
  source: staging/src/k8s.io/apiserver/pkg/registry/rest/delete.go BeforeDelete
  checked: false
  cluster: {images: {hang: {ignores_sigterm: true}}}
  given:
  - apiVersion: v1
    kind: Pod
    metadata: {name: a}
    spec: {terminationGracePeriodSeconds: 600, containers: [{name: c, image: hang}]}
  do:
  - delete: {kind: Pod, name: a}
  - delete: {kind: Pod, name: a, grace_period: 900s}
  - check:
    - field: {kind: Pod, name: a, path: metadata.deletionGracePeriodSeconds, equals: 600}
  - delete: {kind: Pod, name: a, grace_period: 10s}
  - check:
    - field: {kind: Pod, name: a, path: metadata.deletionGracePeriodSeconds, equals: 10}
  - run: 15s
  expect:
  - absent: {kind: Pod, name: a}

- id: gc-claim-is-held-by-a-finished-pod
  area: gc
  source: pkg/controller/volume/pvcprotection/pvc_protection_controller_test.go "pod with the PVC finished but is not deleted"
  note: only the deletion of the pod lets the claim go
  checked: false
  cluster: {images: {ok: {exits: 0}}}
  given:
  - apiVersion: v1
    kind: PersistentVolume
    metadata: {name: pv}
    spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], storageClassName: m, hostPath: {path: /data/x}}
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: c}
    spec: {accessModes: [ReadWriteOnce], storageClassName: m, resources: {requests: {storage: 1Gi}}}
  - apiVersion: v1
    kind: Pod
    metadata: {name: p}
    spec:
      restartPolicy: Never
      containers: [{name: c, image: ok}]
      volumes: [{name: d, persistentVolumeClaim: {claimName: c}}]
  do:
  - delete: {kind: PersistentVolumeClaim, name: c}
  - check:
    - field: {kind: Pod, name: p, path: status.phase, equals: Succeeded}
    - terminating: {kind: PersistentVolumeClaim, name: c}
  - delete: {kind: Pod, name: p}
  expect:
  - absent: {kind: PersistentVolumeClaim, name: c}
  - field: {kind: PersistentVolume, name: pv, path: status.phase, equals: Released}

- id: ttl-extended-in-time
  area: gc
  source: pkg/controller/ttlafterfinished/ttlafterfinished_controller.go processTTL
  checked: false
  cluster: {images: {ok: {exits: 0}}}
  do:
  - create:
      apiVersion: batch/v1
      kind: Job
      metadata: {name: j}
      spec:
        ttlSecondsAfterFinished: 10
        template: {spec: {restartPolicy: Never, containers: [{name: c, image: ok}]}}
  - run: 5s
  - patch: {kind: Job, name: j, type: merge, patch: {spec: {ttlSecondsAfterFinished: 100}}}
  - run: 60s
  - check:
    - exists: {kind: Job, name: j}
  - run: 40s
  expect:
  - absent: {kind: Job, name: j}

- id: ttl-counts-from-the-end-of-the-job
  area: gc
  source: pkg/controller/ttlafterfinished/ttlafterfinished_controller_test.go TestTimeLeft
  checked: false
  cluster: {images: {slow: {exits: {code: 0, after: 30s}}}}
  do:
  - create:
      apiVersion: batch/v1
      kind: Job
      metadata: {name: j}
      spec:
        ttlSecondsAfterFinished: 60
        template: {spec: {restartPolicy: Never, containers: [{name: c, image: slow}]}}
  - run: 85s
  - check:
    - exists: {kind: Job, name: j}
  - run: 10s
  expect:
  - absent: {kind: Job, name: j}

- id: history-revision-revived-by-undo-counts-as-new
  area: gc
  source: pkg/controller/deployment/sync_test.go TestDeploymentController_cleanupDeploymentOrder
  given:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: x:1}]}}
  do:
  - patch: {kind: Deployment, name: web, patch: {spec: {revisionHistoryLimit: 2}}}
  - kubectl: set image deploy/web c=x:2
  - kubectl: set image deploy/web c=x:3
  - kubectl: rollout undo deploy/web --to-revision=1
  - kubectl: set image deploy/web c=x:4
  expect:
  - count: {kind: ReplicaSet, equals: 3}
  - count: {kind: ReplicaSet, where: {"spec.template.spec.containers[0].image": x:2}, equals: 0}
  - count: {kind: ReplicaSet, where: {"spec.template.spec.containers[0].image": x:1}, equals: 1}

- id: history-of-a-statefulset
  area: gc
  source: pkg/controller/statefulset/stateful_set_control.go truncateHistory
  given:
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      replicas: 1
      revisionHistoryLimit: 1
      selector: {matchLabels: {app: db}}
      template: {metadata: {labels: {app: db}}, spec: {containers: [{name: c, image: x:1}]}}
  do:
  - kubectl: set image sts/db c=x:2
  - kubectl: set image sts/db c=x:3
  - kubectl: set image sts/db c=x:4
  expect:
  - count: {kind: ControllerRevision, equals: 2}
  - count: {kind: ControllerRevision, where: {revision: 4}, equals: 1}

- id: cronjob-history-counts-jobs-made-by-hand
  area: gc
  source: pkg/controller/cronjob/cronjob_controllerv2_test.go TestControllerV2CleanupFinishedJobs
  checked: false
  cluster: {images: {slow: {exits: {code: 0, after: 30s}}}}
  given:
  - apiVersion: batch/v1
    kind: CronJob
    metadata: {name: cj}
    spec:
      schedule: 0 0 1 1 *
      successfulJobsHistoryLimit: 1
      jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: slow}]}}}}
  do:
  - kubectl: create job m1 --from=cronjob/cj
  - check:
    - event:
        kind: CronJob
        name: cj
        type: Warning
        reason: UnexpectedJob
        message_contains: "Saw a job that the controller did not create or forgot: m1"
    - field: {kind: Job, name: m1, path: "metadata.annotations['cronjob.kubernetes.io/instantiate']", equals: manual}
    - field: {kind: Job, name: m1, path: "metadata.ownerReferences[0].name", equals: cj}
  - run: 40s
  - kubectl: create job m2 --from=cronjob/cj
  - run: 40s
  expect:
  - names: {kind: Job, equals: [m2]}

- id: podgc-counts-all-namespaces-and-breaks-ties-by-name
  area: gc
  source: pkg/controller/podgc/gc_controller_test.go TestGCTerminated
  checked: false
  cluster:
    images: {ok: {exits: 0}, bad: {exits: 1}}
    flags: {kube-controller-manager: {terminated-pod-gc-threshold: 1}}
  given:
  - {apiVersion: v1, kind: Namespace, metadata: {name: o}}
  - apiVersion: v1
    kind: Pod
    metadata: {name: b, namespace: o}
    spec: {restartPolicy: Never, containers: [{name: c, image: ok}]}
  - apiVersion: v1
    kind: Pod
    metadata: {name: a}
    spec: {restartPolicy: Never, containers: [{name: c, image: bad}]}
  - apiVersion: v1
    kind: Pod
    metadata: {name: run}
    spec: {restartPolicy: Never, containers: [{name: c, image: x}]}
  do:
  - run: 25s
  expect:
  - names: {kind: Pod, equals: [run]}
  - names: {kind: Pod, namespace: o, equals: [b]}

- id: podgc-terminating-and-never-scheduled
  area: gc
  source: pkg/controller/podgc/gc_controller_test.go TestGCUnscheduledTerminating
  given:
  - apiVersion: v1
    kind: Pod
    metadata: {name: a, finalizers: [x.y/z]}
    spec: {nodeSelector: {a: b}, containers: [{name: c, image: x}]}
  do:
  - delete: {kind: Pod, name: a}
  - run: 25s
  expect:
  - terminating: {kind: Pod, name: a}
  - field: {kind: Pod, name: a, path: status.phase, equals: Failed}

- id: podgc-node-appears-after-the-quarantine
  area: gc
  source: pkg/controller/podgc/gc_controller_test.go TestGCOrphaned
  checked: false
  given:
  - {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {nodeName: late, containers: [{name: c, image: x}]}}
  do:
  - run: 45s
  - create: {apiVersion: v1, kind: Node, metadata: {name: late}}
  - run: 2m
  expect:
  - exists: {kind: Pod, name: a}

- id: podgc-out-of-service-node-that-is-ready
  area: gc
  source: pkg/controller/podgc/gc_controller_test.go TestGCTerminating
  checked: false
  cluster: {nodes: 1, images: {hang: {ignores_sigterm: true}}}
  given:
  - apiVersion: v1
    kind: Pod
    metadata: {name: a}
    spec:
      terminationGracePeriodSeconds: 300
      tolerations: [{operator: Exists}]
      containers: [{name: c, image: hang}]
  do:
  - kubectl: taint node n1 node.kubernetes.io/out-of-service=x:NoExecute
  - delete: {kind: Pod, name: a}
  - run: 60s
  expect:
  - terminating: {kind: Pod, name: a}

- id: imagegc-ties-broken-by-first-detection
  area: gc
  source: pkg/kubelet/images/image_gc_manager_test.go TestFreeSpaceTiesBrokenByDetectedTime
  checked: false
  do:
  - kubelet.collect_images:
      now: 10000s
      capacity: 1000
      available: 100
      images:
      - {id: a, size: 60, last_used: 50s, first_detected: 9s}
      - {id: b, size: 60, last_used: 50s, first_detected: 3s}
      - {id: c, size: 60, last_used: 20s, first_detected: 9s}
      - {id: p, size: 60, pinned: true, last_used: 1s, first_detected: 1s}
      - {id: u, size: 60, in_use: true, last_used: 1s, first_detected: 1s}
  expect:
  - kubelet.images_removed: [c, b]
