# More conformance scenarios, area annotations: read from the source named in each; `checked: false` where no real control plane has confirmed it.
# The language is described in README.md.

- id: fieldsel-grammar
  area: annotations
  source: staging/src/k8s.io/apimachinery/pkg/fields/selector_test.go
  cluster: {nodes: 0}
  given:
  - {apiVersion: v1, kind: Secret, metadata: {name: a}}
  - {apiVersion: v1, kind: Secret, metadata: {name: b}}
  expect:
  - names: {kind: Secret, field_selector: metadata.name=a, equals: [a]}
  - names: {kind: Secret, field_selector: metadata.name==a, equals: [a]}
  - names: {kind: Secret, field_selector: "metadata.name!=a,metadata.namespace=default", equals: [b]}
  - names: {kind: Secret, field_selector: "metadata.name=a,metadata.name=b", equals: []}
  - names: {kind: Secret, field_selector: ",metadata.name=a,", equals: [a]}
  - list_rejected:
      kind: Secret
      field_selector: metadata.name
      message_contains: "invalid selector: 'metadata.name'; can't understand 'metadata.name'"
  - list_rejected: {kind: Secret, field_selector: metadata.name in (a), message_contains: can't understand}
  - list_rejected: {kind: Secret, field_selector: metadata.name=a\b, message_contains: "invalid escape sequence: \\b"}
  - list_rejected:
      kind: Secret
      field_selector: metadata.name=a=b
      message_contains: "invalid field selector: unescaped character in value: 61"
  - list_rejected:
      kind: Pod
      field_selector: metadata.annotations.x=1
      message_contains: "field label not supported: metadata.annotations.x"
  - list_rejected:
      kind: Deployment
      field_selector: status.replicas=1
      message_contains: is not a known field selector

- id: sel-without-the-key
  area: annotations
  source: staging/src/k8s.io/apimachinery/pkg/labels/selector_test.go TestRequirementSelectorMatching
  cluster: {nodes: 0}
  given:
  - {apiVersion: v1, kind: Secret, metadata: {name: a, labels: {x: a}}}
  - {apiVersion: v1, kind: Secret, metadata: {name: b, labels: {x: b}}}
  - {apiVersion: v1, kind: Secret, metadata: {name: c}}
  - {apiVersion: v1, kind: Secret, metadata: {name: d, labels: {x: ""}}}
  expect:
  - names: {kind: Secret, selector: x!=a, equals: [b, c, d]}
  - names: {kind: Secret, selector: "x notin (a,b)", equals: [c, d]}
  - names: {kind: Secret, selector: x notin (), equals: [a, b, c]}
  - names: {kind: Secret, selector: "!x", equals: [c]}
  - names: {kind: Secret, selector: x=, equals: [d]}
  - names: {kind: Secret, selector: x!=, equals: [a, b, c]}
  - names: {kind: Secret, selector: "x,x!=a", equals: [b, d]}

- id: size-counts-bytes
  area: annotations
  source: staging/src/k8s.io/apimachinery/pkg/api/validation/objectmeta.go ValidateAnnotationsSize
  cluster: {nodes: 0}
  do:
  - create: {apiVersion: v1, kind: ConfigMap, metadata: {name: k, annotations: {a: "${repeat:ü:131072}"}}}
  expect:
  - rejected: {code: 422, field: metadata.annotations}

- id: label-says-what-it-did
  area: annotations
  source: staging/src/k8s.io/kubectl/pkg/cmd/label/label.go updateDataChangeMsg
  cluster: {nodes: 0}
  given:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: k, labels: {a: b}}}
  do:
  - kubectl: label cm k a-
  - check:
    - output: {exit: 0, stdout: configmap/k unlabeled}
  - kubectl: label cm k a=b c-
  expect:
  - output: {exit: 0, stdout: "label \"c\" not found.\nconfigmap/k labeled"}

- id: rollout-restart-is-an-annotation-of-the-template
  area: annotations
  source: staging/src/k8s.io/kubectl/pkg/polymorphichelpers/objectrestarter.go
  checked: false
  given:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: x:1}]}}
  do:
  - kubectl: rollout restart deploy/web
  - check:
    - output: {exit: 0, stdout: deployment.apps/web restarted}
  expect:
  - field:
      kind: Deployment
      name: web
      path: spec.template.metadata.annotations['kubectl.kubernetes.io/restartedAt']
      equals: "2026-01-01T00:00:00Z"
  - field:
      kind: Deployment
      name: web
      path: metadata.annotations['kubectl.kubernetes.io/restartedAt']
      absent: true
  - count: {kind: ReplicaSet, equals: 2}
  - count:
      kind: Pod
      where: {"metadata.annotations['kubectl.kubernetes.io/restartedAt']": "2026-01-01T00:00:00Z"}
      equals: 1

