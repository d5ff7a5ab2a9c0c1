title: Let a pipeline deploy
type: milestone
minutes: 15
task: |
  Write the ServiceAccount `deployer` in `shop/deployer.yaml`, with the permissions that a pipeline needs. It runs `kubectl set image`, follows the release with `kubectl rollout status`, and takes it back with `kubectl rollout undo` if it fails. To try a command as that account, add `--as=system:serviceaccount:shop:deployer`.
panels: [Roles, Permissions, Shop]
files:
  shop/deployer.yaml: ""
goals:
- goal: "`deployer` can release a version, follow the rollout, and roll it back."
  feedback: >-
    One command sends several requests, and each needs a rule. Try the three commands as `deployer`, because each error names a missing
    permission.
  feedback_fields: [rules]
  test: Release and roll back
  do:
  - start_visitors: http://web.shop
  - shell: |
      as="-n shop --as=system:serviceaccount:shop:deployer"
      kubectl set image deployment/web '*=photo-shop:2.0' $as && kubectl rollout status deployment/web --timeout=3m $as || true
  - check: [{output: {contains: successfully rolled out}}]
  - show: "**deployer** releases version 2.0."
  - kubectl: {command: "rollout undo -n shop deployment/web --as=system:serviceaccount:shop:deployer", may_fail: true}
  - run: 40s
  - show: "**deployer** rolls it back."
  expect:
  - output: {contains: rolled back}
  - exists: {kind: ServiceAccount, namespace: shop, name: deployer}
  hints:
  - You need a ServiceAccount, a Role and a RoleBinding. A ServiceAccount needs only `apiVersion` (`v1`), `kind` and a name.
  - The commands get, list, watch and patch Deployments, and list ReplicaSets.
- goal: It can change nothing but Deployments, read nothing but them and their ReplicaSets, and create or delete nothing. Nobody else gains a permission.
  after: [1]
  feedback: A rule allows every combination of its resources and verbs.
  feedback_fields: [rules]
  expect:
  - permissions:
      permitted:
      - subject: service account shop/deployer
        namespaces: [shop]
        rules:
        - {apiGroups: [apps], resources: [deployments], verbs: [get, list, watch, patch, update]}
        - {apiGroups: [apps], resources: [deployments/scale, deployments/status], verbs: [get, list, watch, patch, update]}
        - {apiGroups: [apps], resources: [replicasets], verbs: [get, list, watch]}
  hints: ["Read `kubectl auth can-i --list --as=system:serviceaccount:shop:deployer`."]
- goal: The Pods of `web` have no API token, because the shop never calls the Kubernetes API.
  feedback: Every Pod gets the token of its ServiceAccount, unless the Pod or the account turns that off.
  expect: [{intruder: {namespace: shop, selector: app=web, finds_no: [token]}}]
  hints: ["`automountServiceAccountToken: false` belongs in the `spec` of the Pod template."]
