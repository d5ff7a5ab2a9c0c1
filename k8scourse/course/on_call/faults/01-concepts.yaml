selector-with-version:
  symptom: gallery
  lesson: concepts/services
  story: Mira prepared the Service `web` for a release that has not happened yet.
  inject: kubectl patch service web -p '{"spec":{"selector":{"version":"v2"}}}'
  place: "Service `web`: `spec.selector`"
  why: A Pod must have every label of the selector, and none had `version=v2`, so the Service had no endpoints.
  wrong:
  - Changing a selector gives the Service a new address, and the Ingress controller kept sending the visitors to the old one.
  - The selector makes the Service wait until a rollout of version 2 is complete.
  - A selector with two labels sends half of the requests to each, and one half had nowhere to go.
  reason: selects_no_pod
  evidence:
  - {run: kubectl get pods --show-labels, shows: app=web, means: "The Pods of `web` are ready, and have the label `app=web`."}
  - {run: kubectl describe service web, shows: version=v2, means: "The Service also asks for `version=v2`, and has no endpoints."}
  repair: kubectl set selector service web app=web
  masks: [kubectl label pods -l app=web version=v2]

target-port:
  symptom: gallery
  lesson: concepts/services
  story: Theo made the two ports of the Service `albums` the same, because that looked tidier.
  inject: kubectl patch service albums --type=json -p '[{"op":"add","path":"/spec/ports/0/targetPort","value":80}]'
  place: "Service `albums`: `targetPort`"
  why: The Service forwarded connections to a port on which the container does not listen.
  wrong:
  - A port below 1024 needs root, so the kubelet refused to start the container of `albums` once the Service asked for it.
  - The readiness probe uses the Service's target port, so the Pod was never ready.
  - Two Services cannot use port 80 in the same namespace, and `web` had it first.
  reason: port_closed
  evidence:
  - {run: kubectl logs -l app=web, shows: cannot reach, means: "`web` gets the requests, and cannot reach `albums`."}
  - {run: kubectl describe service albums, shows: "TargetPort:", means: "The Service forwards to port 80, but the shop listens on 8080."}
  repair: kubectl apply -f shop/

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
  place: "Pod `preview`: its labels"
  why: A Service sends requests to every ready Pod with its labels, whoever created that Pod.
  wrong:
  - A Service prefers the newest of its Pods, so the broken version replaced the working ones as soon as it was ready.
  - The Deployment counted the extra Pod as a replica, and stopped one of its own.
  - Two versions of an image cannot run in one namespace at the same time.
  reason: server_error
  evidence:
  - {run: kubectl get pods -l app=web, shows: preview, means: One Pod has the label of `web` without belonging to its Deployment.}
  - {run: kubectl describe pod preview, shows: "photo-shop:2.1", means: "It runs the broken version, and gets its share of the requests."}
  repair: kubectl delete pod preview

service-in-another-namespace:
  symptom: orders
  lesson: concepts/namespaces
  story: Theo deleted the Service `redis` by mistake, and created it again while his default namespace was another one.
  inject: |
    kubectl delete service redis
    kubectl create service clusterip redis -n default --tcp=6379:6379
  place: "Service `redis`: its namespace"
  why: A short name such as `redis` is looked up in the Pod's own namespace, where that Service no longer existed.
  wrong:
  - The name was still found, because DNS searches all namespaces, but the new Service had not been given the password of Redis.
  - The new Service has another IP address, and running Pods never learn of that.
  - Namespaces are separate networks, so the connection to the new Service was blocked.
  evidence:
  - {run: kubectl logs -l app=web, shows: cannot use Redis, means: "`web` cannot look up `redis`."}
  - {run: kubectl get services -A, shows: redis, means: "The Service is in `default`, and not in `shop`."}
  repair: kubectl apply -f shop/

