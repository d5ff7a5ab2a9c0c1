# More conformance scenarios, area rbac: read from the source named in each; `checked: false` where no real control plane has confirmed it.
# The language is described in README.md.

fixtures:
  wes:                      # wes may write every RBAC object everywhere, and holds no other right
    cluster: {nodes: 0}
    given:
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: wes}
      rules: [{apiGroups: [rbac.authorization.k8s.io], resources: ["*"], verbs: [get, create, update, patch, delete]}]
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: wes}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: wes}
      subjects: [{kind: User, name: wes}]
  reader:                   # ann gets single pods, nodes and workloads, and neither lists nor watches
    cluster: {nodes: 1}
    given:
    - {apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, image: nginx}]}}
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: nginx}]}}
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: reader}
      rules: [{apiGroups: ["", apps], resources: [pods, nodes, deployments], verbs: [get]}]
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: reader}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: reader}
      subjects: [{kind: User, name: ann}]
  two-nodes:                # a pod on each; bot is the account of the one on n1
    cluster: {nodes: 2}
    given:
    - {apiVersion: v1, kind: ServiceAccount, metadata: {name: bot}}
    - apiVersion: v1
      kind: Pod
      metadata: {name: p1}
      spec: {nodeName: n1, serviceAccountName: bot, containers: [{name: c, image: nginx}]}
    - {apiVersion: v1, kind: Pod, metadata: {name: p2}, spec: {nodeName: n2, containers: [{name: c, image: nginx}]}}

scenarios:
# rules and names

