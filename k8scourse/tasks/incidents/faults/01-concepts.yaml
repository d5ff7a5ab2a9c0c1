selector-with-version:
  symptom: gallery
  lesson: concepts/services
  story: Mira prepared the Service `web` for a release that has not happened yet.
  inject: kubectl patch service web -p '{"spec":{"selector":{"version":"v2"}}}'
  place: Service `web`
  why: Its selector asked for one label more than the Pods have, so it had no endpoints.
  question: Suppose that you had given the running Pods the missing label, with `kubectl label`. How long would that have helped?
  answer: Until they were replaced, because new Pods get the template's labels.
  wrong:
  - For good, because the Deployment copies its Pods' labels into the template.
  - Not at all, because a Service reads a Pod's labels only when it starts.
  reason: selects_no_pod
  evidence:
  - {run: kubectl get pods --show-labels, shows: app=web, means: "The Pods of `web` are ready, and have the label `app=web`."}
  - {run: kubectl describe service web, shows: version=v2, means: "The Service also asks for `version=v2`, and has no endpoints."}
  repair: kubectl set selector service web app=web
  alternatives:
  - |
    kubectl delete service web
    kubectl apply -f shop/
  gone:
  - count: {kind: Service, namespace: shop, where: {spec.selector.version: v2}, equals: 0}
  masks:
  - kubectl label pods -l app=web version=v2
  - kubectl patch deployment web -p '{"spec":{"template":{"metadata":{"labels":{"version":"v2"}}}}}'

target-port:
  symptom: gallery
  lesson: concepts/services
  story: Theo made the two ports of the Service `albums` the same, because that looked tidier.
  inject: kubectl patch service albums --type=json -p '[{"op":"add","path":"/spec/ports/0/targetPort","value":80}]'
  place: Service `albums`
  why: It forwarded to a port number on which the container does not listen, so connections were refused.
  question: The Pods of `albums` stayed ready while the Service sent requests to the wrong port. Why?
  answer: Readiness depends on a Pod's own containers and probes, and not on any Service.
  wrong:
  - A Pod that has once been ready stays ready until its container exits.
  - The Service passes the probes on, but to the right port.
  reason: port_closed
  evidence:
  - {run: kubectl logs -l app=web, shows: cannot reach, means: "`web` gets the requests, and cannot reach `albums`."}
  - {run: kubectl describe service albums, shows: "TargetPort:", means: "The Service forwards to port 80, but the container listens on another."}
  repair: kubectl apply -f shop/
  alternatives:
  - kubectl patch service albums --type=json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":8080}]'
  gone:
  - field: {kind: Service, namespace: shop, name: albums, path: 'spec.ports[0].targetPort', not_equals: 80}
  masks:
  - kubectl set env deployment/web ALBUMS_URL-
  - |
    kubectl expose deployment albums --name=pictures --port=80 --target-port=8080
    kubectl set env deployment/web ALBUMS_URL=http://pictures

stray-pod:
  symptom: gallery
  lesson: concepts/labels-and-selectors
  story: Mira tried out the broken version 2.1 in a Pod of its own, and gave it the shop's label.
  inject: |
    kubectl create -f - <<'EOF'
    apiVersion: v1
    kind: Pod
    metadata: {name: preview, labels: {app: web}}
    spec: {containers: [{name: photo-shop, image: "photo-shop:2.1", ports: [{name: http, containerPort: 8080}]}]}
    EOF
  place: A single Pod that somebody had started
  why: It got its share of the requests for `web`, and ran a version that answers with errors.
  question: The Deployment `web` had not created the broken Pod. Why did that Pod get visitors?
  answer: A Service selects Pods by their labels, whoever has created them.
  wrong:
  - The Deployment adopted it as one of its replicas.
  - A Service uses every Pod in its namespace that listens on the target port.
  reason: server_error
  evidence:
  - {run: kubectl get pods -l app=web, shows: preview, means: One Pod has the label of `web` without belonging to its Deployment.}
  - {run: kubectl describe pod preview, shows: "photo-shop:2.1", means: "It runs the broken version, and gets its share of the requests."}
  repair: kubectl delete pod preview
  alternatives:
  - kubectl label pod preview app-
  gone:
  - count: {kind: Pod, namespace: shop, selector: app=web, name_matches: preview, equals: 0}
  masks:
  - |
    hash=$(kubectl get pods -l 'app=web,!track,pod-template-hash' -o jsonpath='{.items[0].metadata.labels.pod-template-hash}')
    kubectl set selector service web app=web,pod-template-hash=$hash
  - kubectl set image pod/preview photo-shop=photo-shop:1.0

