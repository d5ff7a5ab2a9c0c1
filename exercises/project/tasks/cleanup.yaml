title: A smoke test that cleans up after itself
type: milestone
minutes: 15
task: |
  You want to learn of a broken gallery before your customers do. Write a CronJob `smoke-test` that requests it every ten minutes. The image `curlimages/curl:8.11.1` has the command `curl -fsS -m 3 http://web`, which fails if the shop does.

  To try it at once, run `kubectl create job trial --from=cronjob/smoke-test`.
panels: [Owners+revisions, Shop]
files:
  shop/smoke-test.yaml: ""
goals:
- goal: The test runs every ten minutes. It succeeds while the gallery works, and not while it is down.
  feedback: >-
    A Job succeeds if its command exits with code 0, as `curl` does by default even for an error page. Its Pod is subject to the policies like any other. Start a Job from your CronJob,
    and read the logs of its Pod.
  feedback_fields: [command, args]
  test: Run the smoke test
  do:
  - start_visitors: http://web.shop
  - show: The gallery works, and the **smoke test** is due.
  - &trial {kubectl: create job trial -n shop --from=cronjob/smoke-test}
  - kubectl: {command: wait -n shop job/trial --for=condition=Complete, may_fail: true}
  - check: [{output: {contains: condition met}}]
  - show: The test succeeds.
  - shell: kubectl scale -n shop deployment albums --replicas=0; sleep 40
  - kubectl: create job outage -n shop --from=cronjob/smoke-test
  - kubectl: {command: wait -n shop job/outage --for=condition=Complete, may_fail: true}
  - show: "**albums** is down, and visitors get an error. The next test must fail."
  expect:
  - output: {not_contains: condition met}
  - schedule: {kind: CronJob, namespace: shop, name: smoke-test, at_least_every: 10m, at_most_every: 10m}
  hints:
  - "`kubectl create cronjob smoke-test --image=IMAGE --schedule='*/10 * * * *' --dry-run=client -o yaml -- COMMAND` prints a CronJob."
  - Without `-f`, `curl` succeeds even if the response is an error.
- goal: You can read the logs of a test for at least two minutes. After ten, its Job and its Pod are gone.
  after: [1]
  feedback: A finished Job stays, with its Pod and its logs, until its time to live is over or a history limit removes it.
  test: Wait ten minutes after a test
  do:
  - *trial
  - run: 2m
  - check: [{exists: {kind: Job, namespace: shop, name: trial}}]
  - run: 8m30s
  expect: [{absent: {kind: Job, namespace: shop, name: trial}}]
  hints: ["A history limit keeps a number of Jobs, however old they are.", "`ttlSecondsAfterFinished` belongs in `spec.jobTemplate.spec`."]
- goal: "`web` keeps at most three old ReplicaSets, and you can still roll back."
  feedback: A Deployment keeps ten old ReplicaSets by default, and a rollback needs at least one.
  expect:
  - field: {kind: Deployment, namespace: shop, name: web, path: "spec.revisionHistoryLimit", one_of: [1, 2, 3]}
  hints: ["Set `revisionHistoryLimit` in the `spec` of the Deployment."]
takeaway: >-
  Your shop now tests itself 144 times a day, and nothing piles up. Controllers delete the old Jobs and ReplicaSets, and the garbage collector
  deletes the Pods that they owned.
solution:
  files:
    shop/smoke-test.yaml: |
      apiVersion: batch/v1
      kind: CronJob
      metadata:
        name: smoke-test
      spec:
        schedule: "*/10 * * * *"
        jobTemplate:
          spec:
            ttlSecondsAfterFinished: 300
            backoffLimit: 0
            template:
              spec:
                restartPolicy: Never
                containers:
                  - name: curl
                    image: curlimages/curl:8.11.1
                    command: [curl, -fsS, -m, "3", http://web]
    shop/web.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
        annotations:
          shop.example/on-call: storefront@shop.example
      spec:
        replicas: 2
        revisionHistoryLimit: 2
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
  run: kubectl apply -f shop/
walkthrough:
- fix: The time to live belongs to each Job, so it goes into the Job template.
  edit: shop/smoke-test.yaml
- fix: Old ReplicaSets are limited by their number, and not by their age.
- verify: Both limits are stored.
  run: kubectl get deployment/web cronjob/smoke-test -o yaml
  shows: ["revisionHistoryLimit: 2", "ttlSecondsAfterFinished: 300"]
wrong_answers:
- replace: ["-fsS", "-sS"]
  fails: [1]
  misconception: "`curl` fails whenever the server reports an error."
  outcome: Without `-f`, `curl` exits with 0 after any response. The Job succeeds although the shop returns an error.
- replace: ["ttlSecondsAfterFinished: 300", "ttlSecondsAfterFinished: 0"]
  fails: [2]
  misconception: The logs of a Job outlive its Pod.
  outcome: The Job is deleted as soon as it has finished, with its Pod and its logs. Nobody can read why a test has failed.
