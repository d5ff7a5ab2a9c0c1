title: A new heading stops the printer
type: discovery
variables:
  title: [Winter sale, Prints for two, Open all night]
task: >-
  Theo has added `worker` to the release script. Now each new heading replaces its Pod, often in the middle of a print, although `worker`
  never shows a heading. Find out which settings each program reads, and change the files so that `bash release.sh` replaces only the Pods
  that need it. The tests edit the lines `title` and `redis-address` in your YAML files, and then run the script.
stage: prints
cluster: {nodes: 1}
panels: [Cluster, Metadata]
changes:
  settings.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: settings
    data:
      title: Aurora Prints
      redis-address: redis:6379
  web.yaml:
    "replicas: 2": "replicas: 1"
    "        app: web\n    spec:": "        app: web\n      annotations:\n        shop.example/settings-checksum: \"CHECKSUM\"\n    spec:"
    "          env:\n": &address |2
                env:
                  - name: REDIS_ADDRESS
                    valueFrom:
                      configMapKeyRef:
                        name: settings
                        key: redis-address
  worker.yaml:
    "        app: worker\n    spec:": "        app: worker\n      annotations:\n        shop.example/settings-checksum: \"CHECKSUM\"\n    spec:"
    "          env:\n": *address
files:
  release.sh: |
    set -e
    kubectl apply -f settings.yaml
    SUM=$(sha256sum settings.yaml | cut -c 1-12)
    sed "s/CHECKSUM/$SUM/" web.yaml | kubectl apply -f -
    sed "s/CHECKSUM/$SUM/" worker.yaml | kubectl apply -f -
  settings.yaml: {}
  web.yaml: {}
  worker.yaml: {}
opening: [bash release.sh]
rules:
  allow:
  - {kind: ConfigMap}
  - {rule: data, name: settings}  # A key may move to a second ConfigMap.
  - {kind: Deployment, name: web, fields: [metadata.annotations, spec.template]}
  - {kind: Deployment, name: worker, fields: [metadata.annotations, spec.template]}
wait: 0s
goals:
- goal: After a release with a new `title`, visitors see it, and `worker` still has the same Pod.
  feedback: A Deployment replaces its Pods whenever its checksum changes, so the checksum should cover only what those Pods read.
  test: Release a new heading
  do:
  - &first-release {shell: "bash release.sh; sleep 20"}
  - shell: |
      before=$(kubectl get pods -l app=worker -o name)
      sed -i 's/^  *title: .*/  title: $(title)/' *.yaml
      bash release.sh > /dev/null
      sleep 20
      test "$before" = "$(kubectl get pods -l app=worker -o name)" && echo "worker kept its Pod" || echo "worker was replaced"
  - show: The script has released the heading **$(title)**.
  expect: [{page: {contains: $(title)}}, {output: {contains: worker kept its Pod}}]
  hints:
  - Compare `env` in `web.yaml` and in `worker.yaml`. The two Deployments need different checksums.
  - "`sha256sum` also reads from a pipe, so you can give it one line of a file, or one value of a ConfigMap. A second ConfigMap in its own file works too."
  - "For `worker`, use `grep redis-address settings.yaml | sha256sum | cut -c 1-12`."
- goal: After a release with a new `redis-address`, both `web` and `worker` use it.
  after: [1]
  feedback: A container reads its variables when it starts, so every setting that it reads must be part of its checksum.
  test: Release a new address
  do:
  - *first-release
  - shell: |
      sed -i 's/^  *redis-address: .*/  redis-address: redis.default.svc:6379/' *.yaml
      bash release.sh > /dev/null
      sleep 20
      for name in web worker; do
        echo "$name uses $(kubectl exec deployment/$name -- printenv REDIS_ADDRESS)"
      done
  - show: The script has released **a new address** of Redis.
  expect: [{output: {contains: web uses redis.default.svc}}, {output: {contains: worker uses redis.default.svc}}]
  hints: ["`web` reads both keys, and `worker` still needs a checksum of the one that it reads."]
- goal: A release without any change replaces no Pod.
  after: [1]
  feedback: "`kubectl rollout restart` replaces the Pods every time, whereas the same settings always have the same checksum."
  test: Release without a change
  do:
  - *first-release
  - shell: |
      before=$(kubectl get pods -o name)
      bash release.sh > /dev/null
      sleep 5
      test "$before" = "$(kubectl get pods -o name)" && echo "all Pods were kept" || echo "a Pod was replaced"
  expect: [{output: {contains: all Pods were kept}}]
  hints: [Compute each checksum from the settings and from nothing else.]
takeaway: >-
  Headings no longer interrupt the printer, and a new address still reaches both programs. A checksum that covers too much replaces Pods for
  nothing. One that covers too little is worse, because Pods keep an old value and nothing tells you.
solution:
  files:
    release.sh: |
      set -e
      kubectl apply -f settings.yaml
      WEB_SUM=$(sha256sum settings.yaml | cut -c 1-12)
      WORKER_SUM=$(grep redis-address settings.yaml | sha256sum | cut -c 1-12)
      sed "s/CHECKSUM/$WEB_SUM/" web.yaml | kubectl apply -f -
      sed "s/CHECKSUM/$WORKER_SUM/" worker.yaml | kubectl apply -f -
  run: bash release.sh
walkthrough:
- diagnose: "`web` reads both keys, but `worker` only the address."
  run: "grep 'key:' web.yaml worker.yaml"
  shows: [title, redis-address]
- fix: The checksum of `worker` covers only the line with the address. That of `web` still covers the whole file.
- verify: Another release finds nothing to change.
  run: bash release.sh
  shows: worker unchanged
alternatives:
- description: The checksum can come from the value in the cluster.
  replace: [grep redis-address settings.yaml, "kubectl get configmap settings -o jsonpath='{.data.redis-address}'"]
wrong_answers:
- replace: [grep redis-address settings.yaml, echo worker]
  fails: [2]
  misconception: A Pod that shows no heading needs no checksum.
- replace: [$(sha256sum settings.yaml, $(grep title settings.yaml | sha256sum]
  fails: [2]
  misconception: Each setting belongs to one program.
equivalent_mutants:
- {mutation: "*`bash release.sh`*", reason: Each test runs the script itself.}