- id: rollout-undo-to-the-current-revision
  area: annotations
  source: staging/src/k8s.io/kubectl/pkg/polymorphichelpers/rollback.go
  given:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: x:1}]}}
  do:
  - kubectl: rollout undo deploy/web --to-revision=1
  expect:
  - output: {exit: 0, stdout: deployment.apps/web skipped rollback (current template already matches revision 1)}

- id: rollout-revisions-of-a-revived-replicaset
  area: annotations
  source: pkg/controller/deployment/util/deployment_util.go SetNewReplicaSetAnnotations
  given:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: x:1}]}}
  do:
  - kubectl: set image deploy/web c=x:2
  - kubectl: rollout undo deploy/web
  - kubectl: rollout undo deploy/web
  - kubectl: rollout undo deploy/web
  expect:
  - count:
      kind: ReplicaSet
      where:
        metadata.annotations['deployment.kubernetes.io/revision-history']: 1,3
        metadata.annotations['deployment.kubernetes.io/revision']: "5"
      equals: 1
  - count:
      kind: ReplicaSet
      where:
        metadata.annotations['deployment.kubernetes.io/revision-history']: "2"
        metadata.annotations['deployment.kubernetes.io/revision']: "4"
      equals: 1

- id: rollout-history-of-a-statefulset
  area: annotations
  source: staging/src/k8s.io/kubectl/pkg/polymorphichelpers/history_test.go
  note: a revision keeps the annotations that its StatefulSet had when it was made
  given:
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      replicas: 1
      selector: {matchLabels: {app: db}}
      template: {metadata: {labels: {app: db}}, spec: {containers: [{name: c, image: x:1}]}}
  do:
  - kubectl: annotate sts/db kubernetes.io/change-cause=one
  - kubectl: set image sts/db c=x:2
  - kubectl: annotate sts/db kubernetes.io/change-cause=two --overwrite
  - kubectl: rollout history sts/db
  expect:
  - output: {exit: 0, stdout: "statefulset.apps/db \nREVISION  CHANGE-CAUSE\n1         <none>\n2         one"}

- id: apply-removes-its-own-annotations-only
  area: annotations
  source: staging/src/k8s.io/kubectl/pkg/cmd/apply/apply_test.go
  cluster: {nodes: 0}
  do:
  - apply: {apiVersion: v1, kind: ConfigMap, metadata: {name: k, annotations: {a: "1", b: "2"}}}
  - kubectl: annotate cm k foreign=x
  - apply: {apiVersion: v1, kind: ConfigMap, metadata: {name: k, annotations: {a: "1"}}}
  expect:
  - field: {kind: ConfigMap, name: k, path: metadata.annotations.b, absent: true}
  - field: {kind: ConfigMap, name: k, path: metadata.annotations.foreign, equals: x}
  - field: {kind: ConfigMap, name: k, path: metadata.annotations.a, equals: "1"}

- id: apply-set-last-applied
  area: annotations
  source: staging/src/k8s.io/kubectl/pkg/cmd/apply/apply_set_last_applied.go
  cluster: {nodes: 0}
  given:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: k}}
  do:
  - kubectl: {command: apply set-last-applied -f -, stdin: {apiVersion: v1, kind: ConfigMap, metadata: {name: k}}}
  - check:
    - output:
        exit: 1
        contains: "no last-applied-configuration annotation found on resource: k, to create the annotation, run the command with --create-annotation"
  - kubectl:
      command: apply set-last-applied --create-annotation -f -
      stdin: {apiVersion: v1, kind: ConfigMap, metadata: {name: k}}
  expect:
  - output: {exit: 0, stdout: configmap/k configured}

- id: apply-moves-to-the-server
  area: annotations
  source: staging/src/k8s.io/client-go/util/csaupgrade
  cluster: {nodes: 0}
  do:
  - apply: {apiVersion: v1, kind: ConfigMap, metadata: {name: k, annotations: {a: "1", b: "1"}}}
  - apply:
      object: {apiVersion: v1, kind: ConfigMap, metadata: {name: k, annotations: {b: "1"}}}
      flags: "--server-side"
  expect:
  - field: {kind: ConfigMap, name: k, path: metadata.annotations.a, absent: true}
  - field: {kind: ConfigMap, name: k, path: metadata.annotations.b, equals: "1"}

