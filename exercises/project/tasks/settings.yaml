title: Name your shop
type: milestone
minutes: 15
task: "`web` reads its heading from the variable `SHOP_TITLE`, and the password of its page `/staff` from `STAFF_PASSWORD`. The Secret `passwords` already exists, so that no password has to be in your files."
files:
  shop/settings.yaml: ""
goals:
- goal: The heading is a name of your choice, from the key `title` of a ConfigMap `settings`.
  feedback: >-
    A variable follows a ConfigMap only if it refers to it, by its exact name and key. Compare `kubectl describe configmap settings` with
    `Environment` in `kubectl describe deployment web`.
  feedback_fields: [configMapKeyRef, configMapRef, data]
  test: Change the title
  do:
  # The patch would add a key that the learner's ConfigMap lacks.
  - check: [{field: {kind: ConfigMap, namespace: shop, name: settings, path: data.title, matches: "(?s).*"}}]
  - patch: {kind: ConfigMap, namespace: shop, name: settings, patch: {data: {title: Another title}}}
  - kubectl: delete pods -n shop -l app=web
  - run: 45s
  - show: The ConfigMap gets **another title**, and the Pods of `web` are replaced.
  - {kubectl: {command: "exec -n default visitor -- curl -sS -m 3 http://web.shop", may_fail: true}}
  expect: [{output: {contains: Another title}}]
  hints: ["Write the ConfigMap in `shop/settings.yaml`. In `shop/web.yaml`, use `valueFrom` with `configMapKeyRef`."]
- goal: The staff's password comes from the key `staff` of the Secret `passwords`.
  feedback: A variable refers to a Secret by its exact name and key, and the program reads only the variable that it knows.
  feedback_fields: [env, envFrom]
  causes:
  - when:
    - field: {kind: Deployment, namespace: shop, name: web, path: "spec.template.spec.containers[0].env", includes: {name: STAFF_PASSWORD, value: sesame}}
    text: The test has changed the password in the Secret, but `web` still uses the one that is written in your file.
  test: Change the password
  do:
  - patch: {kind: Secret, namespace: shop, name: passwords, patch: {stringData: {staff: changed}}}
  - kubectl: delete pods -n shop -l app=web
  - run: 45s
  - {kubectl: {command: "exec -n default visitor -- curl -sS -m 3 http://web.shop/staff", may_fail: true}}
  - check: [{output: {contains: Please log in}}]
  - {kubectl: {command: "exec -n default visitor -- curl -sS -m 3 -u staff:changed http://web.shop/staff", may_fail: true}}
  expect: [{output: {not_contains: Please log in}}]
  hints: ["`secretKeyRef` works like `configMapKeyRef`."]
takeaway: The shop has your name on it, and the image has not changed.
solution:
  files:
    shop/web.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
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
    shop/settings.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: settings
      data:
        title: Aurora Prints
  run: kubectl apply -f shop/
walkthrough:
- fix: Both variables refer to a key. The title is in a file of your own, and the password stays in the cluster.
- verify: The page has the new name.
  run: kubectl exec -n default visitor -- curl -sSi -m 3 http://shop.example
  shows: Aurora Prints
wrong_answers:
- replace: ["title: Aurora Prints", "SHOP_TITLE: Aurora Prints"]
  fails: [1, 2]
  misconception: The key in a ConfigMap must have the name of the variable.
  outcome: The variable refers to the key `title`, which the ConfigMap does not have. The container cannot be created.
- replace:
  - |2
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
  - |2
                - name: STAFF_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      name: passwords
                      key: staff
              envFrom:
                - configMapRef:
                    name: settings
  fails: [1]
  misconception: With `envFrom`, a program finds a value under any key.
  outcome: "`envFrom` names each variable after its key. The container gets `title`, but the program reads `SHOP_TITLE`."
- replace:
  - |2-
    valueFrom:
                    configMapKeyRef:
                      name: settings
                      key: title
  - |2-
    value: Aurora Prints
  fails: [1]
  misconception: A variable follows a ConfigMap that has the same value.
  outcome: The ConfigMap gets another title, and the new Pods still show the one that is written in the Deployment.
- replace: ["secretKeyRef", "configMapKeyRef"]
  fails: [1, 2]
  misconception: "`configMapKeyRef` can also read a Secret."
  outcome: The kubelet looks for a ConfigMap named `passwords`, and there is only a Secret. It cannot create the container.
