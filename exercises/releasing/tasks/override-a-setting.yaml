title: Change a setting in one environment
type: practice
variables:
  greeting: [Testing, Rehearsal, Sandbox]
task: Testers keep mistaking staging for the real shop. Give it another greeting.
setup:
- kubectl: create namespace staging
- kubectl: create namespace production
files:
  overlays/staging/kustomization.yaml: |
    resources:
      - ../../base
    namespace: staging
  overlays/production/kustomization.yaml: |
    resources:
      - ../../base
    namespace: production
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
opening: [kubectl apply -k overlays/staging, kubectl apply -k overlays/production]
rules:
  allow: [{kind: Deployment, namespace: staging, name: web}]
goals:
- goal: In the staging Pod, `GREETING` is `$(greeting)`, and `CURRENCY` is still `EUR`.
  feedback: A generator either replaces all keys of the base, or merges with them. Look at the ConfigMap in `kubectl kustomize overlays/staging`.
  do: [{kubectl: {command: "exec -n staging deployment/web -- sh -c 'echo $GREETING $CURRENCY'", may_fail: true}}]
  expect: [{output: {stdout: $(greeting) EUR}}]
  hints:
  - Copy `configMapGenerator` from the base into the staging overlay, and keep only the value that differs.
  - "`behavior: merge` has the same indentation as `name` and `literals`."
- goal: "The overlay alone produces this state, and `kubectl diff -k overlays/staging` finds no differences."
  after: [1]
  feedback: Put the change into the overlay, and apply it again.
  do:
  # kubectl diff overlooks what the files do not mention, so the objects are also created again.
  - shell: |
      result=$(kubectl diff -k overlays/staging > /dev/null 2>&1 && echo no differences || echo a difference between the overlay and the cluster)
      { kubectl delete deployments --all -n staging; kubectl apply -k overlays/staging; sleep 60; } > /dev/null 2>&1
      echo $result, $(kubectl exec -n staging deployment/web -- printenv GREETING 2>&1)
  expect:
  - output: {stdout: "no differences, $(greeting)"}
  hints:
  - Run that command. Put each difference into the overlay, and apply it.
- goal: Production keeps the greeting `Hello`, and applying its overlay would change nothing.
  after: [2]
  feedback: Both overlays build on the base, so a change there reaches production too.
  do:
  - shell: |
      before=$(kubectl get deployment web -n production -o jsonpath='{.spec}')
      kubectl apply -k overlays/production > /dev/null && after=$(kubectl get deployment web -n production -o jsonpath='{.spec}')
      [ "$before" = "$after" ] && echo no differences || echo a difference between the overlay and the cluster
  - check: [{output: {stdout: no differences}}]
  - kubectl: {command: exec -n production deployment/web -- printenv GREETING, may_fail: true}
  expect:
  - output: {stdout: Hello}
  hints:
  - Both overlays use the base. Leave it as it was, and change only `overlays/staging`.
solution:
  files:
    overlays/staging/kustomization.yaml: |
      resources:
        - ../../base
      namespace: staging
      configMapGenerator:
        - name: settings
          behavior: merge
          literals:
            - GREETING=$(greeting)
  run: kubectl apply -k overlays/staging
walkthrough:
- fix: "`merge` changes one key and keeps the others. The ConfigMap gets a new name, which starts a rollout."
- verify: The Pod has both values.
  run: kubectl exec -n staging deploy/web -- printenv GREETING CURRENCY
  shows: ["$(greeting)", "EUR"]
wrong_answers:
- answer: |
    sed -i 's/Hello/$(greeting)/' base/kustomization.yaml
    kubectl apply -k overlays/staging
  fails: [3]
  misconception: The base belongs to the overlay that was applied last.
- answer: |
    kubectl set env -n staging deployment/web GREETING=$(greeting)
  fails: [2]
  misconception: If `kubectl diff` finds nothing, the files are complete.
- answer: |
    sed -i 's/Hello/$(greeting)/' base/kustomization.yaml
    kubectl apply -k overlays/staging
    kubectl apply -k overlays/production
  fails: [3]
  misconception: A setting for one environment belongs in the base.
takeaway: The new content gave the ConfigMap a new name, so the Pod was replaced without a restart command.