- id: seccomp-annotation-must-name-a-profile
  area: annotations
  source: pkg/apis/core/validation/validation_test.go TestValidatePod
  do:
  - create:
      apiVersion: v1
      kind: Pod
      metadata: {name: p, annotations: {seccomp.security.alpha.kubernetes.io/pod: foo}}
      spec: {containers: [{name: c, image: x}]}
  expect:
  - rejected:
      code: 422
      field: metadata.annotations.seccomp.security.alpha.kubernetes.io/pod
      message_contains: must be a valid seccomp profile

- id: apparmor-annotation-of-no-container
  area: annotations
  source: pkg/apis/core/validation/validation_test.go TestValidatePod
  do:
  - create:
      apiVersion: v1
      kind: Pod
      metadata: {name: p, annotations: {container.apparmor.security.beta.kubernetes.io/other: runtime/default}}
      spec: {containers: [{name: c, image: x}]}
  expect:
  - rejected:
      code: 422
      field: metadata.annotations[container.apparmor.security.beta.kubernetes.io/other]
      message_contains: 'Invalid value: "other": container not found'

- id: apparmor-annotation-becomes-a-field
  area: annotations
  source: pkg/registry/core/pod/strategy_test.go TestApplyAppArmorVersionSkew
  do:
  - create:
      apiVersion: v1
      kind: Pod
      metadata: {name: p, annotations: {container.apparmor.security.beta.kubernetes.io/c: localhost/foo}}
      spec: {containers: [{name: c, image: x}]}
  expect:
  - accepted: true
  - warning:
      message_contains: 'metadata.annotations[container.apparmor.security.beta.kubernetes.io/c]: deprecated since v1.30; use the "appArmorProfile" field instead'
  - field:
      kind: Pod
      name: p
      path: spec.containers[0].securityContext.appArmorProfile
      equals: {type: Localhost, localhostProfile: foo}

- id: deletion-cost-forms
  area: annotations
  source: pkg/apis/core/validation/validation_test.go TestValidatePod
  given:
  - apiVersion: v1
    kind: Pod
    metadata: {name: a, annotations: {controller.kubernetes.io/pod-deletion-cost: "-2147483648"}}
    spec: {containers: [{name: c, image: x}]}
  do:
  - kubectl: annotate --overwrite pod a controller.kubernetes.io/pod-deletion-cost=+10
  - check:
    - output: {exit: 1, stderr_contains: 'Invalid value: "+10": must be a 32bit integer'}
  - kubectl: annotate --overwrite pod a controller.kubernetes.io/pod-deletion-cost=008
  - check:
    - output: {exit: 1, stderr_contains: 'Invalid value: "008": must be a 32bit integer'}
  - kubectl: annotate --overwrite pod a controller.kubernetes.io/pod-deletion-cost=2147483648
  - check:
    - output: {exit: 1, stderr_contains: must be a 32bit integer}
  - kubectl: annotate --overwrite pod a controller.kubernetes.io/pod-deletion-cost=
  expect:
  - output: {exit: 1, stderr_contains: must be a 32bit integer}

- id: default-storage-class-for-claims-that-wait
  area: annotations
  source: pkg/controller/volume/persistentvolume/pv_controller_test.go TestRetroactiveStorageClassAssignment
  given:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: c}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: none}
    spec: {storageClassName: "", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  do:
  - create:
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: a, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
      provisioner: x.y/z
  - run: 30s
  expect:
  - field: {kind: PersistentVolumeClaim, name: c, path: spec.storageClassName, equals: a}
  - field: {kind: PersistentVolumeClaim, name: none, path: spec.storageClassName, equals: ""}

- id: limit-ranger-tells-what-it-set
  area: annotations
  source: plugin/pkg/admission/limitranger/admission_test.go
  given:
  - apiVersion: v1
    kind: LimitRange
    metadata: {name: l}
    spec: {limits: [{type: Container, default: {cpu: 200m}, defaultRequest: {cpu: 100m, memory: 5Mi}}]}
  do:
  - create: {apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, image: x}]}}
  expect:
  - field:
      kind: Pod
      name: p
      path: metadata.annotations['kubernetes.io/limit-ranger']
      equals: "LimitRanger plugin set: cpu, memory request for container c; cpu limit for container c"