- id: rule-words-that-match-nothing
  area: rbac
  source: "kubernetes:pkg/apis/rbac/v1/evaluation_helpers.go APIGroupMatches, ResourceMatches"
  note: a version is no part of a group, resources are plural and in lower case, and pods/* is no pattern
  cluster: {nodes: 0}
  given:
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: odd}
    rules:
    - {apiGroups: [apps/v1], resources: [deployments], verbs: [get]}
    - {apiGroups: [""], resources: [Pod, po, Pods, pods/*], verbs: ["*"]}
    - {apiGroups: [""], resources: [services], verbs: [GET]}
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRoleBinding
    metadata: {name: odd}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: odd}
    subjects: [{kind: User, name: ann}]
  expect:
  - can_request: {user: ann, method: GET, url: /apis/apps/v1/namespaces/default/deployments/web, allowed: false}
  - can_request: {user: ann, method: GET, url: /api/v1/namespaces/default/pods/p, allowed: false}
  - can_request: {user: ann, method: GET, url: /api/v1/namespaces/default/pods/p/log, allowed: false}
  - can_request: {user: ann, method: GET, url: /api/v1/namespaces/default/services/s, allowed: false}

- id: names-do-not-reach-deletecollection
  area: rbac
  source: "kubernetes:staging/src/k8s.io/apiserver/pkg/endpoints/request/requestinfo.go NewRequestInfo"
  note: a field selector for one name helps list and watch, but neither deletecollection nor the old watch path
  checked: false
  cluster: {nodes: 0}
  given:
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: one}
    rules: [{apiGroups: [""], resources: [configmaps], resourceNames: [one, "*"], verbs: ["*"]}]
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: one}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: one}
    subjects: [{kind: User, name: ann}]
  expect:
  - can_request:
      user: ann
      method: GET
      url: "/api/v1/namespaces/default/configmaps?watch=true&fieldSelector=metadata.name=one"
      allowed: true
  - can_request:
      user: ann
      method: GET
      url: "/api/v1/watch/namespaces/default/configmaps?fieldSelector=metadata.name=one"
      allowed: false
  - can_request:
      user: ann
      method: DELETE
      url: "/api/v1/namespaces/default/configmaps?fieldSelector=metadata.name=one"
      allowed: false
      message: 'configmaps is forbidden: User "ann" cannot deletecollection resource "configmaps" in API group "" in the namespace "default"'
  - can_i: {user: ann, verb: get, resource: configmaps, name: two, namespace: default, allowed: false}

- id: attrs-repeated-selector
  area: rbac
  source: 'kubernetes:staging/src/k8s.io/apiserver/pkg/endpoints/request/requestinfo_test.go TestSelectorParsing "selector on repeated param matches parsed param"'
  checked: false
  cluster: {nodes: 0}
  expect:
  - request_attributes:
      method: GET
      url: "/apis/group/version/resource?fieldSelector=metadata.name=foo&fieldSelector=metadata.name=bar"
      verb: list
      api_group: group
      resource: resource
      name: foo

- id: attrs-nobody-writes-in-all-namespaces
  area: rbac
  source: "kubernetes:staging/src/k8s.io/apiserver/pkg/endpoints/installer.go registerResourceHandlers"
  note: the path without a namespace can be read alone, whatever roles say
  cluster: {nodes: 0}
  given:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: c}}
  do:
  - request: {method: DELETE, url: /api/v1/configmaps, as: r}
  expect:
  - response:
      of: r
      code: 405
      reason: MethodNotAllowed
      message: the server does not allow this method on the requested resource
  - exists: {kind: ConfigMap, name: c}

- id: url-verbs-are-methods-in-lower-case
  area: rbac
  source: "kubernetes:pkg/apis/rbac/v1/evaluation_helpers.go VerbMatches, NonResourceURLMatches"
  cluster: {nodes: 0}
  given:
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: urls}
    rules: [{nonResourceURLs: [/logs/, "/met**"], verbs: [GET, post]}]
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRoleBinding
    metadata: {name: urls}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: urls}
    subjects: [{kind: User, name: ann}]
  expect:
  - can_request:
      user: ann
      method: GET
      url: /logs/
      allowed: false
      message: 'forbidden: User "ann" cannot get path "/logs/"'
  - can_i: {user: ann, verb: post, url: /logs/, allowed: true}
  - can_i: {user: ann, verb: post, url: /logs, allowed: false}
  - can_i: {user: ann, verb: post, url: /metrics, allowed: true}

# where a binding holds

- id: scope-cluster-admin-of-a-namespace
  area: rbac
  source: "kubernetes:pkg/registry/rbac/validation/rule.go VisitRulesFor"
  note: can-i sends the namespace with the question, so that it says yes where the request itself is refused
  cluster: {nodes: 1}
  given:
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: all}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
    subjects: [{kind: User, name: ann}]
  do:
  - kubectl: auth can-i list nodes --as=ann
  expect:
  - output: {exit: 0, stdout: "yes", stderr_contains: "Warning: resource 'nodes' is not namespace scoped"}
  - can_request:
      user: ann
      method: GET
      url: /api/v1/nodes
      allowed: false
      message: 'nodes is forbidden: User "ann" cannot list resource "nodes" in API group "" at the cluster scope'
  - can_i: {user: ann, verb: get, url: /metrics, allowed: false}
  - rules: {user: ann, namespace: default, includes: [{nonResourceURLs: ["*"], verbs: ["*"]}]}

- id: dangling-is-told-once
  area: rbac
  source: "kubernetes:plugin/pkg/auth/authorizer/rbac/rbac.go Authorize; apimachinery/pkg/util/errors aggregate.Error"
  cluster: {nodes: 0}
  given:
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRoleBinding
    metadata: {name: a}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: nope}
    subjects: [{kind: User, name: ann}]
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRoleBinding
    metadata: {name: b}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: nope}
    subjects: [{kind: User, name: ann}]
  do:
  - kubectl: auth can-i list pods --as=ann
  expect:
  - output: {exit: 1, stdout: 'no - RBAC: clusterrole.rbac.authorization.k8s.io "nope" not found'}
  - can_request:
      user: ann
      method: GET
      url: /metrics
      allowed: false
      message: 'forbidden: User "ann" cannot get path "/metrics": RBAC: clusterrole.rbac.authorization.k8s.io "nope" not found'

- id: dangling-until-the-role-is-there
  area: rbac
  source: "kubernetes:pkg/registry/rbac/validation/rule.go GetRoleReferenceRules"
  cluster: {nodes: 0}
  given:
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: b}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: late}
    subjects: [{kind: User, name: ann}]
  do:
  - kubectl: create role late --verb=get --resource=pods
  - check: [{can_i: {user: ann, verb: get, resource: pods, namespace: default, allowed: true}}]
  - delete: {kind: Role, name: late}
  expect:
  - exists: {kind: RoleBinding, name: b}
  - can_i:
      user: ann
      verb: get
      resource: pods
      namespace: default
      allowed: false
      reason: 'RBAC: role.rbac.authorization.k8s.io "late" not found'

# rights that are given away

- id: esc-missing-role-is-told-by-the-request
  area: rbac
  source: "kubernetes:staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go qualifiedResourceFromContext"
  note: the role is looked up in the context of the request, whose resource the refusal names
  use: [wes]
  do:
  - create:
      object:
        apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRoleBinding
        metadata: {name: b}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: ghost}
      user: wes
  expect:
  - rejected: {code: 404, message: 'clusterrolebindings.rbac.authorization.k8s.io "ghost" not found'}

- id: esc-taking-rights-away-is-checked
  area: rbac
  source: "kubernetes:pkg/registry/rbac/clusterrole/policybased/storage.go Update"
  note: what remains is granted anew; a role without rules grants nothing
  use: [wes]
  given:
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: secrets}
    rules: [{apiGroups: [""], resources: [secrets], verbs: [get, list]}]
  do:
  - patch:
      kind: ClusterRole
      name: secrets
      type: merge
      patch: {rules: [{apiGroups: [""], resources: [secrets], verbs: [get]}]}
      user: wes
  - check: [{rejected: {code: 403, message_contains: '{APIGroups:[""], Resources:["secrets"], Verbs:["get"]}'}}]
  - patch: {kind: ClusterRole, name: secrets, type: merge, patch: {rules: []}, user: wes}
  expect:
  - accepted: true

- id: esc-finalizers-are-free
  area: rbac
  source: "kubernetes:pkg/registry/rbac/helpers.go IsOnlyMutatingGCFields"
  use: [wes]
  do:
  - patch: {kind: ClusterRole, name: cluster-admin, type: merge, patch: {metadata: {finalizers: [example.com/x]}}, user: wes}
  expect:
  - accepted: true

- id: esc-bind-where-the-binding-is
  area: rbac
  source: "kubernetes:pkg/registry/rbac/escalation_check.go BindingAuthorized"
  use: [wes]
  given:
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: binder}
    rules: [{apiGroups: [rbac.authorization.k8s.io], resources: [clusterroles], verbs: [bind]}]
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: binder}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: binder}
    subjects: [{kind: User, name: wes}]
  do:
  - kubectl: create rolebinding not-yet --clusterrole=ghost --user=bob --as=wes
  - kubectl: create clusterrolebinding everywhere --clusterrole=view --user=bob --as=wes
  expect:
  - output:
      exit: 1
      stderr_contains: >-
        error: failed to create clusterrolebinding: clusterrolebindings.rbac.authorization.k8s.io "everywhere" is
        forbidden: user "wes" (groups=["system:authenticated"]) is attempting to grant RBAC permissions not currently held
  - exists: {kind: RoleBinding, name: not-yet}

- id: esc-server-side-apply
  area: rbac
  source: "kubernetes:pkg/registry/rbac/role/policybased/storage.go Update"
  use: [wes]
  do:
  - apply:
      object:
        apiVersion: rbac.authorization.k8s.io/v1
        kind: Role
        metadata: {name: r}
        rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]
      flags: --server-side
      user: wes
  expect:
  - rejected: {code: 403, message_contains: is attempting to grant RBAC permissions not currently held}

# roles that gather rules

- id: aggregate-writes-over-what-stood-there
  area: rbac
  source: "kubernetes:pkg/controller/clusterroleaggregation/clusterroleaggregation_controller.go syncClusterRole"
  cluster: {nodes: 0}
  do:
  - patch: {kind: ClusterRole, name: view, type: merge, patch: {rules: []}}
  expect:
  - can_i: {user: x, verb: list, resource: pods, allowed: false}
  - field: {kind: ClusterRole, name: view, path: "rules[0].verbs", equals: [get, list, watch]}

- id: aggregate-of-nothing-leaves-the-rules
  area: rbac
  source: "kubernetes:pkg/controller/clusterroleaggregation/clusterroleaggregation_controller.go applyClusterRoles"
  note: the controller applies no rules then, and owns none that it could remove
  cluster: {nodes: 0}
  do:
  - create:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: m}
      aggregationRule: {clusterRoleSelectors: [{matchLabels: {a: b}}]}
      rules: [{apiGroups: [""], resources: [secrets], verbs: [get]}]
  expect:
  - field: {kind: ClusterRole, name: m, path: "rules[0].resources", equals: [secrets]}

- id: aggregate-each-rule-once
  area: rbac
  source: "kubernetes:pkg/controller/clusterroleaggregation/clusterroleaggregation_controller.go syncClusterRole"
  cluster: {nodes: 0}
  given:
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: b, labels: {part: "1"}}
    rules: [{apiGroups: [g], resources: [one], verbs: [get]}, {apiGroups: [g], resources: [two], verbs: [get]}]
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: a, labels: {part: "2"}}
    rules: [{apiGroups: [g], resources: [two], verbs: [get]}]
  do:
  - create:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: whole}
      aggregationRule: {clusterRoleSelectors: [{matchExpressions: [{key: part, operator: Exists}]}]}
  - check:
    - field:
        kind: ClusterRole
        name: whole
        path: rules
        equals: [{apiGroups: [g], resources: [two], verbs: [get]}, {apiGroups: [g], resources: [one], verbs: [get]}]
  - delete: {kind: ClusterRole, name: b}
  expect:
  - field: {kind: ClusterRole, name: whole, path: rules, equals: [{apiGroups: [g], resources: [two], verbs: [get]}]}

# validation

- id: val-agg-selector
  area: rbac
  source: "kubernetes:pkg/apis/rbac/validation/validation.go ValidateClusterRole"
  cluster: {nodes: 0}
  do:
  - create:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: m}
      aggregationRule: {clusterRoleSelectors: [{matchExpressions: [{key: a, operator: Like}]}]}
  expect:
  - rejected:
      code: 422
      field: "aggregationRule.clusterRoleSelectors[0]"
      message: >-
        ClusterRole.rbac.authorization.k8s.io "m" is invalid:
        [aggregationRule.clusterRoleSelectors[0].matchExpressions[0].operator: Invalid value: "Like": not a valid selector
        operator, aggregationRule.clusterRoleSelectors[0]: Invalid value: null: invalid label selector.]

- id: val-role-urls-and-resources
  area: rbac
  source: "kubernetes:pkg/apis/rbac/validation/validation_test.go TestValidateRoleMixedNonResourceAndResource"
  cluster: {nodes: 0}
  do:
  - create:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: m}
      rules: [{nonResourceURLs: [/*], apiGroups: [v1], resources: [pods], verbs: [get]}]
  expect:
  - rejected:
      code: 422
      message: >-
        ClusterRole.rbac.authorization.k8s.io "m" is invalid: rules[0].nonResourceURLs: Invalid value: ["/*"]: rules cannot
        apply to both regular resources and non-resource URLs

- id: val-review-names-nobody
  area: rbac
  source: "kubernetes:pkg/apis/authorization/validation/validation.go ValidateSubjectAccessReviewSpec"
  cluster: {nodes: 0}
  do:
  - create:
      apiVersion: authorization.k8s.io/v1
      kind: SubjectAccessReview
      spec: {resourceAttributes: {verb: get, resource: pods}}
  expect:
  - rejected: {code: 422, field: spec.user, message_contains: at least one of user or group must be specified}

- id: val-local-review-of-another-namespace
  area: rbac
  source: "kubernetes:pkg/apis/authorization/validation/validation.go ValidateLocalSubjectAccessReview"
  cluster: {nodes: 0}
  do:
  - create:
      apiVersion: authorization.k8s.io/v1
      kind: LocalSubjectAccessReview
      metadata: {namespace: default}
      spec: {user: a, resourceAttributes: {verb: get, resource: pods, namespace: kube-system}}
  expect:
  - rejected: {code: 422, field: spec.resourceAttributes.namespace, message_contains: must match metadata.namespace}

# acting as others

- id: imp-rights-over-users-by-a-star
  area: rbac
  source: 'kubernetes:staging/src/k8s.io/apiserver/pkg/endpoints/filters/impersonation/constrained_impersonation_test.go "allowed-legacy-impersonator"'
  note: every verb on every core resource includes impersonate on users
  checked: false
  cluster: {nodes: 0}
  given:
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: core}
    rules: [{apiGroups: [""], resources: ["*"], verbs: ["*"]}]
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRoleBinding
    metadata: {name: core}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: core}
    subjects: [{kind: User, name: ann}]
  expect:
  - can_request:
      user: ann
      impersonate: {user: root, groups: ["system:masters"]}
      method: GET
      url: /apis/apps/v1/deployments
      allowed: true
  - can_request: {user: ann, method: GET, url: /apis/apps/v1/deployments, allowed: false}

# connections to containers

- id: rule-portforward-by-get-needs-create
  area: rbac
  source: "kubernetes:pkg/registry/core/pod/rest/authorize.go ensureAuthorizedForVerb"
  use: [reader]
  given:
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: streams}
    rules:
    - {apiGroups: [""], resources: [pods/portforward], verbs: [get]}
    - {apiGroups: [""], resources: [pods/attach], verbs: [create]}
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: streams}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: streams}
    subjects: [{kind: User, name: ann}]
  expect:
  - can_request:
      user: ann
      method: GET
      url: /api/v1/namespaces/default/pods/p/portforward
      allowed: false
      message: 'pods "p" is forbidden: '
  - can_request: {user: ann, method: POST, url: /api/v1/namespaces/default/pods/p/attach, allowed: true}

- id: kubectl-exec-refused
  area: rbac
  source: "kubernetes:staging/src/k8s.io/streaming/pkg/httpstream/spdy/roundtripper.go NewConnection"
  checked: false
  use: [reader]
  do:
  - kubectl: exec p --as=ann -- ls
  expect:
  - output:
      exit: 1
      stderr_contains: >-
        error: unable to upgrade connection: pods "p" is forbidden: User "ann" cannot create resource "pods/exec" in API
        group "" in the namespace "default"

# what commands need

- id: kubectl-wait-needs-list-or-watch
  area: rbac
  source: "kubernetes:staging/src/k8s.io/kubectl/pkg/cmd/wait/condition.go getObjAndCheckCondition"
  checked: false
  use: [reader]
  do:
  - kubectl: wait pod/p --for=condition=Ready --timeout=0 --as=ann
  - check: [{output: {exit: 0, stdout: pod/p condition met}}]
  - kubectl: wait pod/p --for=condition=Ready --timeout=5s --as=ann
  expect:
  - output: {exit: 1, stderr_contains: "error: timed out waiting for the condition on pods/p"}

- id: kubectl-rollout-status-by-listing
  area: rbac
  source: "kubernetes:staging/src/k8s.io/client-go/tools/cache/reflector.go ListAndWatchWithContext"
  checked: false
  use: [reader]
  given:
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: lister}
    rules: [{apiGroups: [apps], resources: [deployments], verbs: [list]}]
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: lister}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: lister}
    subjects: [{kind: User, name: ann}]
  do:
  - kubectl: rollout status deployment/web --timeout=5s --as=ann
  expect:
  - output: {exit: 0, stdout: deployment "web" successfully rolled out}

- id: kubectl-rollout-history-needs-replica-sets
  area: rbac
  source: "kubernetes:staging/src/k8s.io/kubectl/pkg/polymorphichelpers/history.go getDeploymentReplicaSets"
  use: [reader]
  do:
  - kubectl: rollout history deployment/web --as=ann
  expect:
  - output:
      exit: 1
      stderr_contains: 'error: failed to retrieve replica sets from deployment web: replicasets.apps is forbidden'

- id: kubectl-describe-without-events
  area: rbac
  source: "kubernetes:staging/src/k8s.io/kubectl/pkg/describe/describe.go searchEvents"
  use: [reader]
  do:
  - kubectl: describe pod p --as=ann
  expect:
  - output: {exit: 0, matches: "(?s).*\nEvents: +<none>"}

- id: kubectl-scale-patches-the-subresource
  area: rbac
  source: "kubernetes:staging/src/k8s.io/kubectl/pkg/scale/scale.go ScaleSimple"
  use: [reader]
  given:
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: patcher}
    rules: [{apiGroups: [apps], resources: [deployments], verbs: [patch, update]}]
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: patcher}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: patcher}
    subjects: [{kind: User, name: ann}]
  do:
  - kubectl: scale deployment web --replicas=2 --as=ann
  expect:
  - output: {exit: 1, stderr_contains: 'cannot patch resource "deployments/scale" in API group "apps"'}

- id: kubectl-cordon-refused-is-no-failure
  area: rbac
  source: "kubernetes:staging/src/k8s.io/kubectl/pkg/cmd/drain/drain.go RunCordonOrUncordon"
  use: [reader]
  do:
  - kubectl: cordon n1 --as=ann
  expect:
  - output:
      exit: 0
      stderr_contains: 'error: unable to cordon node "n1": nodes "n1" is forbidden: User "ann" cannot patch resource "nodes"'

- id: kubectl-create-role-sorts-groups
  area: rbac
  source: "kubernetes:staging/src/k8s.io/kubectl/pkg/cmd/create/create_role.go generateResourcePolicyRules"
  cluster: {nodes: 0}
  do:
  - kubectl: create role r --verb=get --resource=deploy,pods/log,rs.apps,svc --resource-name=a
  expect:
  - field:
      kind: Role
      name: r
      path: rules
      equals:
      - {apiGroups: [""], resources: [pods/log, services], resourceNames: [a], verbs: [get]}
      - {apiGroups: [apps], resources: [deployments, replicasets], resourceNames: [a], verbs: [get]}

- id: kubectl-reconcile-leaves-what-covers
  area: rbac
  source: 'kubernetes:staging/src/k8s.io/component-helpers/auth/rbac/reconciliation/reconcile_role.go computeReconciledRole'
  cluster: {nodes: 0}
  given:
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: r}
    rules: [{apiGroups: [""], resources: ["*"], verbs: [get]}]
  do:
  - kubectl:
      command: auth reconcile -f -
      stdin:
        apiVersion: rbac.authorization.k8s.io/v1
        kind: Role
        metadata: {name: r, namespace: default}
        rules: [{apiGroups: [""], resources: [pods], verbs: [get, list]}]
  expect:
  - field:
      kind: Role
      name: r
      path: rules
      equals:
      - {apiGroups: [""], resources: ["*"], verbs: [get]}
      - {apiGroups: [""], resources: [pods], verbs: [list]}

# service accounts

- id: sa-enforces-mountable-secrets
  area: rbac
  source: "kubernetes:plugin/pkg/admission/serviceaccount/admission_test.go TestRejectsUnreferencedSecretVolumes"
  cluster: {nodes: 0}
  given:
  - apiVersion: v1
    kind: ServiceAccount
    metadata: {name: b, annotations: {kubernetes.io/enforce-mountable-secrets: "true"}}
    secrets: [{name: known}]
  do:
  - create:
      apiVersion: v1
      kind: Pod
      metadata: {name: p}
      spec:
        serviceAccountName: b
        containers: [{name: c, image: nginx, env: [{name: E, valueFrom: {secretKeyRef: {name: foo, key: k}}}]}]
  expect:
  - rejected:
      code: 403
      message: >-
        pods "p" is forbidden: container c with envVar E referencing secret.secretName="foo" is not allowed because service
        account b does not reference that secret

- id: sa-keeps-a-mount-that-is-there
  area: rbac
  source: "kubernetes:plugin/pkg/admission/serviceaccount/admission_test.go TestRespectsExistingMount"
  cluster: {nodes: 0}
  do:
  - create:
      apiVersion: v1
      kind: Pod
      metadata: {name: p}
      spec:
        containers:
        - {name: c, image: nginx, volumeMounts: [{name: my, mountPath: /var/run/secrets/kubernetes.io/serviceaccount}]}
        volumes: [{name: my, emptyDir: {}}]
  expect:
  - field: {kind: Pod, name: p, path: spec.volumes, equals: [{name: my, emptyDir: {}}]}

- id: sa-token-for-another-uid
  area: rbac
  source: "kubernetes:pkg/registry/core/serviceaccount/storage/token_test.go TestTokenRequest_ServiceAccountUIDValidation"
  cluster: {nodes: 0}
  do:
  - request:
      method: POST
      url: /api/v1/namespaces/default/serviceaccounts/default/token
      body: {apiVersion: authentication.k8s.io/v1, kind: TokenRequest, metadata: {uid: other}, spec: {}}
  expect:
  - rejected:
      code: 409
      message_contains: the UID in the token request (other) does not match the UID of the service account

- id: sa-token-counts-from-what-was-asked
  area: rbac
  source: "kubernetes:pkg/registry/core/serviceaccount/storage/token.go Create"
  note: the token of a pod lives for a year, but its request says 3607 s
  checked: false
  use: [two-nodes]
  do:
  - request:
      method: POST
      url: /api/v1/namespaces/default/serviceaccounts/bot/token
      body:
        apiVersion: authentication.k8s.io/v1
        kind: TokenRequest
        spec: {expirationSeconds: 3607, boundObjectRef: {apiVersion: v1, kind: Pod, name: p1}}
      as: t
  expect:
  - field: {of: t, path: status.expirationTimestamp, equals: "2026-01-01T01:00:07Z"}

# kubelets

- id: node-token-for-the-accounts-of-its-pods
  area: rbac
  source: 'kubernetes:plugin/pkg/admission/noderestriction/admission_test.go "forbid create of unbound token"'
  use: [two-nodes]
  do:
  - request:
      method: POST
      url: /api/v1/namespaces/default/serviceaccounts/bot/token
      body: {apiVersion: authentication.k8s.io/v1, kind: TokenRequest, spec: {}}
      user: "system:node:n1"
      groups: ["system:nodes"]
  expect:
  - rejected: {code: 403, message: 'serviceaccounts "bot" is forbidden: node requested token not bound to a pod'}
  - can_i:
      user: "system:node:n2"
      groups: ["system:nodes"]
      verb: create
      resource: serviceaccounts
      subresource: token
      name: bot
      namespace: default
      allowed: false
      reason: "no relationship found between node 'n2' and this object"

- id: node-creates-mirror-pods-only
  area: rbac
  source: 'kubernetes:plugin/pkg/admission/noderestriction/admission_test.go "forbid creating a normal pod bound to self"'
  use: [two-nodes]
  do:
  - create:
      object: {apiVersion: v1, kind: Pod, metadata: {name: x}, spec: {nodeName: n1, containers: [{name: c, image: i}]}}
      user: "system:node:n1"
      groups: ["system:nodes"]
  expect:
  - rejected:
      code: 403
      message: >-
        pods "x" is forbidden: pod does not have "kubernetes.io/config.mirror" annotation, node "n1" can only create mirror
        pods

- id: node-lease-of-its-own
  area: rbac
  source: "kubernetes:plugin/pkg/auth/authorizer/node/node_authorizer.go authorizeLease"
  use: [two-nodes]
  expect:
  - can_i:
      user: "system:node:n1"
      groups: ["system:nodes"]
      verb: update
      api_group: coordination.k8s.io
      resource: leases
      name: n2
      namespace: kube-node-lease
      allowed: false
      reason: can only access node lease with the same name as the requesting node
  - can_i:
      user: "system:node:n1"
      groups: ["system:nodes"]
      verb: get
      api_group: coordination.k8s.io
      resource: leases
      name: n1
      namespace: default
      allowed: false
      reason: 'can only access leases in the "kube-node-lease" system namespace'

- id: node-name-without-the-group
  area: rbac
  source: "kubernetes:pkg/auth/nodeidentifier/default.go NodeIdentity"
  use: [two-nodes]
  expect:
  - can_i: {user: "system:node:n1", verb: get, resource: nodes, name: n1, allowed: false, reason: ""}
  - can_i: {user: n1, groups: ["system:nodes"], verb: get, resource: nodes, name: n1, allowed: false, reason: ""}

- id: default-node-role-is-bound-to-nobody
  area: rbac
  source: "kubernetes:plugin/pkg/auth/authorizer/rbac/bootstrappolicy/testdata/cluster-role-bindings.yaml system:node"
  cluster: {nodes: 0}
  expect:
  - field: {kind: ClusterRoleBinding, name: "system:node", path: subjects, absent: true}
  - field:
      kind: ClusterRoleBinding
      name: cluster-admin
      path: subjects
      equals: [{apiGroup: rbac.authorization.k8s.io, kind: Group, name: "system:masters"}]