service-in-another-namespace:
  symptom: orders
  lesson: concepts/namespaces
  story: Theo deleted the Service `redis` by mistake, and created it again while his default namespace was another one.
  inject: |
    kubectl delete service redis
    kubectl create service clusterip redis -n default --tcp=6379:6379
  place: Service `redis`
  why: It was in another namespace than its clients, so DNS could not resolve the short name.
  question: Suppose that `web` had used the full DNS name of the misplaced Service. Would orders have worked?
  answer: No. A Service selects only Pods in its own namespace, so it had no endpoints.
  wrong:
  - Yes. The name would resolve, and the selector matched Redis.
  - No. A Pod can never reach a Service in another namespace.
  evidence:
  - {run: kubectl logs -l app=web, shows: cannot use Redis, means: "`web` cannot look up `redis`."}
  - {run: kubectl get services -A, shows: redis, means: "The Service is in `default`, and not in `shop`."}
  repair: kubectl apply -f shop/
  alternatives:
  - |
    kubectl delete service redis -n default
    kubectl expose $(redis) --port=6379
  gone:
  - field: {kind: Service, namespace: shop, name: redis, path: spec.selector.app, equals: redis}
  masks:
  - |
    kubectl expose $(redis) --name=queue --port=6379
    kubectl set env deployment/web deployment/worker REDIS_ADDRESS=queue:6379

redis-password-rotated:
  symptom: orders
  lesson: concepts/configmaps-and-secrets
  story: The password of Redis had leaked, so Theo changed it in the Secret and restarted Redis.
  inject: |
    kubectl patch secret passwords -p '{"stringData":{"redis":"rotated-after-leak"}}'
    kubectl annotate secret passwords shop.example/note='The old Redis password has leaked. Do not use it again.'
    kubectl rollout restart $(redis)
  place: A password, or the Pods that use it
  why: Only Redis had restarted since the Secret changed, so `web` and `worker` still sent the old password.
  question: Suppose that Theo had changed the Secret, and had restarted nothing. What would have happened?
  answer: Orders would have worked until one of the containers started again.
  wrong:
  - Orders would have failed within a minute, as the variables were updated.
  - Kubernetes would have restarted every Pod that uses the Secret, all together.
  reason: settings_outdated
  evidence:
  - {run: kubectl logs -l app=web, shows: authentication to Redis, means: Redis refuses the password of `web`.}
  - {run: kubectl describe secret passwords, shows: leaked, means: "The password has changed, and only the Pod of Redis is younger than that change."}
  repair: |
    kubectl rollout restart deployment/web
    kubectl rollout restart deployment/worker
  alternatives:
  - kubectl delete pods -l 'app in (web,worker)'
  - |
    kubectl patch secret passwords -p '{"stringData":{"redis":"rotated-again"}}'
    kubectl rollout restart $(redis) deployment/web deployment/worker
  refusal: the leaked password is in use again, or the shop no longer takes the password from its Secret
  gone:
  - field: {kind: Secret, namespace: shop, name: passwords, path: data.redis, not_equals: bm90LWZvci1naXQ=}
  - succeeds: |
      kubectl patch secret passwords -n shop -p '{"stringData":{"redis":"trial"}}'
      kubectl delete pods -n shop -l 'app in (web,redis)'
      sleep 45
      kubectl exec -n shop $(redis) -- redis-cli -a trial llen orders | grep -q '[0-9]$'
      curl -s -m 3 -d picture=alps http://shop.example/orders | grep -q Thank
  masks:
  - |
    kubectl patch secret passwords -p '{"stringData":{"redis":"not-for-git"}}'
    kubectl rollout restart $(redis)
  - kubectl set env deployment/web deployment/worker REDIS_PASSWORD=rotated-after-leak