- id: deletion-cost-comes-after-readiness
  area: annotations
  source: pkg/controller/controller_utils_test.go TestSortingActivePodsWithRanks
  checked: false
  cluster: {images: {notready: {ready: false}}}
  given:
  - apiVersion: v1
    kind: Pod
    metadata: {name: unready, labels: {a: b}, annotations: {controller.kubernetes.io/pod-deletion-cost: "1000"}}
    spec: {containers: [{name: c, image: notready}]}
  - apiVersion: v1
    kind: Pod
    metadata: {name: cheap, labels: {a: b}, annotations: {controller.kubernetes.io/pod-deletion-cost: "-100"}}
    spec: {containers: [{name: c, image: x}]}
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata: {name: rs}
    spec:
      replicas: 2
      selector: {matchLabels: {a: b}}
      template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: x}]}}
  do:
  - kubectl: scale rs rs --replicas=1
  expect:
  - names: {kind: Pod, equals: [cheap]}

- id: rollout-annotations-that-stay-with-the-deployment
  area: annotations
  source: pkg/controller/deployment/util/deployment_util.go annotationsToSkip
  given:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: d}
    spec:
      selector: {matchLabels: {a: b}}
      template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: x}]}}
  do:
  - kubectl: annotate deploy d kubectl.kubernetes.io/last-applied-configuration={} deprecated.deployment.rollback.to=1 team=blue
  expect:
  - count:
      kind: ReplicaSet
      where:
        metadata.annotations.team: blue
        metadata.annotations['kubectl.kubernetes.io/last-applied-configuration']: null
        metadata.annotations['deprecated.deployment.rollback.to']: null
      equals: 1

- id: rollout-rolled-back-by-an-annotation
  area: annotations
  source: pkg/controller/deployment/rollback.go
  note: left of the field rollbackTo of former versions
  given:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: x:1}]}}
  do:
  - kubectl: set image deploy/web c=x:2
  - kubectl: annotate deploy/web deprecated.deployment.rollback.to=1
  expect:
  - field: {kind: Deployment, name: web, path: "spec.template.spec.containers[0].image", equals: x:1}
  - field: {kind: Deployment, name: web, path: metadata.annotations, equals: {deployment.kubernetes.io/revision: "3"}}
  - event:
      kind: Deployment
      name: web
      type: Normal
      reason: DeploymentRollback
      message_contains: Rolled back deployment "web" to revision 1

- id: pod-security-reads-labels-only
  area: annotations
  source: staging/src/k8s.io/pod-security-admission/api/helpers.go PolicyToEvaluate
  given:
  - apiVersion: v1
    kind: Namespace
    metadata: {name: ann, annotations: {pod-security.kubernetes.io/enforce: restricted}}
  - {apiVersion: v1, kind: Namespace, metadata: {name: lab, labels: {pod-security.kubernetes.io/enforce: restricted}}}
  do:
  - create:
      apiVersion: v1
      kind: Pod
      metadata: {name: p, namespace: ann}
      spec: {containers: [{name: c, image: x}]}
  - check:
    - accepted: true
  - create:
      apiVersion: v1
      kind: Pod
      metadata: {name: p, namespace: lab}
      spec: {containers: [{name: c, image: x}]}
  expect:
  - rejected: {code: 403, message_contains: violates PodSecurity "restricted:latest"}

- id: patch-with-a-number
  area: annotations
  source: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/patch.go applyPatchToCurrentObject
  cluster: {nodes: 0}
  given:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: k, annotations: {a: "1", b: "2"}}}
  do:
  - patch: {kind: ConfigMap, name: k, type: merge, patch: {metadata: {annotations: {c: 5}}}}
  - check:
    - rejected:
        code: 422
        message_contains: "json: cannot unmarshal number into Go struct field ObjectMeta.metadata.annotations of type string"
  - kubectl: patch cm k -p '{"metadata":{"annotations":{"c":5}}}'
  expect:
  - output:
      exit: 1
      stderr_contains: 'The request is invalid: patch: Invalid value: "map[metadata:map[annotations:map[c:5]]]": cannot convert int64 to string'

- id: node-ttl-annotation
  area: annotations
  source: pkg/controller/ttl/ttl_controller_test.go
  given:
  - {apiVersion: v1, kind: Node, metadata: {name: mine}}
  expect:
  - field: {kind: Node, name: mine, path: "metadata.annotations['node.alpha.kubernetes.io/ttl']", equals: "0"}
  - field: {kind: Node, name: n1, path: "metadata.annotations['node.alpha.kubernetes.io/ttl']", equals: "0"}
