# What all incidents share. A key that is a number lists what a shop has from that chapter on.
milestones:
  concepts: project/print-orders
  annotations: project/staff-page
  taints: project/gpu-node
  storage: project/volumes
  network-policies: project/policies
  rbac: project/deployer
  garbage-collection: project/cleanup
  event-driven-scaling: project/autoscaling
  etcd: project/recovery
  distroless-images: project/own-image

task:
  title: On call
  minutes: 5
  objectives: ["Find a fault from its symptom, repair it, and explain its effect."]
  task: >-
    Somebody has reported a problem. Find the fault, repair it, and answer a question about it.
    The files in `shop/` are what was last deployed, but Mira and Theo can change the cluster too.
  panels: [Visitors+orders]
  max_steps_factor: 10
  wait: 2m

# A list of the fault's own objects would tell where it is, so the goal `lasting` guards these instead.
rules:
  allow:
  - {rule: containers}
  - {rule: names}
  - {rule: data, name: passwords}
  - {rule: data, name: settings}
  - {kind: ConfigMap}
  - {kind: CronJob}
  - {kind: Deployment}
  - {kind: Ingress}
  - {kind: Job}
  - {kind: Namespace, fields: [metadata.labels]}
  - {kind: NetworkPolicy}
  - {kind: Node}
  - {kind: PersistentVolume, fields: [spec.claimRef]}
  - {kind: PersistentVolumeClaim, name: cache}
  - {kind: PersistentVolumeClaim, name: pictures}
  - {kind: Pod}
  - {kind: PodDisruptionBudget}
  - {kind: ReplicaSet}
  - {kind: Role}
  - {kind: RoleBinding}
  - {kind: ScaledObject}
  - {kind: Secret}
  - {kind: Service}
  - {kind: ServiceAccount}
  - {kind: StatefulSet}
  limits:
  - {says: Quotas are not yours to change, kind: ResourceQuota, name: objects}
  - {says: Quotas are not yours to change, kind: ResourceQuota, name: running}

exam:
  title: Practice exam
  minutes: 20
  panels: []
  task: >-
    The shop has three faults, each with its own report. One fault can hide another.
    The files in `shop/` are what was last deployed, but Mira and Theo can change the cluster too.
    Repair each fault without a workaround.

# These sentences end the task whatever its fault is, so that they do not point to one.
notes:
  7: [Quotas are not yours to change.]
  9: [Your terminal is on the control plane node.]

addons:
  1: [ingress-nginx]
  4: [aws-ebs-csi-driver]
  8: [keda]
  9: [kubeadm]

before:
  10: [docker build -q -t my-shop:1.0 app]

after:
  1:
  - run: 40s
  - kubectl: exec -n studio photographer -- curl -fsS -m 3 -X POST http://albums.shop/samples
  - run: 62m  # The events of the first start expire after an hour, and would mislead.

# Two orders arrive after the fault, and the symptoms get time to appear.
aftermath:
  do:
  - run: 1m
  - shell: for picture in alps city; do curl -s -m 3 -d picture=$picture http://shop.example/orders || true; done
  - run: 50s
  - start_visitors: {url: 'http://shop.example', needs_pictures: true}
  - run: 10s

