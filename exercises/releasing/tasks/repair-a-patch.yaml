title: Repair a patch
type: practice
variables:
  limit: [256Mi, 192Mi, 384Mi]
task: Mira wrote a patch to limit the memory in production. Now the overlay cannot be applied.
setup:
- kubectl: create namespace staging
- kubectl: create namespace production
files:
  overlays/production/memory.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      template:
        spec:
          containers:
            - name: nginx
              resources:
                limits:
                  memory: $(limit)
  overlays/production/kustomization.yaml: |
    resources:
      - ../../base
    namespace: production
    patches:
      - path: memory.yaml
  base/kustomization.yaml: |
    resources:
      - web.yaml
    configMapGenerator:
      - name: settings
        literals:
          - GREETING=Hello
          - CURRENCY=EUR
  base/web.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - name: server
              image: nginx:1.27
              envFrom:
                - configMapRef:
                    name: settings
  overlays/staging/kustomization.yaml: |
    resources:
      - ../../base
    namespace: staging
opening: [kubectl apply -k overlays/staging, kubectl apply -k overlays/production]
goals:
- goal: In `production`, `web` has a ready Pod with one container, whose memory limit is `$(limit)`.
  feedback: >-
    A patch finds a container by its name, and adds one if there is none of that name. Read the output of `kubectl kustomize
    overlays/production`.
  expect:
  - field: {kind: Deployment, namespace: production, name: web, path: status.readyReplicas, equals: 1}
  - field: {kind: Deployment, namespace: production, name: web, path: "spec.template.spec.containers[0].resources.limits.memory", equals: $(limit)}
  - field: {kind: Deployment, namespace: production, name: web, path: "spec.template.spec.containers[1]", absent: true}
  hints:
  - "`kubectl kustomize overlays/production` shows what the API server receives. How many containers does it have?"
  - A patch finds a container by its name. With an unknown name, it adds a container.
- goal: "The overlay alone produces this state, and `kubectl diff -k overlays/production` finds no differences."
  after: [1]
  feedback: A change with kubectl does not reach the files, and a change in a file reaches the cluster only when you apply the overlay.
  do:
  # kubectl diff overlooks what the files do not mention, so the objects are also created again.
  - shell: |
      result=$(kubectl diff -k overlays/production > /dev/null 2>&1 && echo no differences || echo a difference between the overlay and the cluster)
      { kubectl delete deployments --all -n production; kubectl apply -k overlays/production; sleep 60; } > /dev/null 2>&1
      echo $result
  expect:
  - output: {stdout: no differences}
  - field: {kind: Deployment, namespace: production, name: web, path: "spec.template.spec.containers[0].resources.limits.memory", equals: $(limit)}
  hints:
  - Run that command. Put each difference into the overlay, and apply it.
- goal: Staging has no limit, and applying its overlay would change nothing.
  after: [2]
  feedback: Both overlays build on the base, so a change there reaches staging too.
  do:
  - shell: |
      before=$(kubectl get deployment web -n staging -o jsonpath='{.spec}')
      kubectl apply -k overlays/staging > /dev/null && after=$(kubectl get deployment web -n staging -o jsonpath='{.spec}')
      [ "$before" = "$after" ] && echo no differences || echo a difference between the overlay and the cluster
  expect:
  - output: {stdout: no differences}
  - field: {kind: Deployment, namespace: staging, name: web, path: "spec.template.spec.containers[0].resources.limits", absent: true}
  hints:
  - Both overlays use the base. Leave it as it was, and change only the patch.
solution: |
  sed -i 's/name: nginx/name: server/' overlays/production/memory.yaml
  kubectl apply -k overlays/production
walkthrough:
- symptom: One container has no image.
  run: kubectl apply -k overlays/production
  shows: Required value
- diagnose: The result has two containers. A patch finds a container by its name, and adds one if the name is unknown.
  run: kubectl kustomize overlays/production
  shows: ["name: nginx", "name: server"]
- fix: Use the name from the base.
  edit: overlays/production/memory.yaml
  replace:
    "name: nginx": "name: server"
  run: kubectl apply -k overlays/production
- verify: The container has the limit.
  run: kubectl describe deployment web -n production
  shows: $(limit)
wrong_answers:
- answer: |
    sed -i '/patches:/d; /memory.yaml/d' overlays/production/kustomization.yaml
    kubectl apply -k overlays/production
    kubectl set resources -n production deployment/web --limits=memory=$(limit)
  fails: [2]
  misconception: If `kubectl diff` finds nothing, the files are complete.
takeaway: When an overlay surprises you, read its output first.
