title: Add production
type: practice
task: Staging already has an overlay. Write the one for the namespace `production`, and apply it.
setup:
- kubectl: create namespace staging
- kubectl: create namespace production
files:
  overlays/production/kustomization.yaml: ""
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
opening: [kubectl apply -k overlays/staging]
goals:
- goal: The Deployment `web` in `production` has three ready Pods.
  feedback: An overlay finds a workload by the name that it has in the base. Read the output of `kubectl kustomize overlays/production`.
  expect: [{field: {kind: Deployment, namespace: production, name: web, path: status.readyReplicas, equals: 3}}]
  hints:
  - Begin with a copy of the staging overlay, and add `replicas` and `images` as in the lesson.
  - "Set `namespace: production`, and apply the overlay with `kubectl apply -k overlays/production`."
- goal: They run `nginx:1.26`.
  after: [1]
  feedback: >-
    An entry of `images` finds an image by its name, and not by that of the container. Read the output of `kubectl kustomize
    overlays/production`.
  expect: [{field: {kind: Deployment, namespace: production, name: web, path: "spec.template.spec.containers[0].image", equals: "nginx:1.26"}}]
  hints:
  - "`kubectl kustomize overlays/production` shows the resulting image."
  - 'A tag is a string, so write `newTag: "1.26"`. Apply the overlay with `kubectl apply -k overlays/production`.'
- goal: "The overlay alone produces this state, and `kubectl diff -k overlays/production` finds no differences."
  after: [2]
  feedback: A change with kubectl does not reach the files, and a change in a file reaches the cluster only when you apply the overlay.
  do:
  # kubectl diff overlooks what the files do not mention, so the objects are also created again.
  - shell: |
      result=$(kubectl diff -k overlays/production > /dev/null 2>&1 && echo no differences || echo a difference between the overlay and the cluster)
      { kubectl delete deployments --all -n production; kubectl apply -k overlays/production; sleep 60; } > /dev/null 2>&1
      echo $result
  expect:
  - output: {stdout: no differences}
  - field: {kind: Deployment, namespace: production, name: web, path: "spec.replicas", equals: 3}
  hints:
  - Run that command. Put each difference into the overlay, and apply it.
- goal: Staging keeps one Pod with `nginx:1.27`, and applying its overlay would change nothing.
  after: [3]
  feedback: Both overlays build on the base, so a change there reaches staging too.
  do:
  - shell: |
      before=$(kubectl get deployment web -n staging -o jsonpath='{.spec}')
      kubectl apply -k overlays/staging > /dev/null && after=$(kubectl get deployment web -n staging -o jsonpath='{.spec}')
      [ "$before" = "$after" ] && echo no differences || echo a difference between the overlay and the cluster
  expect:
  - output: {stdout: no differences}
  - field: {kind: Deployment, namespace: staging, name: web, path: "spec.template.spec.containers[0].image", equals: "nginx:1.27"}
  - field: {kind: Deployment, namespace: staging, name: web, path: "spec.replicas", equals: 1}
  hints:
  - Both overlays use the base. Leave it as it was, and change only `overlays/production`.
solution:
  files:
    overlays/production/kustomization.yaml: |
      resources:
        - ../../base
      namespace: production
      replicas:
        - name: web
          count: 3
      images:
        - name: nginx
          newTag: "1.26"
  run: kubectl apply -k overlays/production
walkthrough:
- fix: The overlay names the base, and lists only what differs. The tag is in quotes, because YAML would read a number.
- verify: Production has three Pods with its own version.
  run: kubectl get deployment web -n production -o wide
  shows: 3/3*nginx:1.26
wrong_answers:
- answer: |
    cp overlays/staging/kustomization.yaml overlays/production/
    sed -i 's/staging/production/' overlays/production/kustomization.yaml
    kubectl apply -k overlays/production
    kubectl scale -n production deployment/web --replicas=3
    kubectl set image -n production deployment/web server=nginx:1.26
  fails: [3]
  misconception: Changes to the cluster flow back into the files.
- answer: |
    sed 's/staging/production/' overlays/staging/kustomization.yaml > overlays/production/kustomization.yaml
    echo 'images: [{name: nginx, newTag: "1.26"}]' >> overlays/production/kustomization.yaml
    kubectl apply -k overlays/production
    kubectl scale -n production deployment/web --replicas=3
  fails: [3]
  misconception: If `kubectl diff` finds nothing, the files are complete.
- answer: |
    sed 's/staging/production/' overlays/staging/kustomization.yaml > overlays/production/kustomization.yaml
    echo 'replicas: [{name: web, count: 3}]' >> overlays/production/kustomization.yaml
    sed -i 's/1.27/1.26/' base/web.yaml
    kubectl apply -k overlays/production
    kubectl apply -k overlays/staging
  fails: [4]
  misconception: A setting for one environment belongs in the base.
takeaway: Both environments come from one base, and each overlay lists only what differs.