# A `trace` is what the reporter has tried, so that the cluster agrees with the report.
# The `evidence` verifies what the reports state, as far as the failure of the goal does not.
# The debrief follows the `request`, whose failure a command would only print.
symptoms:
  gallery:
    title: The gallery
    effect: Visitors did not see the pictures.
    goal: Every visitor sees the gallery with its pictures.
    expect: [{gallery: 6}]
    evidence:
    - run: for try in 1 2 3 4 5 6; do kubectl exec -n default visitor -- curl -s -m 3 http://shop.example | grep -q alps || echo missing; done
      shows: missing
    method: Ask as a visitor does, several times, with `kubectl exec -n default visitor -- curl -i http://shop.example`. Then follow the request through the Ingress and `web` to `albums`.
    reports:
    - {from: A customer, text: "I wanted to show my sister your pictures, but they don't come up. Is the shop closed?"}
    - {from: Theo, text: "Three people have written that they can't see the gallery. I'm on a train. Can you have a look?"}
    - {from: The photographer, text: "I sent a client to the shop, and she says that she can't find any of my work there."}
  orders:
    title: The orders
    effect: Customers got no prints.
    goal: A customer can order a print, and every order is printed within two minutes.
    request: {url: "http://shop.example/orders#method=POST&body=picture%3Dalps", source: outside}
    test: Order a print
    do:
    - &order {shell: "curl -sS -m 3 -d picture=alps http://shop.example/orders || true"}
    - check: [{promise: {that: [{output: {contains: Thank you}}], otherwise: "the shop does not accept the order"}}]
    - show: A customer orders **a print**.
    - run: 90s
    expect: [{waiting: 0}, {printed: 1}]
    evidence:
    - run: kubectl exec $(redis) -- sh -c 'redis-cli -a "$REDIS_PASSWORD" lrange printed 0 -1'
      lacks: alps
    method: >-
      An order goes from `web` to Redis, and from there to `worker`. Place one with `curl -d picture=alps http://shop.example/orders`,
      and find out how far it gets.
    reports:
    - {from: Theo, text: "The printer hasn't made a sound all morning. That can't be right, on a Saturday."}
    - {from: A customer, text: "I have been trying to get a print of the Alps from you since breakfast. It's for a birthday."}
    - {from: Mira, text: "We haven't shipped a single print today. Has everybody lost interest at once?"}
  staff:
    title: The staff page
    effect: The staff could not see the orders.
    goal: From the office, the staff can log in at `http://shop.example/staff` with the password in the Secret `passwords`.
    do:
    - &login
      shell: &login-script |
        password=$(kubectl get secret passwords -n shop -o jsonpath='{.data.staff}' | base64 -d)
        curl -sS -m 3 -u "staff:$password" http://shop.example/staff || true
    expect: [&logged-in {promise: {that: [{output: {contains: 'Orders: '}}], otherwise: "the staff do not get the list of orders"}}]
    evidence: [{run: *login-script, lacks: "Orders: "}]
    method: Your terminal is in the office. Try the login with `curl -i -u staff:PASSWORD`, and read the status code. Who sent it, the Ingress controller or `web`?
    reports:
    - {from: Theo, text: "I can't get to the list of orders. I'm in the office, and I copied the password from the Secret."}
    - {from: Mira, text: "The staff page won't give me today's orders. It did on Friday, from this same desk."}
  strangers:
    title: The strangers
    effect: Anybody could try passwords on the staff page.
    goal: Only the office, `192.0.2.0/24`, can reach the staff page.
    expect:
    - &office
      promise:
        that: [{admits: {only: 192.0.2.0/24, url: "http://shop.example/staff"}}]
        otherwise: an address outside the office can reach the staff page, or one inside cannot
    evidence: [{run: "kubectl exec -n default visitor -- curl -s -m 3 -u staff:guess http://shop.example/staff", shows: Please log in}]
    method: Ask as a stranger would, with `kubectl exec -n default visitor -- curl -i http://shop.example/staff`. What should have refused that request?
    reports:
    - {from: Theo, text: "Somebody has been guessing staff passwords all night, and nobody was in the office."}
  intruder:
    title: The intruder
    effect: Any Pod in the cluster could replace a picture.
    goal: Only `web` and the namespace `studio` can connect to `albums`.
    expect:
    - &albums-closed
      promise:
        that: [{connections: {namespace: shop, to: {app: albums}, only_from: [{app: web}, {app: canary}], namespaces: [studio]}}]
        otherwise: Pods that have no business there can connect to `albums`
    evidence: [{run: "kubectl exec -n default visitor -- curl -s -m 3 -X POST http://albums.shop/samples", shows: Stored}]
    method: Try it as the stranger did, with `kubectl exec -n default visitor -- curl -m 3 http://albums.shop/pictures`. What lets that request in?
    reports:
    - {from: The photographer, text: "One of my pictures was replaced by an advertisement last night. I have put it back, but who can do that?"}
  uploads:
    title: The uploads
    effect: The photographer could not upload.
    goal: The Pod `photographer` in the namespace `studio` can upload pictures, and visitors see them.
    request: {url: "http://albums.shop/pictures", source: studio/photographer}
    test: Upload a picture
    do:
    - &upload
      shell: |  # The gallery is in alphabetical order, so this one comes first.
        kubectl exec -n studio photographer -- curl -sS -m 3 -X PUT http://albums.shop/pictures/acacia.svg -d '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 40 30">
        <path d="M0 0h40v30H0z" fill="#f6b352"/><path d="M0 25h40v5H0zM19 25V13H8q12-10 24 0H21v12z" fill="#4a2c17"/></svg>' || true
    - show: The photographer uploads a picture of **an acacia**.
    - check: [{promise: {that: [{output: {contains: Stored}}], otherwise: "the upload fails"}}]
    expect: [{page: {contains: acacia}}]
    evidence: [{run: "kubectl exec -n studio photographer -- curl -s -m 3 -X POST http://albums.shop/samples", lacks: Stored}]
    method: Upload as the photographer does, with `kubectl exec -n studio photographer -- curl -m 3 -X POST http://albums.shop/samples`. Does `albums` get the request?
    reports:
    - {from: The photographer, text: "I have a new series ready, and I can't get it into the shop."}
  release:
    title: The release
    effect: The release did not reach the visitors.
    goal: The next release of `web` reaches all its Pods within two minutes.
    trace: |  # The kubelet needs a moment to notice that the manifest of a static Pod is gone.
      sleep 30
      kubectl rollout restart deployment/web $(pipeline) || true
    evidence:
    - run: kubectl get deployment web -o yaml | grep -q restartedAt && kubectl rollout status deployment/web --timeout=1s
      lacks: successfully rolled out
    test: Release the next version
    do:
    - shell: kubectl set env -n shop deployment/web RELEASE=next $(pipeline) || true
    - check: [{promise: {that: [{output: {contains: env updated}}], otherwise: "the pipeline cannot start the release"}}]
    - show: The pipeline starts **a release** of `web`.
    - shell: kubectl rollout status -n shop deployment/web --timeout=2m $(pipeline) || true
    expect: [{promise: {that: [{output: {contains: successfully rolled out}}], otherwise: "the rollout does not finish"}}]
    method: The pipeline ends with `kubectl rollout restart deployment/web $(pipeline)`. Follow that release from the Deployment to its ReplicaSet and its Pods.
    reports:
    - {from: Mira, text: "My latest release of web hasn't reached the visitors, and the pipeline is red."}
    - {from: Mira, text: "I've tried to release a small change to web, and it doesn't go through. We need it before the weekend."}
  replacement:
    title: The rehearsal
    effect: The shop worked only until its Pods were replaced.
    goal: After the shop's Pods are replaced, visitors see the gallery and get their prints.
    test: Replace the Pods
    do:
    - &delete
      shell: $(replace_pods)
    - &deleted
      show: The shop's Pods are **deleted**, as they would be when the nodes are updated.
    - run: 75s
    - *order
    - run: 75s
    expect: [{gallery: 6}, {waiting: 0}, {printed: 1}]
    method: Running Pods can outlive what they needed to start. Delete one Pod of each workload, and watch its replacement.
    reports:
    - {from: Theo, text: "The nodes get their updates tonight, so every Pod will be replaced. I rehearsed that on a copy of the cluster, and the shop didn't fully come back."}
    - {from: Mira, text: "The shop has failed our monthly drill, in which we replace its Pods on a copy. Please find out why before it happens for real."}
  sale:
    title: The sale
    effect: Orders piled up during the sale.
    goal: In a sale, 40 orders that arrive at once are printed within two minutes.
    test: Start the sale
    do:
    - order_prints: 40
    - show: The **sale** begins, and customers order 40 prints.
    - run: 2m
    expect: [{waiting: 0}]
    method: >-
      Fill the queue with `for i in $(seq 40); do curl -s -d picture=alps http://shop.example/orders; done`. How many workers are asked
      for, and how many run?
    reports:
    - {from: Theo, text: "In yesterday's sale, people waited far too long for their prints. The next sale is tomorrow."}
  smoke-test:
    title: The smoke test
    effect: The smoke test no longer ran.
    goal: A new run of the CronJob `smoke-test` succeeds.
    test: Run the smoke test
    do:
    - shell: kubectl create job trial -n shop --from=cronjob/smoke-test && kubectl wait -n shop job/trial --for=condition=Complete || true
    - show: The **smoke test** is due.
    expect: [{promise: {that: [{output: {contains: condition met}}], otherwise: "the smoke test does not succeed"}}]
    evidence: [{run: kubectl get jobs | grep smoke-test, lacks: Complete}]
    method: Start a run with `kubectl create job try --from=cronjob/smoke-test`. Does it get a Job, a Pod and an answer?
    reports:
    - {from: Mira, text: "The smoke test has stopped reporting success. Please make sure that we can rely on it again."}
  drain:
    title: The node updates
    effect: The nodes could not be updated.
    goal: "`kubectl drain NODE --pod-selector=app=web` can move `web` off each node in turn."
    test: Drain the nodes
    do:
    - shell: |
        for node in n1 n2 n3; do
          kubectl drain $node --pod-selector=app=web --delete-emptydir-data --timeout=45s || { echo blocked; break; }
          kubectl uncordon $node
        done
    - show: The nodes are **drained**, one after the other.
    expect: [{promise: {that: [{output: {not_contains: blocked}}], otherwise: "a node cannot be drained"}}]
    method: Find a node of `web` with `kubectl get pods -o wide`, and drain it with `--pod-selector=app=web --timeout=20s`. Read the error, and uncordon the node again.
    reports:
    - {from: Theo, text: "I wanted to update the nodes, but my script can't even move web out of the way. I have put everything back for now."}

