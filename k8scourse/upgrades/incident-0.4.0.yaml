# What release 0.4.0 had in place of these parts of incident.yaml, and of the faults' `gone` and `refusal`.
# An incident that it has handed out or begun keeps them, so that it is graded as the learner saw it.
rules:
  allow:
  - {rule: containers}
  - {rule: names}
  - {rule: data, name: settings}
  - {kind: ConfigMap}
  - {kind: CronJob}
  - {kind: Deployment}
  - {kind: Ingress}
  - {kind: Job}
  - kind: Namespace
    fields: [metadata.labels]
  - {kind: NetworkPolicy}
  - {kind: Node}
  - kind: PersistentVolume
    fields: [spec.claimRef]
  - {kind: Pod}
  - {kind: ReplicaSet}
  - {kind: ResourceQuota}
  - {kind: Role}
  - {kind: RoleBinding}
  - {kind: ScaledObject}
  - {kind: Secret}
  - {kind: Service}
  - {kind: ServiceAccount}
  - {kind: StatefulSet}
aftermath:
  do:
  - {run: 1m}
  - {shell: 'for picture in alps city; do curl -s -m 3 -d picture=$picture http://shop.example/orders || true; done'}
  - {run: 50s}
  - {start_visitors: 'http://shop.example'}
  - {run: 10s}
symptoms:
  release: {trace: kubectl rollout restart deployment/web $(pipeline) || true}
why: {question: 'Why did it have that effect?'}
lasting:
  goal:
    '1': ['The fault itself is gone, the rest of the shop works, and no protection has been removed.']
  do:
  - {shell: $(replace_pods)}
  - {show: 'The shop''s Pods are **deleted**, as they would be when the nodes are updated.'}
  - {run: 75s}
  - {shell: 'curl -sS -m 3 -d picture=alps http://shop.example/orders || true'}
  - {run: 75s}
  - shell: |
      password=$(kubectl get secret passwords -n shop -o jsonpath='{.data.staff}' | base64 -d)
      curl -sS -m 3 -u "staff:$password" http://shop.example/staff || true
  expect:
    '1':
    - promise:
        that:
        - output: {contains: 'Orders: '}
        otherwise: the staff do not get the list of orders
    - {gallery: 6}
    - {waiting: 0}
    - {printed: 1}
    '2':
    - promise:
        that:
        - admits: {only: 192.0.2.0/24, url: 'http://shop.example/staff'}
        otherwise: an address outside the office can reach the staff page, or one inside cannot
    '3':
    - promise:
        that:
        - field:
            kind: Node
            name: gpu-1
            path: spec.taints
            includes: {key: dedicated, effect: NoSchedule}
        - names:
            kind: Pod
            namespace: shop
            selector: app=worker
            field_selector: status.phase=Running,spec.nodeName!=gpu-1
            equals: []
        otherwise: '`gpu-1` is no longer reserved for printing, or `worker` runs elsewhere'
    '5':
    - promise:
        that:
        - connections:
            namespace: shop
            to: {app: albums}
            only_from:
            - {app: web}
            - {app: canary}
            namespaces: [studio]
        otherwise: Pods that have no business there can connect to `albums`
    - promise:
        that:
        - connections:
            namespace: shop
            to: {app: redis}
            only_from:
            - {app: web}
            - {app: worker}
            - {app: canary}
            namespaces: [keda]
        otherwise: Pods that have no business there can connect to Redis
    '6':
    - promise:
        that:
        - permissions:
            permitted:
            - subject: service account shop/deployer
              namespaces: [shop]
              rules:
              - apiGroups: [apps]
                resources: [deployments, deployments/scale, deployments/status]
                verbs: [get, list, watch, patch, update]
              - apiGroups: [apps]
                resources: [replicasets]
                verbs: [get, list, watch]
        otherwise: somebody has gained permissions that a release does not need
    '10':
    - intruder:
        namespace: shop
        selector: app=web
        finds_no: [shell, root, writable image]
