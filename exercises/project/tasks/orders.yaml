title: Keep the orders
minutes: 20
task: Add the database `orders`, with the image `postgres:17`. It listens on port 5432 and needs the variable `POSTGRES_PASSWORD`, which is the key `password` of the Secret `orders`. Its directory, `/var/lib/postgresql/data`, must be empty at first, so mount the volume with a `subPath`.
files:
  shop/orders.yaml: ""
goals:
- goal: The StatefulSet `orders` has a ready Pod with the label `app=orders`, and takes the password from the Secret.
  feedback: If the container exits, read `kubectl logs orders-0`.
  do:
  - patch: {kind: Secret, namespace: shop, name: orders, patch: {stringData: {password: from-the-secret}}}
  - kubectl: delete pod -n shop orders-0 --ignore-not-found
  - run: 30s
  - kubectl: {command: exec -n shop orders-0 -- printenv POSTGRES_PASSWORD, may_fail: true}
  expect:
  - field: {kind: StatefulSet, namespace: shop, name: orders, path: "status.readyReplicas", greater_than: 0}
  - field: {kind: StatefulSet, namespace: shop, name: orders, path: "spec.template.metadata.labels.app", equals: orders}
  - output: {stdout: from-the-secret}
  hints: &hints
  - >-
    A StatefulSet looks like a Deployment, with `serviceName` and `volumeClaimTemplates` in addition. The default StorageClass
    provisions the volume.
  - Use `valueFrom` with `secretKeyRef` for the variable, so that the password stays out of your files.
  - "A new disk contains the directory `lost+found`. `subPath: data`, next to `mountPath`, mounts an empty subdirectory instead."
  - The claim templates of a StatefulSet cannot be changed. Delete the StatefulSet, and apply the file again.
- goal: Its data survives when the Pod is replaced on another node.
  after: [1]
  feedback: Is a claim mounted at the directory to which the database writes?
  do:
  - kubectl: exec -n shop orders-0 -- sh -c 'echo order-17 > /var/lib/postgresql/data/test'
  - kubectl: cordon ${Pod/shop/orders-0:spec.nodeName}
  - kubectl: delete pod -n shop orders-0
  - run: 30s
  - shell: |
      # The simulator cannot say which files postgres creates, so `touch` makes sure that this one exists.
      kubectl exec -n shop orders-0 -- sh -c 'touch /var/lib/postgresql/data/test; cat /var/lib/postgresql/data/test' |
        grep order-17 || echo a file in /var/lib/postgresql/data is lost
  expect: [{output: {stdout: order-17}}]
  hints: *hints
- goal: "`albums` can connect to the Service `orders` on port 5432."
  after: [1]
  do: [{kubectl: {command: "exec -n shop deployment/albums -- timeout 3 bash -c 'echo > /dev/tcp/orders/5432'", may_fail: true}}]
  expect: [{output: {exit: 0}}]
  hints: *hints
takeaway: The orders now outlive the Pod that stores them.
solution:
  files:
    shop/orders.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: orders
      spec:
        replicas: 1
        serviceName: orders
        selector:
          matchLabels:
            app: orders
        template:
          metadata:
            labels:
              app: orders
          spec:
            containers:
              - name: postgres
                image: postgres:17
                env:
                  - name: POSTGRES_PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: orders
                        key: password
                volumeMounts:
                  - name: data
                    mountPath: /var/lib/postgresql/data
                    subPath: data
        volumeClaimTemplates:
          - metadata:
              name: data
            spec:
              accessModes: [ReadWriteOnce]
              resources:
                requests:
                  storage: 1Gi
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: orders
      spec:
        clusterIP: None
        selector:
          app: orders
        ports:
          - port: 5432
  run: kubectl apply -f shop/
wrong_answers:
- replace: ["/var/lib/postgresql/data", "/var/lib/postgres/data"]
  fails: [2]
  misconception: A volume keeps the data wherever it is mounted.
- replace: ["valueFrom:\n                secretKeyRef:\n                  name: orders\n                  key: password", "value: not-for-git"]
  fails: [1]
  misconception: A copy of the password is as good as a reference to the Secret.