redis-password-rotated:
  symptom: orders
  lesson: concepts/configmaps-and-secrets
  story: The password of Redis had leaked, so Theo changed it in the Secret and restarted Redis.
  inject: |
    kubectl patch secret passwords -p '{"stringData":{"redis":"rotated-after-leak"}}'
    kubectl annotate secret passwords shop.example/note='The old Redis password has leaked. Do not use it again.'
    kubectl rollout restart $(redis)
  place: "Pods of `web` and `worker`: the value of `REDIS_PASSWORD`"
  why: A container gets its environment variables when it starts, so the clients still had the old password.
  wrong:
  - A changed Secret cannot be read until it has been encoded again, so the clients got an empty password.
  - The restart gave Redis a new IP address, and the clients still used the old one.
  reason: settings_outdated
  evidence:
  - {run: kubectl logs -l app=web, shows: authentication to Redis, means: Redis refuses the password of `web`.}
  - {run: kubectl describe secret passwords, shows: leaked, means: "The password has changed, and only the Pod of Redis is younger than that change."}
  repair: |
    kubectl rollout restart deployment/web
    kubectl rollout restart deployment/worker
  refusal: the leaked password is in use again
  gone: [{field: {kind: Secret, namespace: shop, name: passwords, path: data.redis, not_equals: bm90LWZvci1naXQ=}}]
  masks:
  - |
    kubectl patch secret passwords -p '{"stringData":{"redis":"not-for-git"}}'
    kubectl rollout restart $(redis)

staff-password-rotated:
  symptom: staff
  lesson: concepts/configmaps-and-secrets
  story: A temporary worker has left, so Mira changed the staff password in the Secret.
  inject: |
    kubectl patch secret passwords -p '{"stringData":{"staff":"new-season"}}'
    kubectl annotate secret passwords shop.example/note='The old staff password is known outside. Do not use it again.'
  place: "Pods of `web`: the value of `STAFF_PASSWORD`"
  why: A container gets its environment variables when it starts, so `web` still expected the old password.
  wrong:
  - The kubelet updates variables about once a minute, but only in Pods that have a liveness probe.
  - The Ingress controller had cached the old password, and refused the login itself.
  reason: settings_outdated
  evidence:
  - {run: "curl -si -u staff:new-season http://shop.example/staff", shows: "401", means: "The request reaches `web`, which rejects the password."}
  - {run: kubectl describe secret passwords, shows: old staff password, means: The password has changed since the Pods of `web` started.}
  repair: kubectl rollout restart deployment/web
  refusal: the old password, which is known outside, is in use again
  gone: [{field: {kind: Secret, namespace: shop, name: passwords, path: data.staff, not_equals: c2VzYW1l}}]
  masks: ["kubectl patch secret passwords -p '{\"stringData\":{\"staff\":\"sesame\"}}'"]

renamed-key:
  symptom: replacement
  lesson: concepts/configmaps-and-secrets
  story: Theo renamed a key of the ConfigMap `settings`. The shop kept running, so he thought that nothing used it.
  inject: kubectl patch configmap settings --type=json -p '[{"op":"move","from":"/data/title","path":"/data/heading"}]'
  place: "ConfigMap `settings`: the key `title`"
  why: The kubelet does not start a container whose variable refers to a missing key. Running containers already have the value.
  wrong:
  - Renaming a key restarts every Pod that uses the ConfigMap, and the new Pods then waited for the old ones to release it first.
  - A missing key gives an empty variable, and the shop crashes without a title.
  - The scheduler finds no node for a Pod whose ConfigMap has changed.
  reason: container_not_created
  evidence:
  - {run: "kubectl rollout restart deployment/web; sleep 10; kubectl get pods", shows: CreateContainerConfigError, means: A new Pod of `web` cannot start.}
  - {run: kubectl events --types=Warning, shows: find key title, means: It needs a key that the ConfigMap no longer has.}
  repair: kubectl apply -f shop/

leftover-address:
  symptom: orders
  lesson: concepts/services
  story: Mira pointed `worker` at a test copy of Redis, deleted the copy, and forgot the variable.
  inject: kubectl set env deployment/worker REDIS_ADDRESS=redis.test:6379
  place: "Deployment `worker`: the variable `REDIS_ADDRESS`"
  why: "`redis.test` means the Service `redis` in the namespace `test`. There is none, so DNS could not resolve the name."
  wrong:
  - The variable overrode the Service `redis` for the whole namespace, so `web` could no longer add its orders to the queue either.
  - Pods cannot connect to a Service in another namespace.
  - An address with a dot is looked up on the internet, and never in the cluster.
  evidence:
  - {run: kubectl logs -l app=worker, shows: redis.test, means: "`worker` runs, and looks for Redis at an address that does not exist."}
  - {run: kubectl describe deployment worker, shows: REDIS_ADDRESS, means: "The variable is not in your files, so applying them does not remove it."}
  repair: kubectl set env deployment/worker REDIS_ADDRESS-