lasting:
  goal:
    1: ["The fault is repaired, not worked around, and no protection is switched off. With new Pods, the shop still keeps an upload, follows its settings and prints orders."]
    8: [Its workers scale up and down.]
  test: Replace the Pods
  hints: ["The symptom is gone. Did you undo what went wrong, or work around it? Take back a workaround with **Undo**."]
  do:
  - *upload
  - shell: |  # One fault renames the key, and a repair may keep the new name.
      for key in title heading; do
        if [ -n "$(kubectl get configmap settings -n shop -o jsonpath={.data.$key})" ]; then
          kubectl patch configmap settings -n shop -p "{\"data\":{\"$key\":\"Autumn Prints\"}}" || true
        fi
      done
  - show: The photographer uploads **an acacia**, and Mira changes the **title** in `settings`.
  - *delete
  - *deleted
  - run: 75s
  - *order
  - run: 75s
  - *login
  expect:
    1:
    - *logged-in
    - {gallery: 6}
    - {waiting: 0}
    - {printed: 1}
    - promise: {that: [{page: {contains: acacia}}], otherwise: "visitors do not see a picture that the photographer has uploaded"}
    - promise: {that: [{page: {contains: Autumn Prints}}], otherwise: "the shop does not take its title from the ConfigMap `settings`"}
    - promise:
        that:
        - all_ready: {kind: Deployment, namespace: shop, name: web}
        - all_ready: {kind: Deployment, namespace: shop, name: albums}
        - field: {kind: Deployment, namespace: shop, name: worker, path: status.unavailableReplicas, absent: true}
        otherwise: one of the shop's own workloads does not get its Pods ready
    - promise:
        that: [{succeeds: "kubectl exec -n shop $(redis) -- redis-cli llen orders 2>&1 | grep -q NOAUTH"}]
        otherwise: the shop's Redis does not ask for a password
    - promise:
        that:
        - succeeds: |
            templates=$(kubectl get deployments web albums worker -n shop -o jsonpath='{.items[*].spec.template.spec}')
            if echo "$templates" | grep -qE '"nodeName"|\b10(\.[0-9]+){3}'; then exit 1; fi
        otherwise: a Pod template has a fixed node or IP address, and would fail as soon as that changes
    2: [*office]
    3:
    - promise:
        that:
        - field: {kind: Node, name: gpu-1, path: spec.taints, includes: {key: dedicated, effect: NoSchedule}}
        - names: {kind: Pod, namespace: shop, selector: app=worker, field_selector: "status.phase=Running,spec.nodeName!=gpu-1", equals: []}
        otherwise: "`gpu-1` is no longer reserved for printing, or `worker` runs elsewhere"
    5:
    - *albums-closed
    - promise:
        that: [{connections: {namespace: shop, to: {app: redis}, only_from: [{app: web}, {app: worker}, {app: canary}], namespaces: [keda]}}]
        otherwise: Pods that have no business there can connect to Redis
    6:
    - promise:
        that:
        - permissions:
            permitted:
            - subject: service account shop/deployer
              namespaces: [shop]
              rules:
              - {apiGroups: [apps], resources: [deployments, deployments/scale, deployments/status], verbs: [get, list, watch, patch, update]}
              - {apiGroups: [apps], resources: [replicasets], verbs: [get, list, watch]}
        otherwise: somebody has gained permissions that a release does not need
    8:
    - promise:
        that:
        - succeeds: |
            kubectl wait -n shop deployment/worker --for=jsonpath='{.spec.replicas}'=0 --timeout=10m
            kubectl exec -n shop $(redis) -- sh -c 'redis-cli -a "$REDIS_PASSWORD" rpush orders $(seq 40)'
            for try in $(seq 12); do
              sleep 10
              if [ 0$(kubectl get -n shop deployment/worker -o jsonpath='{.status.readyReplicas}') -gt 1 ]; then exit 0; fi
            done
            exit 1
        otherwise: the workers do not follow the orders, down to none on a quiet day and up to several in a sale
    10:
    - intruder: {namespace: shop, selector: app=web, finds_no: [shell, root, writable image]}
    - promise:
        that:
        - succeeds: |
            kubectl annotate -n shop scaledobject worker autoscaling.keda.sh/paused-replicas=1
            sleep 10
            if kubectl exec -n shop deployment/worker -- sh -c true; then exit 1; fi
        otherwise: "`worker` runs an image with a shell again"

wrong answer:
  how: That is not how it works.

distractions:
  crashing-experiment:
    inject: kubectl run experiment -n shop --image=busybox:1.37 --labels=owner=mira -- sh -c 'echo cannot open model.bin; exit 1'
    story: The crashing Pod `experiment` is Mira's, and was not the cause.
  unused-service:
    inject: kubectl create service clusterip thumbnails -n shop --tcp=80:8080
    story: The Service `thumbnails` has no endpoints, but nothing uses it.
  missing-image:
    inject: kubectl create deployment newsletter -n default --image=photo-shop:9.9
    story: The Deployment `newsletter` in `default` cannot pull its image, but the shop does not depend on it.

# Core tasks that are newer than their chapter. It counts as finished without them, so that an update takes nothing away.
added_tasks: [concepts/port-on-every-node, garbage-collection/remove-one-finalizer, rbac/read-the-logs, storage/mount-a-configmap]
