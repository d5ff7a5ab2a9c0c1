title: Move a password into a Secret
variables:
  name: [orders, sales-db, purchases]
  password: [correct-horse, battery-staple, purple-otter]
task: The password of the orders database is written in its Deployment, where everybody who reads the manifest sees it. Store the new password, `$(password)`, in a Secret instead.
files:
  $(name).yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: $(name)
    spec:
      selector:
        matchLabels:
          app: $(name)
      template:
        metadata:
          labels:
            app: $(name)
        spec:
          containers:
            - name: postgres
              image: postgres:17
              env:
                - name: POSTGRES_PASSWORD
                  value: hunter2
opening: [kubectl apply -f $(name).yaml]
goals:
- goal: A Secret named `$(name)` exists.
  expect: [{exists: {kind: Secret, name: $(name)}}]
  hints:
  - Read `kubectl create secret generic --help`.
  - Create the Secret with `kubectl create secret generic $(name) --from-literal=password=$(password)`.
- goal: In the container, `POSTGRES_PASSWORD` is `$(password)`.
  after: [1]
  feedback: If the new Pod does not start, its events name the Secret or key that is missing.
  causes:
  - when: [{field: {kind: Deployment, name: $(name), path: "spec.template.spec.containers[0].env[0].value", equals: hunter2}}]
    text: The Deployment still sets `POSTGRES_PASSWORD` to the old password with `value`. It must refer to the Secret instead.
  do:
  # The brackets make a newline at the end of the password count.
  - kubectl:
      command: exec deploy/$(name) -- sh -c 'echo "[$POSTGRES_PASSWORD]"'
      may_fail: true
  expect: [{output: {stdout: "[$(password)]"}}]
  hints:
  - "`kubectl describe secret $(name)` lists the keys to which a variable can refer."
  - &hint-1 Replace `value` with `valueFrom.secretKeyRef`, which has the `name` of the Secret and the `key`.
- goal: The Deployment refers to the Secret, and does not contain the password.
  after: [2]
  feedback: Refer to the Secret instead of writing a `value`.
  do: [{kubectl: "get deployment $(name) -o jsonpath='{.spec.template.spec.containers[0].env}{.spec.template.spec.containers[0].envFrom}'"}]
  expect: [{output: {not_contains: $(password)}}, {output: {matches: '.*secret(Key)?Ref[^}]*"name":"$(name)".*'}}]
  hints:
  - Look for the password in `kubectl get deployments -o yaml`.
  - *hint-1
solution:
  files:
    $(name).yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: $(name)
      spec:
        selector:
          matchLabels:
            app: $(name)
        template:
          metadata:
            labels:
              app: $(name)
          spec:
            containers:
              - name: postgres
                image: postgres:17
                env:
                  - name: POSTGRES_PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: $(name)
                        key: password
  run: |
    kubectl create secret generic $(name) --from-literal=password=$(password)
    kubectl apply -f $(name).yaml
walkthrough:
- fix: The Deployment now names only a Secret and a key. Create the Secret before you apply the file.
- verify: The container has the new password.
  run: kubectl exec deploy/$(name) -- printenv POSTGRES_PASSWORD
  shows: $(password)