staff-password-rotated:
  symptom: staff
  lesson: concepts/configmaps-and-secrets
  story: A temporary worker has left, so Mira changed the staff password in the Secret.
  inject: |
    kubectl patch secret passwords -p '{"stringData":{"staff":"new-season"}}'
    kubectl annotate secret passwords shop.example/note='The old staff password is known outside. Do not use it again.'
  place: A password, or the Pods that use it
  why: The Pods of `web` had started before the Secret changed, so they expected the old password.
  question: Suppose that nobody had noticed. When would the new password have begun to work?
  answer: In each container, when it next started.
  wrong:
  - In all Pods together, after about a minute.
  - Only after the next `kubectl apply` of the Deployment.
  reason: settings_outdated
  evidence:
  - {run: "curl -si -u staff:new-season http://shop.example/staff", shows: "401", means: "The request reaches `web`, which rejects the password."}
  - {run: kubectl describe secret passwords, shows: old staff password, means: The password has changed since the Pods of `web` started.}
  repair: kubectl rollout restart deployment/web
  alternatives:
  - kubectl delete pods -l app=web
  refusal: the old password, which is known outside, is in use again, or `web` no longer follows the Secret
  gone:
  - field: {kind: Secret, namespace: shop, name: passwords, path: data.staff, not_equals: c2VzYW1l}
  - succeeds: |
      kubectl patch secret passwords -n shop -p '{"stringData":{"staff":"trial"}}'
      kubectl delete pods -n shop -l app=web
      sleep 30
      curl -s -m 3 -u staff:trial http://shop.example/staff | grep -q Orders:
  masks:
  - kubectl patch secret passwords -p '{"stringData":{"staff":"sesame"}}'
  - |
    kubectl create secret generic login --from-literal=STAFF_PASSWORD=new-season
    kubectl set env deployment/web --from=secret/login

renamed-key:
  symptom: replacement
  lesson: concepts/configmaps-and-secrets
  story: Theo renamed a key of the ConfigMap `settings`. The shop kept running, so he thought that nothing used it.
  inject: kubectl patch configmap settings --type=json -p '[{"op":"move","from":"/data/title","path":"/data/heading"}]'
  place: ConfigMap `settings`
  why: Its key had another name than the one that `web` refers to, so the kubelet could not create new containers.
  question: The key was missing all along. Why did the running Pods of `web` not fail?
  answer: A variable is copied into a container once, when it starts.
  wrong:
  - A ConfigMap keeps a removed key for as long as a running Pod uses it.
  - A missing key only gives an empty variable.
  reason: container_not_created
  evidence:
  - {run: "kubectl rollout restart deployment/web; sleep 10; kubectl get pods", shows: CreateContainerConfigError, means: A new Pod of `web` cannot start.}
  - {run: kubectl events --types=Warning, shows: find key title, means: It needs a key that the ConfigMap no longer has.}
  repair: kubectl apply -f shop/
  alternatives:
  - kubectl patch deployment web --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/env/1/valueFrom/configMapKeyRef/key","value":"heading"}]'
  masks:
  - kubectl set env deployment/web SHOP_TITLE-
  - kubectl patch deployment web --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/env/1/valueFrom/configMapKeyRef/optional","value":true}]'

leftover-address:
  symptom: orders
  lesson: concepts/services
  story: Mira pointed `worker` at a test copy of Redis, deleted the copy, and forgot the variable.
  inject: kubectl set env deployment/worker REDIS_ADDRESS=redis.test:6379
  place: Deployment `worker`
  why: Its address for Redis named a namespace without that Service, so DNS could not resolve it.
  question: Mira added the variable with `kubectl set env`, and the file does not have it. What does `kubectl apply` do with such a variable?
  answer: It leaves it alone, because it was never in an applied file.
  wrong:
  - It removes it, because the file has the last word.
  - It reports a conflict, and changes nothing.
  evidence:
  - {run: kubectl logs -l app=worker, shows: redis.test, means: "`worker` runs, and looks for Redis at an address that does not exist."}
  - {run: kubectl describe deployment worker, shows: REDIS_ADDRESS, means: "The variable is not in your files, so applying them does not remove it."}
  repair: kubectl set env deployment/worker REDIS_ADDRESS-
  alternatives:
  - kubectl set env deployment/worker REDIS_ADDRESS=redis.shop:6379
  gone:
  - field: {kind: Deployment, namespace: shop, name: worker, path: 'spec.template.spec.containers[0].env', excludes: {name: REDIS_ADDRESS, value: 'redis.test:6379'}}
  masks:
  - |
    kubectl create namespace test
    kubectl create service externalname redis -n test --external-name=redis.shop.svc.cluster.local
  - kubectl set env deployment/worker REDIS_ADDRESS=$(kubectl get service redis -o jsonpath='{.spec.clusterIP}'):6379

