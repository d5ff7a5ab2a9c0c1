selector-with-version:
  symptom: gallery
  lesson: concepts/services
  story: Mira prepared the Service `web` for a release that has not happened yet.
  inject: kubectl patch service web -p '{"spec":{"selector":{"version":"v2"}}}'
  place: Service `web`
  why: Its selector asked for one label more than the Pods have, so it had no endpoints.
  wrong:
  - Its selector had a misspelled value for the label `app`, so it matched no Pod.
  - Its `targetPort` was not the port on which the Pods listen, so they refused the connections.
  - Its `port` was not the one that the Ingress names, so the controller found no backend.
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
  wrong:
  - It forwarded to a port name that the container does not declare, so it had no port to send connections to.
  - It offered another port than the one that `web` calls, so no connection was forwarded to the container.
  - It selected a label that the Pod of `albums` does not have, so it had no endpoints to forward connections to.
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
  wrong:
  - It got its share of the requests for `web`, and did not listen on the target port.
  - It got its share of the requests for `albums`, and had no pictures to return.
  - It got its share of the requests for `web`, and had a wrong address for `albums`.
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
  wrong:
  - It had another name than the one that its clients use, so DNS could not resolve that.
  - It selected a label that the Pod of Redis does not have, so it had no endpoints for its clients.
  - It forwarded to a port on which Redis does not listen, so its clients were refused.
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
  wrong:
  - Only `web` and `worker` had restarted since the Secret changed, so Redis still expected the old password.
  - Only Redis and `web` had restarted since the Secret changed, so `worker` still sent the old password.
  - "`worker` took its variable from the wrong key of the Secret, so it sent the staff password to Redis."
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
  wrong:
  - The value in the Secret ended with a newline, so `web` expected that as part of the password.
  - The Pods of `web` read the wrong key of the Secret, so they expected the password of Redis.
  - The Pods of `web` read a copy of the Secret that nobody had updated, so they expected another password.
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
  wrong:
  - It had been deleted after the Pods of `web` had read it, so the kubelet could not create new containers.
  - It had been moved to another namespace, where the kubelet does not look when it creates new containers of `web`.
  - It had a wrong address for `albums`, which only new containers of `web` read, because variables are set at the start.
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
  wrong:
  - Its address for Redis named a port that the Service does not offer, so it could not connect.
  - Its address for Redis was the IP address of a Pod that had been replaced, so nothing answered there.
  - Its password for Redis came from the wrong key of the Secret, so Redis refused all its commands.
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
  wrong:
  - The readiness probe asked for a path that the program does not serve, so new Pods never became ready.
  - A variable referred to a key that the ConfigMap lacks, so new containers were never created.
  - The readiness probe had been changed to the port of the Service, so new Pods refused it.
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
  wrong:
  - It requested more memory than any node has, so the scheduler could not place the new Pod.
  - Its memory limit was below what the program needs, so the kernel killed the new container.
  - It selected a label that no node has, so the scheduler could not place the new Pod.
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
  wrong:
  - It named another host, so `/staff` matched the prefix `/` of the Ingress without an allowlist.
  - The key of its allowlist was misspelled, so the controller ignored the annotation without an error.
  - Its allowlist had a prefix length that was too short, so it included addresses outside the office.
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
  wrong:
  - They had been deleted everywhere, so nothing selected `albums`, and it was not isolated.
  - One of them had a rule with ports and no peers, so it admitted every source to `albums`.
  - One of them had an empty `namespaceSelector`, so it admitted every Pod to `albums`.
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
  wrong:
  - It had requested almost all memory of `gpu-1`, so the scheduler found no room for a second worker.
  - It had requested almost all CPU of the namespace's quota, so the API server refused a second worker.
  - It had requested almost all memory of the namespace's quota, so the API server refused a second worker.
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
  wrong:
  - Its image had a misspelled repository name, so the kubelet could not pull it.
  - Its image was in a private registry, and it had no pull Secret, so the kubelet could not pull it.
  - Its image was a version that fails the readiness probe, so the rollout waited.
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
  wrong:
  - Its liveness probe asked on a port where nothing listens, so the kubelet kept killing healthy containers.
  - Its liveness probe gave up before the program had started, so the kubelet kept killing healthy containers.
  - Its memory limit was below what the program needs, so the kernel kept killing the containers.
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
  wrong:
  - Its memory request was above what a node can offer, so the scheduler placed no Pod.
  - Its liveness probe asked on the wrong port, so the kubelet killed each container.
  - Its argument named a role that the program lacks, so each container exited.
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
  wrong:
  - The Pods of `web` had started before the Secret changed, so they expected the old password.
  - The Pods of `web` read the wrong key of the Secret, so they expected the password of Redis.
  - The Pods of `web` read a copy of the Secret that nobody had updated, so they expected another password.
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
  wrong:
  - Its backend named a port that the Service does not offer, so the controller answered with 503.
  - Its rule named another host than visitors ask for, so the controller answered with 404.
  - Its class was not that of the controller, which ignored it and answered with 404.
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
  wrong:
  - Its init container kept waiting for a port that Redis does not use, so the main container never started.
  - Its init container had an image that cannot be pulled, so the main container never started.
  - Its init container kept exiting because Redis refused its password, so the main container never started.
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