takeaway: The pipeline has no direct access to Secrets. It can still change what a Pod mounts, so protect its token.
solution:
  files:
    shop/web.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
        annotations:
          shop.example/on-call: storefront@shop.example
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: web
        template:
          metadata:
            labels:
              app: web
          spec:
            automountServiceAccountToken: false
            containers:
              - name: photo-shop
                image: photo-shop:1.0
                resources:
                  requests:
                    cpu: 100m
                    memory: 64Mi
                  limits:
                    memory: 128Mi
                readinessProbe:
                  httpGet:
                    path: /readyz
                    port: 8080
                  periodSeconds: 5
                lifecycle:
                  preStop:
                    sleep:
                      seconds: 5
                env:
                  - name: ALBUMS_URL
                    value: http://albums
                  - name: SHOP_TITLE
                    valueFrom:
                      configMapKeyRef:
                        name: settings
                        key: title
                  - name: STAFF_PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: passwords
                        key: staff
                  - name: REDIS_PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: passwords
                        key: redis
    shop/albums.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: albums
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: albums
        template:
          metadata:
            labels:
              app: albums
          spec:
            automountServiceAccountToken: false
            containers:
              - name: photo-shop
                image: photo-shop:1.0
                args: [albums]
                resources:
                  requests:
                    cpu: 100m
                    memory: 64Mi
                  limits:
                    memory: 128Mi
                readinessProbe:
                  httpGet:
                    path: /readyz
                    port: 8080
                  periodSeconds: 5
                lifecycle:
                  preStop:
                    sleep:
                      seconds: 5
                volumeMounts:
                  - name: data
                    mountPath: /data
            volumes:
              - name: data
                persistentVolumeClaim:
                  claimName: pictures
            securityContext:
              fsGroup: 10001
    shop/redis.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: redis
      spec:
        replicas: 1
        strategy:
          type: Recreate
        selector:
          matchLabels:
            app: redis
        template:
          metadata:
            labels:
              app: redis
          spec:
            automountServiceAccountToken: false
            containers:
              - name: redis
                image: redis:8.0
                args: [redis-server, --appendonly, 'yes', --requirepass, $(REDIS_PASSWORD)]
                env:
                  - name: REDIS_PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: passwords
                        key: redis
                resources:
                  requests:
                    cpu: 100m
                    memory: 64Mi
                  limits:
                    memory: 128Mi
                readinessProbe:
                  tcpSocket:
                    port: 6379
                volumeMounts:
                  - name: data
                    mountPath: /data
            volumes:
              - name: data
                persistentVolumeClaim:
                  claimName: orders
    shop/worker.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: worker
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: worker
        template:
          metadata:
            labels:
              app: worker
          spec:
            automountServiceAccountToken: false
            containers:
              - name: photo-shop
                image: photo-shop:1.0
                args: [worker]
                env:
                  - name: REDIS_PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: passwords
                        key: redis
                resources:
                  requests:
                    cpu: 100m
                    memory: 64Mi
                  limits:
                    memory: 128Mi
            nodeSelector:
              accelerator: gpu
            tolerations:
              - key: dedicated
                value: gpu
                effect: NoSchedule
    shop/deployer.yaml: |
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: deployer
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: deployer
      rules:
        - apiGroups: [apps]
          resources: [deployments]
          verbs: [get, list, watch, patch]
        - apiGroups: [apps]
          resources: [replicasets]
          verbs: [list]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata:
        name: deployer
      roleRef:
        apiGroup: rbac.authorization.k8s.io
        kind: Role
        name: deployer
      subjects:
        - kind: ServiceAccount
          name: deployer
          namespace: shop
  run: kubectl apply -f shop/
walkthrough:
- fix: The Role has only what the three commands need, and the binding only the new ServiceAccount.
  edit: shop/deployer.yaml
- fix: No part of the shop calls the API, so none needs a token.
- verify: The ServiceAccount has these rules beside the defaults.
  run: kubectl auth can-i --list --as=system:serviceaccount:shop:deployer
  shows: deployments
wrong_answers:
- replace: ["apiGroups: [apps]\n    resources: [deployments]", "apiGroups: [\"\"]\n    resources: [deployments]"]
  fails: [1]
  misconception: Every resource is in the core group.
  outcome: "`\"\"` means only the core group. Deployments are in the group `apps`, so the first rule matches no request."
- replace: ["watch, patch]", "watch, update]"]
  fails: [1]
  misconception: "`update` allows every kind of change."
  outcome: "`update` replaces a whole object. `kubectl set image` sends a `patch` request, which is another verb, so it is refused."
- replace: ["  - kind: ServiceAccount\n    name: deployer\n    namespace: shop", "  - kind: User\n    name: deployer"]
  fails: [1]
  misconception: A ServiceAccount is a user with the same name.
  outcome: The binding names a user `deployer`. The requests come from the ServiceAccount, which is another subject, so they are refused.
