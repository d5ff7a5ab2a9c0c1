title: Let a pipeline deploy
minutes: 10
task: A pipeline releases new versions of the shop with `kubectl set image` and `kubectl rollout status`. Give it an identity that can do nothing else.
panels: [Permissions, Shop]
files:
  shop/deployer.yaml: ""
goals:
- goal: The ServiceAccount `deployer` can get, list, watch and patch the Deployments in `shop`.
  expect:
  - exists: {kind: ServiceAccount, namespace: shop, name: deployer}
  - permissions:
      required:
      - subject: service account shop/deployer
        namespaces: [shop]
        rules: &rules [{apiGroups: [apps], resources: [deployments], verbs: [get, list, watch, patch]}]
  hints: &hints
  - You need a ServiceAccount, a Role and a RoleBinding. `kubectl create` can print each of them with `--dry-run=client -o yaml`.
  - Test with `kubectl auth can-i patch deployments --as=system:serviceaccount:shop:deployer`.
- goal: It can do nothing else, and nobody else gains a permission.
  after: [1]
  expect:
  - permissions:
      permitted:
      - {subject: service account shop/deployer, namespaces: [shop], rules: *rules}
  hints: *hints
takeaway: The pipeline has no direct access to Secrets. It can still change what a Pod mounts, so protect its token.
solution:
  files:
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