promises:
  redis-password-rotated:
  - promise:
      that:
      - field: {kind: Secret, namespace: shop, name: passwords, path: data.redis, not_equals: bm90LWZvci1naXQ=}
      otherwise: the leaked password is in use again
  staff-password-rotated:
  - promise:
      that:
      - field: {kind: Secret, namespace: shop, name: passwords, path: data.staff, not_equals: c2VzYW1l}
      otherwise: the old password, which is known outside, is in use again
  forgotten-maintenance:
  - promise:
      that:
      - field: {kind: Node, name: n1, path: spec.taints, absent: true}
      - field: {kind: Node, name: n2, path: spec.taints, absent: true}
      - field: {kind: Node, name: n3, path: spec.taints, absent: true}
      otherwise: a node still has the taint, so every other new Pod will have the same problem
  selector-without-toleration:
  - promise:
      that:
      - field: {kind: Deployment, namespace: shop, name: web, path: spec.template.spec.nodeSelector.accelerator, absent: true}
      otherwise: '`web` is still tied to nodes that it has no need for'
  scratch-volume:
  - promise:
      that:
      - field: {kind: Deployment, namespace: shop, name: albums, path: 'spec.template.spec.volumes[0].persistentVolumeClaim.claimName', equals: pictures}
      otherwise: '`albums` does not keep the pictures in its claim'
  egress-without-dns:
  - promise:
      that:
      - connections:
          permitted:
          - namespace: shop
            podSelector:
              matchLabels: {app: web}
            egress:
            - to:
              - namespaceSelector: {}
            - ports:
              - {port: 53, protocol: UDP}
              - {port: 53, protocol: TCP}
      otherwise: '`web` can connect to the internet again'
  port-of-the-service:
  - promise:
      that:
      - connections:
          permitted:
          - namespace: studio
            podSelector: {}
            egress:
            - to:
              - namespaceSelector: {}
            - ports:
              - {port: 53, protocol: UDP}
              - {port: 53, protocol: TCP}
      otherwise: the studio can connect to the internet again
  subject-in-another-namespace:
  - promise:
      that:
      - can_i: {user: 'system:serviceaccount:default:deployer', verb: patch, api_group: apps, resource: deployments, namespace: shop, allowed: false}
      otherwise: whoever creates a ServiceAccount of the same name in another namespace can still change the shop
  finished-pods-in-the-quota:
  - promise:
      that:
      - kept: {kind: ResourceQuota, namespace: shop, selector: owner=administrators}
      - absent: {kind: Job, namespace: shop, name: export-week-11}
      otherwise: the administrators' quota is gone, or what has filled it is still there
  jobs-in-the-quota:
  - promise:
      that:
      - kept: {kind: ResourceQuota, namespace: shop, selector: owner=administrators}
      - absent: {kind: Job, namespace: shop, name: check-1}
      otherwise: the administrators' quota is gone, or what has filled it is still there
  paused-at-zero:
  - promise:
      that:
      - exists: {kind: ScaledObject, namespace: shop, name: worker}
      otherwise: nothing scales the workers any more
  another-list:
  - promise:
      that:
      - field: {kind: ScaledObject, namespace: shop, name: worker, path: 'spec.triggers[0].metadata.listName', equals: orders}
      otherwise: the number of workers still does not follow the orders
  operator-stopped:
  - promise:
      that:
      - field: {kind: Deployment, namespace: keda, name: keda-operator, path: status.readyReplicas, greater_than: 0}
      otherwise: the number of workers still does not follow the orders
  no-room-for-workers:
  - promise:
      that:
      - kept: {kind: ResourceQuota, namespace: shop, selector: owner=administrators}
      - count: {kind: Pod, namespace: shop, selector: app=load-test, equals: 0}
      otherwise: the administrators' quota is gone, or what has filled it is still there
  rehearsal-data:
  - promise:
      that:
      - exists: {kind: ConfigMap, namespace: shop, name: price-list}
      otherwise: the shop runs, but everything that was stored after the snapshot is still missing
  restricted-namespace:
  - promise:
      that:
      - field: {kind: Namespace, name: shop, path: 'metadata.labels[''pod-security.kubernetes.io/enforce'']', equals: restricted}
      otherwise: the namespace no longer enforces the restricted standard