leftover-port:
  symptom: release
  lesson: concepts/probes
  story: Mira set the variable `PORT` on `web` to try something, and was called away.
  inject: kubectl set env deployment/web PORT=9090
  place: Deployment `web`
  why: A variable moved the program to another port than the probe asks, so new Pods never became ready.
  question: The new Pod never became ready. Why did visitors notice nothing?
  answer: The rollout keeps old Pods until new ones are ready, and the Service uses only ready Pods.
  wrong:
  - The Deployment rolled back by itself after the first failed probe.
  - The Service tried the new Pod first, and repeated each failed request with an old one.
  reason: probe_failed
  evidence:
  - {run: kubectl events --types=Warning, shows: probe failed, means: The new Pod refuses the connections of its probe.}
  - {run: kubectl describe deployment web, shows: "9090", means: A variable tells the shop to listen on another port.}
  repair: kubectl set env deployment/web PORT-
  alternatives:
  - kubectl set env deployment/web PORT=8080
  gone:
  - field: {kind: Deployment, namespace: shop, name: web, path: 'spec.template.spec.containers[0].env', excludes: {name: PORT, value: '9090'}}
  masks:
  - kubectl patch deployment web --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/readinessProbe"}]'

whole-cpus:
  symptom: release
  lesson: concepts/requests-and-limits
  story: Theo wanted to give `web` 200 millicores, and left out the unit.
  inject: kubectl patch deployment web --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/resources","value":{"requests":{"cpu":"200"},"limits":{"memory":"128Mi"}}}]'
  place: Deployment `web`
  why: It requested more CPU than any node has, so the scheduler could not place the new Pod.
  question: The nodes were almost idle. Why did none of them take the Pod?
  answer: The scheduler compares requests with a node's capacity, and ignores usage.
  wrong:
  - The scheduler had measured that the program would overload a node.
  - A request above the limit of a node is allowed only if the Pod is split over several nodes.
  reason: unschedulable
  evidence:
  - {run: kubectl events --types=Warning, shows: Insufficient cpu, means: No node has enough CPU for the new Pod.}
  - {run: kubectl describe deployment web, shows: "200", means: It requests 200 whole CPUs.}
  repair: kubectl apply -f shop/
  alternatives:
  - kubectl set resources deployment web --requests=cpu=200m
  refusal: "`web` no longer requests any CPU"
  gone:
  - field: {kind: Deployment, namespace: shop, name: web, path: 'spec.template.spec.containers[0].resources.requests.cpu', matches: '.*[1-9].*'}
  masks:
  - kubectl patch deployment web --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/resources"}]'

no-rule-for-the-staff:
  symptom: strangers
  needs: [annotations]
  lesson: concepts/traffic-from-outside
  story: Theo saw that both Ingresses lead to `web`, and deleted the one that looked unnecessary.
  inject: kubectl delete ingress $(staff_ingress)
  place: The Ingress for the staff page
  why: It had been deleted, so `/staff` matched the prefix `/` of the Ingress without an allowlist.
  question: No rule named `/staff` any more. Why did strangers reach it, instead of getting 404?
  answer: The prefix `/` of the other Ingress matches every path.
  wrong:
  - The controller kept the deleted rule, and dropped only its annotations.
  - A path without a rule goes to the first Service in the namespace.
  evidence:
  - {run: "kubectl exec -n default visitor -- curl -si http://shop.example/staff", shows: "401", means: A stranger gets as far as the login.}
  - {run: kubectl describe ingresses, lacks: /staff, means: No Ingress has a rule of its own for that path.}
  repair: kubectl apply -f shop/
  alternatives:
  - kubectl create ingress office --class=nginx --rule='shop.example/staff*=web:80' --annotation=nginx.ingress.kubernetes.io/allowlist-source-range=192.0.2.0/24
  masks:
  - kubectl annotate --overwrite ingress $(shop_ingress) nginx.ingress.kubernetes.io/allowlist-source-range=192.0.2.0/24