leftover-port:
  symptom: release
  lesson: concepts/probes
  story: Mira set the variable `PORT` on `web` to try something, and was called away.
  inject: kubectl set env deployment/web PORT=9090
  place: "Deployment `web`: the variable `PORT`"
  why: New containers listened on another port than the readiness probe asks, so they never became ready, and the rollout waited.
  wrong:
  - Kubernetes reserves the variable `PORT`, and does not start a container that sets it.
  - The Service removed the new Pods because their port differed from its own, and the Deployment then stopped.
  reason: probe_failed
  evidence:
  - {run: kubectl events --types=Warning, shows: probe failed, means: The new Pod refuses the connections of its probe.}
  - {run: kubectl describe deployment web, shows: "9090", means: A variable tells the shop to listen on another port.}
  repair: kubectl set env deployment/web PORT-

whole-cpus:
  symptom: release
  lesson: concepts/requests-and-limits
  story: Theo wanted to give `web` 200 millicores, and left out the unit.
  inject: kubectl patch deployment web --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/resources","value":{"requests":{"cpu":"200"},"limits":{"memory":"128Mi"}}}]'
  place: "Deployment `web`: the CPU request"
  why: The scheduler reserves what a Pod requests, and no node has 200 CPUs, so the new Pod stayed Pending.
  wrong:
  - A request above the limit of a node is lowered to fit, so the new Pod took a whole node and pushed the old Pods out.
  - The new container used more CPU than the node has, and the kernel killed it.
  - The kubelet throttled the new container so much that its probe timed out.
  reason: unschedulable
  evidence:
  - {run: kubectl events --types=Warning, shows: Insufficient cpu, means: No node has enough CPU for the new Pod.}
  - {run: kubectl describe deployment web, shows: "200", means: It requests 200 whole CPUs.}
  repair: kubectl apply -f shop/

no-rule-for-the-staff:
  symptom: strangers
  needs: [annotations]
  lesson: concepts/traffic-from-outside
  story: Theo saw that both Ingresses lead to `web`, and deleted the one that looked unnecessary.
  inject: kubectl delete ingress $(staff_ingress)
  place: "Ingress `$(staff_ingress)`: it was missing"
  why: The prefix `/` of the remaining Ingress also matches `/staff`, and that Ingress has no allowlist.
  wrong:
  - An allowlist is stored in the Service that the Ingress names, and deleting the Ingress removed it from the Service `web`.
  - A path without an Ingress is sent straight to the Pods, past the controller.
  - The controller applies an allowlist only if a host has at least two Ingresses.
  evidence:
  - {run: "kubectl exec -n default visitor -- curl -si http://shop.example/staff", shows: "401", means: A stranger gets as far as the login.}
  - {run: kubectl describe ingresses, lacks: /staff, means: No Ingress has a rule of its own for that path.}
  repair: kubectl apply -f shop/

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
  place: "The NetworkPolicies: their namespace"
  why: A selector looks only in its object's own namespace, so no policy selected the shop's Pods, and they accepted everything.
  wrong:
  - A policy in `default` applies to the whole cluster, and allowed every Pod to reach `albums`.
  - A policy affects only Pods that start after it, and `albums` was older.
  evidence:
  - {run: kubectl get networkpolicies, shows: No resources, means: The shop's namespace has no policy.}
  - {run: kubectl get networkpolicies -A, shows: default, means: They are all in `default`.}
  repair: kubectl apply -f shop/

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
  place: "Pod `training` in `default`: its CPU request"
  why: The scheduler counts what Pods request and not what they use, so only one worker fitted on the node.
  wrong:
  - The Pod had the same toleration as `worker`, and a node admits only one workload at a time for each of its taints.
  - The Pod used all the CPU, so the kubelet throttled the workers.
  - The HPA asks for no more replicas than the nodes have room for.
  evidence:
  - {run: kubectl describe node gpu-1, shows: training, means: A Pod from another namespace has reserved almost the whole node of the workers.}
  repair: kubectl delete pod training -n default