policies-in-another-namespace:
  symptom: intruder
  needs: [network-policies]
  lesson: concepts/namespaces
  story: Mira removed the policies for a test, and put them back while her default namespace was another one.
  inject: |
    kubectl get networkpolicies -o yaml | grep -v -e resourceVersion -e ' uid:' | sed 's/namespace: shop/namespace: default/' > /tmp/policies.yaml
    kubectl delete networkpolicies --all
    kubectl create -n default -f /tmp/policies.yaml
    rm /tmp/policies.yaml
  place: The shop's NetworkPolicies
  why: They were in another namespace, so none of them selected `albums`, and it was not isolated.
  question: "The policies still selected `app: albums`. Why did they not protect `albums`?"
  answer: A policy selects only Pods in its own namespace.
  wrong:
  - A policy applies only to Pods that start after it.
  - A policy in another namespace restricts only the clients from that namespace.
  evidence:
  - {run: kubectl get networkpolicies, shows: No resources, means: The shop's namespace has no policy.}
  - {run: kubectl get networkpolicies -A, shows: default, means: They are all in `default`.}
  repair: kubectl apply -f shop/
  alternatives:
  - |
    kubectl apply -f shop/policies.yaml
    kubectl delete -n default -f shop/policies.yaml
  refusal: a new Pod in the shop would accept connections from anywhere
  gone:
  - connections: {permitted: [{namespace: shop, podSelector: {matchLabels: {app: newcomer}}, ingress: [{from: [{podSelector: {}}]}]}]}
  masks:
  - "kubectl get networkpolicy albums -n default -o yaml | grep -v -e resourceVersion -e ' uid:' | sed 's/namespace: default/namespace: shop/' | kubectl create -f -"

reserved-cpus:
  symptom: sale
  needs: [taints, event-driven-scaling]
  lesson: concepts/requests-and-limits
  story: Mira reserved almost all CPUs of `gpu-1` for an experiment, which has been idle for days.
  inject: |
    kubectl create -f - <<'EOF'
    apiVersion: v1
    kind: Pod
    metadata: {name: training, namespace: default, annotations: {shop.example/note: Finished on Monday. The results are saved.}}
    spec:
      nodeSelector: {accelerator: gpu}
      tolerations: [{key: dedicated, operator: Exists}]
      containers: [{name: main, image: "busybox:1.37", args: [sleep, infinity], resources: {requests: {cpu: 7900m}}}]
    EOF
  place: A single Pod that somebody had started
  why: It had requested almost all CPU of `gpu-1`, so the scheduler found no room for a second worker.
  question: Mira's Pod was idle. Why could a second worker not use its CPUs?
  answer: A request stays reserved for as long as its Pod is on the node.
  wrong:
  - An idle Pod gives up its request only after an hour.
  - A node runs only one Pod of each Deployment.
  evidence:
  - {run: kubectl describe node gpu-1, shows: training, means: A Pod from another namespace has reserved almost the whole node of the workers.}
  repair: kubectl delete pod training -n default
  alternatives:
  - kubectl delete pods -n default --field-selector=spec.nodeName=gpu-1
  gone:
  - count: {kind: Pod, namespace: default, where: {'spec.containers[0].resources.requests.cpu': 7900m, spec.nodeName: gpu-1}, equals: 0}
  masks:
  - kubectl set resources deployment worker --requests=cpu=10m

unknown-tag:
  symptom: release
  lesson: concepts/inspecting-pods
  story: Mira set the image of `web` by hand, and wrote a `v` before its version.
  inject: kubectl set image deployment/web '*=photo-shop:v1.0'
  place: Deployment `web`
  why: Its image had a tag that the registry does not have, so the kubelet could not pull it.
  question: Suppose that you had done nothing. What would the Deployment have done after its progress deadline?
  answer: It would have reported the failure, and kept waiting with the old Pods.
  wrong:
  - It would have gone back to the previous revision.
  - It would have stopped the old Pods, to make room for more new ones.
  reason: image_tag_unknown
  evidence:
  - {run: kubectl get pods, shows: ImagePull, means: The new Pod cannot get its image.}
  - {run: kubectl events --types=Warning, shows: v1.0, means: The registry has no such tag.}
  repair: kubectl apply -f shop/
  alternatives:
  - kubectl rollout undo deployment/web --to-revision=1
  masks:
  - |
    kubectl set image deployment/web '*=nginx:1.27'
    kubectl patch deployment web --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/readinessProbe"}]'

liveness-on-another-path:
  symptom: gallery
  lesson: concepts/probes
  story: Theo changed the liveness probe of `web` to the path that another project uses.
  inject: |
    kubectl patch deployment web --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/livenessProbe","value":{"httpGet":{"path":"/healthz","port":8080}}}]'
    kubectl annotate deployment web shop.example/note='web has hung twice. It needs its liveness probe.'
    kubectl patch deployment web --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/livenessProbe/httpGet/path","value":"/health"}]'
    sleep 420
  place: Deployment `web`
  why: Its liveness probe asked for a path that does not exist, so the kubelet kept killing healthy containers.
  question: Suppose that the readiness probe had had this wrong path instead. What would have been different?
  answer: The containers would have kept running, without getting requests.
  wrong:
  - The containers would have been restarted, but only once.
  - The Pods would have been moved to other nodes.
  reason: killed_by_probe
  evidence:
  - {run: kubectl get pods, shows: CrashLoopBackOff, means: The containers of `web` are restarted again and again.}
  - {run: kubectl events --types=Warning, shows: 'statuscode: 404', means: 'The program answers the liveness probe, but has no such path.'}
  repair: kubectl patch deployment web --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/livenessProbe/httpGet/path","value":"/healthz"}]'
  alternatives:
  - kubectl rollout undo deployment/web
  refusal: "`web` has no working probe that would restart it within ten minutes when it hangs"
  gone:
  - count: {kind: Deployment, namespace: shop, where: {'spec.template.spec.containers[0].livenessProbe.httpGet.path': /health}, equals: 0}
  - field: {kind: Deployment, namespace: shop, name: web, path: 'spec.template.spec.containers[0].livenessProbe.periodSeconds', greater_than: 0}
  - field: {kind: Deployment, namespace: shop, name: web, path: 'spec.template.spec.containers[0].livenessProbe.exec', absent: true}
  - succeeds: |
      kubectl get deployment web -n shop -o json | jq -e '.spec.template.spec.containers[0].livenessProbe
        | (.initialDelaySeconds // 0) + .failureThreshold * ([.periodSeconds, .timeoutSeconds] | max) <= 600'
  masks:
  - kubectl patch deployment web --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/livenessProbe"}]'
  - kubectl patch deployment web --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/livenessProbe/failureThreshold","value":10000}]'

memory-limit:
  symptom: orders
  lesson: concepts/requests-and-limits
  story: Theo lowered the memory of `worker` to save money, without measuring what it uses.
  inject: |
    replicas=$(kubectl get deployment worker -o jsonpath='{.spec.replicas}')
    kubectl scale deployment worker --replicas=0
    kubectl set resources deployment worker --requests=memory=16Mi --limits=memory=16Mi
    kubectl scale deployment worker --replicas=$replicas
  place: Deployment `worker`
  why: Its memory limit was below what the program needs, so the kernel killed each container.
  question: Suppose that the CPU limit had been too low instead. What would have happened to a worker?
  answer: It would have run more slowly.
  wrong:
  - It would have been killed, and restarted.
  - It would have moved to a node with more CPU.
  reason: out_of_memory
  evidence:
  - {run: kubectl describe pods -l app=worker, shows: OOMKilled, means: The container was last killed for exceeding its memory limit of 16Mi.}
  repair: kubectl set resources deployment worker --requests=memory=64Mi --limits=memory=128Mi
  alternatives:
  - kubectl apply -f shop/
  refusal: "`worker` has no memory limit any more"
  gone:
  - field: {kind: Deployment, namespace: shop, name: worker, path: 'spec.template.spec.containers[0].resources.limits.memory', matches: '[1-9].*'}
  masks:
  - kubectl patch deployment worker --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/resources/limits"}]'

newline-in-the-secret:
  symptom: staff
  lesson: concepts/configmaps-and-secrets
  story: Mira encoded a new staff password with `echo` and `base64`, left out `-n`, and restarted `web`.
  inject: |
    kubectl patch secret passwords -p "{\"data\":{\"staff\":\"$(echo new-season | base64)\"}}"
    kubectl annotate secret passwords shop.example/note='The old staff password is known outside. Do not use it again.'
    kubectl delete pods -l app=web
  place: A password, or the Pods that use it
  why: The value in the Secret ended with a newline, so `web` expected that as part of the password.
  question: "`kubectl get secret -o yaml` showed no line break in the password. Why not?"
  answer: The value is in base64, which encodes the newline with the rest.
  wrong:
  - The value is encrypted, and only a Pod has the key for it.
  - kubectl trims white space before it prints a Secret.
  evidence:
  - {run: 'kubectl get secret passwords -o jsonpath=''{.data.staff}'' | base64 -d', shows: new-season, means: The password has ten characters.}
  - {run: kubectl describe secret passwords, shows: 11 bytes, means: 'The Secret holds one byte more, which is a newline.'}
  repair: |
    kubectl patch secret passwords -p '{"stringData":{"staff":"new-season"}}'
    kubectl rollout restart deployment/web
  alternatives:
  - |
    kubectl patch secret passwords -p "{\"data\":{\"staff\":\"$(echo -n new-season | base64)\"}}"
    kubectl delete pods -l app=web
  refusal: the old password, which is known outside, is in use again, or `web` no longer follows the Secret
  gone:
  - field: {kind: Secret, namespace: shop, name: passwords, path: data.staff, not_equals: c2VzYW1l}
  - succeeds: |
      kubectl patch secret passwords -n shop -p '{"stringData":{"staff":"trial"}}'
      kubectl delete pods -n shop -l app=web
      sleep 30
      curl -s -m 3 -u staff:trial http://shop.example/staff | grep -q Orders:
  masks:
  - |
    kubectl patch secret passwords -p '{"stringData":{"staff":"sesame"}}'
    kubectl rollout restart deployment/web
  - |
    kubectl create secret generic login --from-literal=STAFF_PASSWORD=new-season
    kubectl set env deployment/web --from=secret/login

backend-of-a-trial:
  symptom: gallery
  lesson: concepts/traffic-from-outside
  story: Mira sent the visitors to a trial version, deleted the trial, and forgot the Ingress.
  inject: kubectl patch ingress $(shop_ingress) --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/backend/service/name","value":"web-trial"}]'
  place: The Ingress for the gallery
  why: Its backend named a Service that does not exist, so the controller answered with 503.
  question: Why could Mira delete a Service that an Ingress still named?
  answer: The API server does not check such references. The controller looks them up.
  wrong:
  - She must have used `--force`, which skips that check.
  - The API server checks them only for Services that still have ready Pods behind them.
  evidence:
  - {run: kubectl describe ingress $(shop_ingress), shows: web-trial, means: The backend is the Service `web-trial`.}
  - {run: kubectl get services, lacks: web-trial, means: There is no such Service.}
  repair: kubectl apply -f shop/
  alternatives:
  - kubectl patch ingress $(shop_ingress) --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/backend/service/name","value":"web"}]'
  gone:
  - count: {kind: Ingress, namespace: shop, where: {'spec.rules[0].http.paths[0].backend.service.name': web-trial}, equals: 0}
  masks:
  - kubectl expose deployment web --name=web-trial --port=80 --target-port=8080
  - kubectl create ingress front --class=nginx --rule='shop.example/=web:80'

waiting-init-container:
  symptom: orders
  lesson: concepts/inspecting-pods
  story: Mira copied an init container into `worker` from another project. An init container must finish before the other containers of its Pod start.
  inject: |
    replicas=$(kubectl get deployment worker -o jsonpath='{.spec.replicas}')
    kubectl scale deployment worker --replicas=0
    kubectl patch deployment worker -p '{"spec":{"template":{"spec":{"initContainers":[{"name":"wait-for-redis","image":"busybox:1.37","command":["sh","-c","until nslookup queue.shop.svc.cluster.local; do sleep 5; done"]}]}}}}'
    kubectl scale deployment worker --replicas=$replicas
  place: Deployment `worker`
  why: Its init container kept waiting for a name that no Service has, so the main container never started.
  question: The init container never finished. Why was it not restarted?
  answer: It was still running, and no time limit or probe applied to it.
  wrong:
  - Init containers are never restarted, even after they fail.
  - Its liveness probe passed, because it was alive.
  reason: init_running
  evidence:
  - {run: kubectl get pods, shows: 'Init:0/1', means: The Pod of `worker` waits for its init container.}
  - {run: kubectl logs deployment/worker -c wait-for-redis, shows: queue.shop, means: 'That container looks for a Service `queue`, but the Service is named `redis`.'}
  repair: kubectl patch deployment worker --type=json -p '[{"op":"remove","path":"/spec/template/spec/initContainers"}]'
  alternatives:
  - kubectl patch deployment worker -p '{"spec":{"template":{"spec":{"initContainers":[{"name":"wait-for-redis","image":"busybox:1.37","command":["sh","-c","until nslookup redis.shop.svc.cluster.local; do sleep 5; done"]}]}}}}'
  gone:
  - succeeds: test -z "$(kubectl get deployment worker -n shop -o jsonpath='{.spec.template.spec.initContainers}' | grep queue.shop)"
  masks:
  - kubectl create service clusterip queue --tcp=6379
